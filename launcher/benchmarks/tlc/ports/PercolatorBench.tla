---- MODULE PercolatorBench ----
EXTENDS Percolator
FirstKeyIsPrimary == [c \in CLIENT |-> 1]
====
