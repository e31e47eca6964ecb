---------------------------- MODULE LamportMutex ----------------------------
(* The sample lamport-mutex with three processes. A positive message is the  *)
(* time of a request.                                                        *)
EXTENDS Integers, Sequences, FiniteSets
CONSTANT LastTime
VARIABLES clock, requests, acknowledged, critical, queue
Processes == 1..3
Acknowledge == -1
Release == -2

Init == /\ clock = [p \in Processes |-> 1]
        /\ requests = [p \in Processes |-> [q \in Processes |-> 0]]
        /\ acknowledged = [p \in Processes |-> {}] /\ critical = {}
        /\ queue = [p \in Processes |-> [q \in Processes |-> <<>>]]

Broadcast(p, m) ==
    queue' = [queue EXCEPT ![p] = [q \in Processes |-> IF q = p THEN <<>> ELSE Append(@[q], m)]]
IsFirst(p) == \A q \in Processes \ {p} :
    \/ requests[p][q] = 0 \/ requests[p][q] > requests[p][p]
    \/ requests[p][q] = requests[p][p] /\ q > p

Ask(p) == /\ requests[p][p] = 0
          /\ requests' = [requests EXCEPT ![p][p] = clock[p]]
          /\ acknowledged' = [acknowledged EXCEPT ![p] = @ \cup {p}]
          /\ Broadcast(p, clock[p])
          /\ UNCHANGED <<clock, critical>>
Enter(p) == /\ p \notin critical /\ acknowledged[p] = Processes /\ IsFirst(p) = TRUE
            /\ critical' = critical \cup {p}
            /\ UNCHANGED <<clock, requests, acknowledged, queue>>
Leave(p) == /\ p \in critical /\ critical' = critical \ {p}
            /\ requests' = [requests EXCEPT ![p][p] = 0]
            /\ acknowledged' = [acknowledged EXCEPT ![p] = {}]
            /\ Broadcast(p, Release)
            /\ UNCHANGED clock
Hear(p, q) == queue[q][p] # <<>> /\ LET m == Head(queue[q][p]) IN
    \/ /\ m > 0 /\ clock[p] < LastTime /\ m < LastTime
       /\ clock' = [clock EXCEPT ![p] = 1 + IF @ > m THEN @ ELSE m]
       /\ requests' = [requests EXCEPT ![p][q] = m]
       /\ queue' = [queue EXCEPT ![q][p] = Tail(@), ![p][q] = Append(@, Acknowledge)]
       /\ UNCHANGED <<acknowledged, critical>>
    \/ /\ m = Acknowledge
       /\ acknowledged' = [acknowledged EXCEPT ![p] = @ \cup {q}]
       /\ queue' = [queue EXCEPT ![q][p] = Tail(@)]
       /\ UNCHANGED <<clock, requests, critical>>
    \/ /\ m = Release
       /\ requests' = [requests EXCEPT ![p][q] = 0]
       /\ queue' = [queue EXCEPT ![q][p] = Tail(@)]
       /\ UNCHANGED <<clock, acknowledged, critical>>

Next == \E p \in Processes : Ask(p) \/ Enter(p) \/ Leave(p) \/ \E q \in Processes : Hear(p, q)

Safe == Cardinality(critical) <= 1 /\ \A p \in critical : IsFirst(p)
=============================================================================
