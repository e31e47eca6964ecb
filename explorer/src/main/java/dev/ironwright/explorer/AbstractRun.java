package dev.ironwright.explorer;

import dev.ironwright.protocols.Action;

import java.util.List;

/// The specification's side of a refinement counterexample, which matches the protocol's trace
/// until the last step.
///
/// @param states the abstraction of each state in the trace
/// @param steps the specification actions that match each step except the last; empty for a
///   stuttering step
/// @param nearest the closest alternatives that the specification allows for the last step,
///   best first
public record AbstractRun(List<Object> states, List<List<Action<?>>> steps, List<Attempt> nearest) {

    public AbstractRun {
        states = List.copyOf(states);
        steps = List.copyOf(steps);
        nearest = List.copyOf(nearest);
    }

    /// A step that the specification allows, and how its result differs from the protocol's
    /// abstract state.
    ///
    /// @param actions the specification's actions; empty for a stuttering step or an initial
    ///   state
    /// @param differences the differing fields; never empty
    public record Attempt(List<Action<?>> actions, Object after, List<Difference> differences) {

        public Attempt {
            actions = List.copyOf(actions);
            differences = List.copyOf(differences);
        }
    }

    /// A field of the abstract state whose value differs from the one that the specification
    /// allows.
    ///
    /// @param field the field's path, such as `table.size`; empty if the whole state differs
    public record Difference(String field, String allowed, String found) {}

    /// Returns true if the trace's initial state maps to no initial state of the specification.
    public boolean beginsWrong() {
        return states.size() == 1;
    }
}
