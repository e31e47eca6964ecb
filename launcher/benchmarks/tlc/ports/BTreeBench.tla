---- MODULE BTreeBench ----
EXTENDS btree
====
