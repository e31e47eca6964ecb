package dev.ironwright.protocols.generator.steps;

import java.util.HashSet;
import java.util.Set;

/// Records the calls and assignments emitted into a generated method. They determine which
/// support methods the host class needs, and which of its fields can be final.
final class Emitted {

    final Set<String> assigned = new HashSet<>();
    boolean takesSnapshot;
    boolean replacesState;
    boolean appliesOutcome;
    boolean sends;

    void add(Emitted other) {
        assigned.addAll(other.assigned);
        takesSnapshot |= other.takesSnapshot;
        replacesState |= other.replacesState;
        appliesOutcome |= other.appliesOutcome;
        sends |= other.sends;
    }
}
