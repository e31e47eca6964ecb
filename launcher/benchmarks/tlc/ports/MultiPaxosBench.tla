---- MODULE MultiPaxosBench ----
EXTENDS MultiPaxos_MC
====
