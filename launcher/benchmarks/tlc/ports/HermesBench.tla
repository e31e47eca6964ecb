---- MODULE HermesBench ----
EXTENDS Hermes
====
