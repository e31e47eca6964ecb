package dev.ironwright.protocols.generator.steps;

import java.util.HashSet;
import java.util.Set;

/// Records the calls and assignments emitted into a generated method. They determine which
/// support methods the host class needs, and which of its fields can be final.
final class EmittedEffects {

    final Set<String> assignedFields = new HashSet<>();
    boolean takesSnapshot;
    boolean replacesState;
    boolean appliesOutcome;
    boolean sendsPackets;
    boolean callsActionRecord;

    void add(EmittedEffects otherEffects) {
        assignedFields.addAll(otherEffects.assignedFields);
        takesSnapshot |= otherEffects.takesSnapshot;
        replacesState |= otherEffects.replacesState;
        appliesOutcome |= otherEffects.appliesOutcome;
        sendsPackets |= otherEffects.sendsPackets;
    }
}
