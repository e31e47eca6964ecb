package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.protocols.Packet;

import java.util.Set;

/// A part of the pre-state that contributes to a counterexample to induction.
public sealed interface RelevantStatePart {

    /// A host's state, or the shared or ghost variables, as required by a counterexample.
    ///
    /// @param displayName the display name
    /// @param value an [dev.ironwright.protocols.At], or the record of the variables
    /// @param irrelevantFields the paths of the irrelevant fields, such as `vote.ballot`
    record RequiredValue(String displayName, Object value, Set<String> irrelevantFields)
            implements RelevantStatePart {

        public RequiredValue {
            irrelevantFields = Set.copyOf(irrelevantFields);
        }
    }

    /// A packet that must be in flight for the counterexample to occur.
    ///
    /// @param irrelevantFields the paths of the irrelevant message fields
    record RequiredPacket(Packet<?> packet, Set<String> irrelevantFields)
            implements RelevantStatePart {

        public RequiredPacket {
            irrelevantFields = Set.copyOf(irrelevantFields);
        }
    }

    /// The absence of the packets that would prevent the counterexample, such as a witness.
    ///
    /// @param packetCount the number of such packets
    record AbsentPackets(long packetCount) implements RelevantStatePart {}
}
