----------------------------- MODULE RingBuffer -----------------------------
(* The sample ring-buffer. The constants are its bounds.                     *)
EXTENDS Naturals
CONSTANTS Writers, Readers, Size, Numbers
VARIABLES places, writing, claimed, read, writes, reads
Place(number) == ((number - 1) % Size) + 1

Init == /\ places = [p \in 1..Size |-> 0] /\ writing = [p \in 1..Size |-> FALSE]
        /\ claimed = 0 /\ read = [r \in 1..Readers |-> 0]
        /\ writes = [w \in 1..Writers |-> 0] /\ reads = [r \in 1..Readers |-> 0]

BeginWrite(w) == /\ writes[w] = 0 /\ claimed < Numbers
                 /\ \A r \in 1..Readers : read[r] + Size > claimed
                 /\ claimed' = claimed + 1
                 /\ writes' = [writes EXCEPT ![w] = claimed']
                 /\ writing' = [writing EXCEPT ![Place(claimed')] = TRUE]
                 /\ UNCHANGED <<places, read, reads>>
EndWrite(w) == /\ writes[w] > 0
               /\ places' = [places EXCEPT ![Place(writes[w])] = writes[w]]
               /\ writing' = [writing EXCEPT ![Place(writes[w])] = FALSE]
               /\ writes' = [writes EXCEPT ![w] = 0]
               /\ UNCHANGED <<claimed, read, reads>>
BeginRead(r) == /\ reads[r] = 0 /\ places[Place(read[r] + 1)] = read[r] + 1
                /\ reads' = [reads EXCEPT ![r] = read[r] + 1]
                /\ UNCHANGED <<places, writing, claimed, read, writes>>
EndRead(r) == /\ reads[r] > 0
              /\ reads' = [reads EXCEPT ![r] = 0] /\ read' = [read EXCEPT ![r] = @ + 1]
              /\ UNCHANGED <<places, writing, claimed, writes>>

Next == \/ \E w \in 1..Writers : BeginWrite(w) \/ EndWrite(w)
        \/ \E r \in 1..Readers : BeginRead(r) \/ EndRead(r)

NoDataRace == \A r \in 1..Readers : reads[r] = 0 \/ ~writing[Place(reads[r])]
PlacesHaveOneWriter == \A v, w \in 1..Writers :
    v = w \/ writes[v] = 0 \/ writes[w] = 0 \/ Place(writes[v]) # Place(writes[w])
Safe == NoDataRace /\ PlacesHaveOneWriter
=============================================================================
