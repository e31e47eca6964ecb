package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.protocols.Packet;

import java.util.Set;

/// A part of the pre-state that contributes to a counterexample to induction.
public sealed interface RelevantPart {

    /// A host's state, or the shared or ghost variables, as required by a counterexample.
    ///
    /// @param what the display name
    /// @param value an [dev.ironwright.protocols.At], or the record of the variables
    /// @param any the paths of the irrelevant fields, such as `vote.ballot`
    record Part(String what, Object value, Set<String> any) implements RelevantPart {

        public Part {
            any = Set.copyOf(any);
        }
    }

    /// A packet that must be in flight for the counterexample to occur.
    ///
    /// @param any the paths of the irrelevant message fields
    record Present(Packet<?> packet, Set<String> any) implements RelevantPart {

        public Present {
            any = Set.copyOf(any);
        }
    }

    /// The absence of the packets that would prevent the counterexample, such as a witness.
    ///
    /// @param candidates the number of such packets
    record Missing(long candidates) implements RelevantPart {}
}
