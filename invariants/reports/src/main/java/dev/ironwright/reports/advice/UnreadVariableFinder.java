package dev.ironwright.reports.advice;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Heuristically finds unused fields and message types. It varies each one in states sampled by
/// random walks, and reports those that affect no action and no claim.
final class UnreadVariableFinder {

    private static final int MAX_SAMPLED_STATES = 200;
    private static final int WALK_COUNT = 50;
    private static final int WALK_LENGTH = 50;

    /// The random walks get the time limit divided by this number.
    private static final int WALK_TIME_DIVISOR = 3;

    private final SuccessorGenerator stepper;
    private final StateClaims claims;
    private final List<GlobalState> sampledStates;
    private final long deadlineNanos;

    /// The claim results and successors of a state, ignoring the field or message type under
    /// test.
    private record Observation(
            Optional<String> violatedClaim,
            List<String> goalsMet,
            boolean satisfiesConstraints,
            boolean isFinal,
            Multiset<Successor> successors) {}

    private record Successor(Step step, GlobalState stateAfter, Optional<String> violatedClaim) {}

    private UnreadVariableFinder(Instance instance, Duration timeLimit) {
        deadlineNanos = System.nanoTime() + timeLimit.toNanos();
        stepper = new SuccessorGenerator(instance);
        claims = new StateClaims(instance);
        sampledStates = sampleStates(System.nanoTime() + timeLimit.toNanos() / WALK_TIME_DIVISOR);
    }

    /// Returns those of the named fields and message types that nothing reads, or none after
    /// a timeout.
    static List<String> findUnreadWithTimeout(
            List<String> variableNames, Instance instance, Duration timeLimit) {
        if (variableNames.isEmpty()) {
            return List.of();
        }
        var unreadVariables = new ArrayList<String>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("unread parts")
                        .start(() -> {
                            var unreadNames = findUnread(variableNames, instance, timeLimit);
                            synchronized (unreadVariables) {
                                unreadVariables.addAll(unreadNames);
                            }
                        });
        try {
            thread.join(2 * timeLimit.toMillis()); // a step may never return
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (unreadVariables) {
            return List.copyOf(unreadVariables);
        }
    }

    private static List<String> findUnread(
            List<String> variableNames, Instance instance, Duration timeLimit) {
        try {
            var finder = new UnreadVariableFinder(instance, timeLimit);
            return variableNames.stream().filter(finder::isUnread).toList();
        } catch (MistakeException _) {
            return List.of(); // a check reports it
        }
    }

    /// Samples states by random walks, keeping each state that contains a new host state,
    /// packet, or shared or ghost value.
    private List<GlobalState> sampleStates(long walkDeadlineNanos) {
        var random = new SplittableRandom(1);
        var initialStates = stepper.initialStates();
        var seenValues = new HashSet<>();
        var collectedStates = new ArrayList<GlobalState>();
        for (int walkIndex = 0; walkIndex < WALK_COUNT; walkIndex++) {
            var state = initialStates.get(random.nextInt(initialStates.size()));
            for (int i = 0; i < WALK_LENGTH && claims.admits(state); i++) {
                if (collectedStates.size() == MAX_SAMPLED_STATES
                        || System.nanoTime() - walkDeadlineNanos > 0) {
                    return collectedStates;
                }
                if (seenValues.addAll(readableValues(state))) {
                    collectedStates.add(state);
                }
                var successorSteps = stepper.successors(state);
                if (successorSteps.isEmpty()) {
                    break;
                }
                state = successorSteps.get(random.nextInt(successorSteps.size())).after();
            }
        }
        return collectedStates;
    }

    private static List<Object> readableValues(GlobalState state) {
        return Stream.of(
                        state.hosts().stream(),
                        state.network().stream(),
                        state.shared().stream(),
                        state.ghost().stream())
                .<Object>flatMap(it -> it)
                .toList();
    }

    private boolean isOutOfTime() {
        return System.nanoTime() - deadlineNanos > 0;
    }

    /// Returns true if changing the named variable does not affect the model's behaviour in
    /// any sampled state. Returns false if the variable cannot be changed, or if the test
    /// times out or fails.
    private boolean isUnread(String variableName) {
        var variable = ErasableVariable.forName(variableName, sampledStates);
        int comparisonCount = 0;
        try {
            for (var state : sampledStates) {
                var variedStates = variable.variedStates(state).toList();
                var expectedObservation =
                        variedStates.isEmpty() ? null : observeBehaviour(state, variable);
                for (var variedState : variedStates) {
                    if (isOutOfTime()
                            || !observeBehaviour(variedState, variable)
                                    .equals(expectedObservation)) {
                        return false;
                    }
                    comparisonCount++;
                }
            }
        } catch (MistakeException | IllegalArgumentException _) {
            return false; // a step, claim or record rejects the changed value
        }
        return comparisonCount > 0;
    }

    private Observation observeBehaviour(GlobalState state, ErasableVariable variable) {
        var successors = HashMultiset.<Successor>create();
        for (var transition : stepper.successors(state)) {
            var stepViolation = claims.stepViolation(state, transition.after());
            successors.add(
                    new Successor(
                            transition.step(),
                            variable.eraseFrom(transition.after()),
                            stepViolation.map(StateClaims.Violation::property)));
        }
        return new Observation(
                claims.violation(state).map(StateClaims.Violation::property),
                claims.goalsMet(state),
                claims.admits(state),
                claims.isFinal(state),
                successors);
    }
}
