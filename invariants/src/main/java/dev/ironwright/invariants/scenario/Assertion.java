package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.GlobalState;

import java.util.List;
import java.util.Optional;

/// An assertion about the current state, written on a `check:` or `start:` line of a scenario.
public sealed interface Assertion {

    /// An assertion that can be evaluated on a state alone, without the model or the preceding
    /// trace.
    sealed interface OfState extends Assertion {

        /// Returns the failure message, or empty if the assertion holds in the state.
        Optional<String> failure(GlobalState state);
    }

    /// Asserts a comparison on a field of the state.
    record That(Condition condition) implements OfState {

        @Override
        public Optional<String> failure(GlobalState state) {
            return condition.failure(state);
        }

        @Override
        public String toString() {
            return condition.toString();
        }
    }

    /// A conjunction of assertions about a state.
    record All(List<OfState> parts) implements OfState {

        public All {
            parts = List.copyOf(parts);
        }

        @Override
        public Optional<String> failure(GlobalState state) {
            return parts.stream().flatMap(it -> it.failure(state).stream()).findFirst();
        }

        @Override
        public String toString() {
            return parts.stream().map(OfState::toString).collect(joining(" and "));
        }
    }

    /// Asserts that a step is enabled.
    record Enabled(StepPattern move) implements Assertion {

        @Override
        public String toString() {
            return "enabled " + move;
        }
    }

    /// Asserts that a step is disabled, optionally for a specific reason.
    record NotEnabled(StepPattern move, Optional<String> reason) implements Assertion {

        @Override
        public String toString() {
            return "not enabled " + move + reason.map(why -> " because " + why).orElse("");
        }
    }

    /// Asserts that the state satisfies a reachability goal.
    record Reaches(String goal) implements Assertion {

        @Override
        public String toString() {
            return "reaches " + goal;
        }
    }

    /// Asserts that the state or the last step violates a claim. Later violations of that claim
    /// do not fail the scenario.
    record Violates(String claim) implements Assertion {

        @Override
        public String toString() {
            return "violates " + claim;
        }
    }

    /// Asserts that the state and the last step satisfy a claim.
    record Holds(String claim) implements Assertion {

        @Override
        public String toString() {
            return "holds " + claim;
        }
    }

    /// Asserts that a matching packet is in flight.
    record InNetwork(PacketPattern packet) implements OfState {

        @Override
        public Optional<String> failure(GlobalState state) {
            return state.network().stream().anyMatch(packet::matches)
                    ? Optional.empty()
                    : Optional.of("no such packet is in the network");
        }

        @Override
        public String toString() {
            return "network has " + packet;
        }
    }

    /// Asserts that no matching packet is in flight.
    record NotInNetwork(PacketPattern packet) implements OfState {

        @Override
        public Optional<String> failure(GlobalState state) {
            return state.network().stream()
                    .filter(packet::matches)
                    .findFirst()
                    .map(found -> PacketPattern.of(found) + " is in the network");
        }

        @Override
        public String toString() {
            return "network has no " + packet;
        }
    }

    /// Asserts a deadlock: no step other than a fault is enabled, and the state is not final.
    record Stuck() implements Assertion {

        @Override
        public String toString() {
            return "stuck";
        }
    }

    /// Asserts that the model declares the state final.
    record Finished() implements Assertion {

        @Override
        public String toString() {
            return "final";
        }
    }
}
