package dev.ironwright.samples.peterson;

import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.peterson.Peterson.Memory;

/// The lemma for the proof of liveness.
@ProofOnly
interface PetersonLemmas {

    /// It is the turn of one of the two, so they cannot both wait.
    record TurnIsValid(Memory memory) implements Invariant {
        @Override
        public boolean holds() {
            return memory.turn() == 0 || memory.turn() == 1;
        }
    }
}
