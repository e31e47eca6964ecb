------------------------------ MODULE LockRing ------------------------------
(* The sample lock-ring with three hosts. The constants are its bounds.      *)
EXTENDS Naturals, FiniteSets
CONSTANTS Epochs, Locks, Reach
VARIABLES held, epoch, transfers, locked
Hosts == 0..2

Init == /\ held = [h \in Hosts |-> [l \in 1..Locks |-> h = 0]]
        /\ epoch = [h \in Hosts |-> [l \in 1..Locks |-> IF h = 0 THEN 1 ELSE 0]]
        /\ transfers = {} /\ locked = {}

Grant(h, l) ==
    /\ held[h][l] /\ epoch[h][l] < Epochs
    /\ held' = [held EXCEPT ![h][l] = FALSE]
    /\ \E d \in 1..Reach : transfers' = transfers \cup
            {[from |-> h, to |-> (h + d) % 3, lock |-> l, epoch |-> epoch[h][l] + 1]}
    /\ UNCHANGED <<epoch, locked>>
Accept == \E m \in transfers :
    /\ m.epoch > epoch[m.to][m.lock]
    /\ held' = [held EXCEPT ![m.to][m.lock] = TRUE]
    /\ epoch' = [epoch EXCEPT ![m.to][m.lock] = m.epoch]
    /\ locked' = locked \cup {[m EXCEPT !.from = m.to, !.to = m.from]}
    /\ UNCHANGED transfers

Next == Accept \/ \E h \in Hosts, l \in 1..Locks : Grant(h, l)

MutualExclusion == \A l \in 1..Locks : Cardinality({h \in Hosts : held[h][l]}) <= 1
OneHolderPerEpoch == Cardinality({<<m.lock, m.epoch>> : m \in locked})
                   = Cardinality({<<m.lock, m.epoch, m.from>> : m \in locked})
Safe == MutualExclusion /\ OneHolderPerEpoch
=============================================================================
