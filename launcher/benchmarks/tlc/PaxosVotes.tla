----------------------------- MODULE PaxosVotes -----------------------------
(* The sample paxos-votes with three acceptors and two values. Each kind of  *)
(* message has its own set. -1 stands for no ballot, and 0 for no value.     *)
EXTENDS Integers, FiniteSets
CONSTANT MaxBallot
VARIABLES maxBal, maxVBal, maxVal, oneA, oneB, twoA, twoB
Acceptors == 1..3
Values == 1..2
Ballots == 0..MaxBallot
IsQuorum(messages) == 2 * Cardinality(messages) > Cardinality(Acceptors)

Init == /\ maxBal = [a \in Acceptors |-> -1] /\ maxVBal = [a \in Acceptors |-> -1]
        /\ maxVal = [a \in Acceptors |-> 0]
        /\ oneA = {} /\ oneB = {} /\ twoA = {} /\ twoB = {}

Phase1a(b) == /\ oneA' = oneA \cup {b}
              /\ UNCHANGED <<maxBal, maxVBal, maxVal, oneB, twoA, twoB>>
Phase1b(a) == \E b \in oneA :
    /\ b > maxBal[a]
    /\ maxBal' = [maxBal EXCEPT ![a] = b]
    /\ oneB' = oneB \cup {[from |-> a, bal |-> b, vbal |-> maxVBal[a], val |-> maxVal[a]]}
    /\ UNCHANGED <<maxVBal, maxVal, oneA, twoA, twoB>>
IsSafe(answers, v) ==
    \/ IsQuorum({m \in answers : m.vbal < 0})
    \/ \E latest \in answers : latest.val = v /\ IsQuorum({m \in answers : m.vbal <= latest.vbal})
Phase2a(b, v) == /\ \A m \in twoA : m.bal # b
                 /\ IsSafe({m \in oneB : m.bal = b}, v) = TRUE
                 /\ twoA' = twoA \cup {[bal |-> b, val |-> v]}
                 /\ UNCHANGED <<maxBal, maxVBal, maxVal, oneA, oneB, twoB>>
Phase2b(a) == \E m \in twoA :
    /\ m.bal >= maxBal[a]
    /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
    /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
    /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
    /\ twoB' = twoB \cup {[from |-> a, bal |-> m.bal, val |-> m.val]}
    /\ UNCHANGED <<oneA, oneB, twoA>>

Next == \/ \E b \in Ballots : Phase1a(b) \/ \E v \in Values : Phase2a(b, v)
        \/ \E a \in Acceptors : Phase1b(a) \/ Phase2b(a)

Chosen == {p \in twoA : IsQuorum({m \in twoB : m.bal = p.bal /\ m.val = p.val})}
Safe == Cardinality({p.val : p \in Chosen}) <= 1
=============================================================================
