package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.GlobalState;

import java.util.List;
import java.util.Optional;

/// An assertion about the current state, written on a `check:` or `start:` line of a scenario.
public sealed interface Assertion {

    /// An assertion that can be evaluated on a state alone, without the model or the preceding
    /// trace.
    sealed interface StateAssertion extends Assertion {

        /// Returns the failure message, or empty if the assertion holds in the state.
        Optional<String> failureMessage(GlobalState state);
    }

    /// Asserts a comparison on a field of the state.
    record FieldComparison(FieldCondition condition) implements StateAssertion {

        @Override
        public Optional<String> failureMessage(GlobalState state) {
            return condition.failureMessage(state);
        }

        @Override
        public String toString() {
            return condition.toString();
        }
    }

    /// A conjunction of assertions about a state.
    record Conjunction(List<StateAssertion> conjuncts) implements StateAssertion {

        public Conjunction {
            conjuncts = List.copyOf(conjuncts);
        }

        @Override
        public Optional<String> failureMessage(GlobalState state) {
            return conjuncts.stream().flatMap(it -> it.failureMessage(state).stream()).findFirst();
        }

        @Override
        public String toString() {
            return conjuncts.stream().map(StateAssertion::toString).collect(joining(" and "));
        }
    }

    /// Asserts that a step is enabled.
    record StepEnabled(StepPattern stepPattern) implements Assertion {

        @Override
        public String toString() {
            return "enabled " + stepPattern;
        }
    }

    /// Asserts that a step is disabled, optionally for a specific reason.
    record StepDisabled(StepPattern stepPattern, Optional<String> disabledReason)
            implements Assertion {

        @Override
        public String toString() {
            return "not enabled "
                    + stepPattern
                    + disabledReason.map(reasonText -> " because " + reasonText).orElse("");
        }
    }

    /// Asserts that the state satisfies a reachability goal.
    record ReachesGoal(String goalName) implements Assertion {

        @Override
        public String toString() {
            return "reaches " + goalName;
        }
    }

    /// Asserts that the state or the last step violates a claim. Later violations of that claim
    /// do not fail the scenario.
    record ViolatesClaim(String claimName) implements Assertion {

        @Override
        public String toString() {
            return "violates " + claimName;
        }
    }

    /// Asserts that the state and the last step satisfy a claim.
    record ClaimHolds(String claimName) implements Assertion {

        @Override
        public String toString() {
            return "holds " + claimName;
        }
    }

    /// Asserts that a matching packet is in flight.
    record PacketInFlight(PacketPattern packetPattern) implements StateAssertion {

        @Override
        public Optional<String> failureMessage(GlobalState state) {
            return state.network().stream().anyMatch(packetPattern::matches)
                    ? Optional.empty()
                    : Optional.of("no such packet is in the network");
        }

        @Override
        public String toString() {
            return "network has " + packetPattern;
        }
    }

    /// Asserts that no matching packet is in flight.
    record NoPacketInFlight(PacketPattern packetPattern) implements StateAssertion {

        @Override
        public Optional<String> failureMessage(GlobalState state) {
            return state.network().stream()
                    .filter(packetPattern::matches)
                    .findFirst()
                    .map(matchingPacket ->
                            PacketPattern.exactPatternOf(matchingPacket) + " is in the network");
        }

        @Override
        public String toString() {
            return "network has no " + packetPattern;
        }
    }

    /// Asserts a deadlock: no step other than a fault is enabled, and the state is not final.
    record Deadlocked() implements Assertion {

        @Override
        public String toString() {
            return "stuck";
        }
    }

    /// Asserts that the model declares the state final.
    record InFinalState() implements Assertion {

        @Override
        public String toString() {
            return "final";
        }
    }
}
