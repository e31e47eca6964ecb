package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Trace;

import java.util.List;
import java.util.Optional;

/// The enabled steps and disabled actions of a visited state. Each is absent until computed.
record AvailableSteps(
        ExplorationNode visit,
        Optional<List<Trace.Transition>> steps,
        Optional<List<Disabled>> disabled) {

    static AvailableSteps of(ExplorationNode node) {
        return new AvailableSteps(node, Optional.empty(), Optional.empty());
    }

    AvailableSteps with(List<Trace.Transition> found) {
        return new AvailableSteps(visit, Optional.of(List.copyOf(found)), disabled);
    }

    AvailableSteps without(List<Disabled> found) {
        return new AvailableSteps(visit, steps, Optional.of(List.copyOf(found)));
    }
}
