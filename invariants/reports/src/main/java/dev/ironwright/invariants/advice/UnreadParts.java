package dev.ironwright.invariants.advice;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.search.Stepper;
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
final class UnreadParts {

    private static final int MAX_STATES = 200;
    private static final int WALKS = 50;
    private static final int WALK_LENGTH = 50;

    /// The random walks get the time limit divided by this number.
    private static final int WALK_TIME_DIVISOR = 3;

    private final Stepper stepper;
    private final StateClaims claims;
    private final List<GlobalState> sample;
    private final long deadline;

    /// The claim results and successors of a state, ignoring the field or message type under
    /// test.
    private record Observation(
            Optional<String> broken,
            List<String> goals,
            boolean admitted,
            boolean isFinal,
            Multiset<Successor> successors) {}

    private record Successor(Step step, GlobalState after, Optional<String> broken) {}

    private UnreadParts(Instance instance, Duration time) {
        deadline = System.nanoTime() + time.toNanos();
        stepper = new Stepper(instance);
        claims = new StateClaims(instance);
        sample = sampleStates(System.nanoTime() + time.toNanos() / WALK_TIME_DIVISOR);
    }

    /// Returns those of the named fields and message types that nothing reads, or none after
    /// a timeout.
    static List<String> among(List<String> partNames, Instance instance, Duration time) {
        if (partNames.isEmpty()) {
            return List.of();
        }
        var result = new ArrayList<String>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("unread parts")
                        .start(() -> {
                            var unreadNames = findUnread(partNames, instance, time);
                            synchronized (result) {
                                result.addAll(unreadNames);
                            }
                        });
        try {
            thread.join(2 * time.toMillis()); // a step may never return
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (result) {
            return List.copyOf(result);
        }
    }

    private static List<String> findUnread(
            List<String> partNames, Instance instance, Duration time) {
        try {
            var analysis = new UnreadParts(instance, time);
            return partNames.stream().filter(analysis::isUnread).toList();
        } catch (MistakeException _) {
            return List.of(); // a check reports it
        }
    }

    /// Samples states by random walks, keeping each state that contains a new host state,
    /// packet, or shared or ghost value.
    private List<GlobalState> sampleStates(long walkDeadline) {
        var random = new SplittableRandom(1);
        var initial = stepper.initial();
        var seenValues = new HashSet<>();
        var sampledStates = new ArrayList<GlobalState>();
        for (int walk = 0; walk < WALKS; walk++) {
            var state = initial.get(random.nextInt(initial.size()));
            for (int i = 0; i < WALK_LENGTH && claims.admits(state); i++) {
                if (sampledStates.size() == MAX_STATES || System.nanoTime() - walkDeadline > 0) {
                    return sampledStates;
                }
                if (seenValues.addAll(readableValues(state))) {
                    sampledStates.add(state);
                }
                var next = stepper.successors(state);
                if (next.isEmpty()) {
                    break;
                }
                state = next.get(random.nextInt(next.size())).after();
            }
        }
        return sampledStates;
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
        return System.nanoTime() - deadline > 0;
    }

    /// Returns whether varying a part changes nothing in any sampled state. A part that
    /// cannot be varied, or whose test times out or fails, counts as read.
    private boolean isUnread(String name) {
        var part = StatePart.named(name, sample);
        int comparisonCount = 0;
        try {
            for (var state : sample) {
                var variations = part.variations(state).toList();
                var expected = variations.isEmpty() ? null : observe(state, part);
                for (var variation : variations) {
                    if (isOutOfTime() || !observe(variation, part).equals(expected)) {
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

    private Observation observe(GlobalState state, StatePart part) {
        var successors = HashMultiset.<Successor>create();
        for (var next : stepper.successors(state)) {
            var stepViolation = claims.stepViolation(state, next.after());
            successors.add(
                    new Successor(
                            next.step(),
                            part.erased(next.after()),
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
