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

    private static final int STATES = 200;
    private static final int WALKS = 50;
    private static final int WALK = 50;

    /// Walks take that part of the time.
    private static final int PART = 3;

    private final Stepper stepper;
    private final StateClaims claims;
    private final List<GlobalState> sample;
    private final long end;

    /// The claim results and successors of a state, ignoring the field or message type under
    /// test.
    private record Answers(
            Optional<String> broken,
            List<String> goals,
            boolean admitted,
            boolean last,
            Multiset<Successor> successors) {}

    private record Successor(Step step, GlobalState after, Optional<String> broken) {}

    private UnreadParts(Instance instance, Duration time) {
        end = System.nanoTime() + time.toNanos();
        stepper = new Stepper(instance);
        claims = new StateClaims(instance);
        sample = walk(System.nanoTime() + time.toNanos() / PART);
    }

    /// Those of these parts, named as in an estimate, that nothing reads; none when that takes too long.
    static List<String> among(List<String> parts, Instance instance, Duration time) {
        if (parts.isEmpty()) {
            return List.of();
        }
        var found = new ArrayList<String>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("unread parts")
                        .start(() -> {
                            var unread = unread(parts, instance, time);
                            synchronized (found) {
                                found.addAll(unread);
                            }
                        });
        try {
            thread.join(2 * time.toMillis()); // a step may never return
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (found) {
            return List.copyOf(found);
        }
    }

    private static List<String> unread(List<String> parts, Instance instance, Duration time) {
        try {
            var all = new UnreadParts(instance, time);
            return parts.stream().filter(all::isUnread).toList();
        } catch (MistakeException _) {
            return List.of(); // a check reports it
        }
    }

    /// States in which a host, or something else that steps read, is as it was in none before.
    private List<GlobalState> walk(long until) {
        var random = new SplittableRandom(1);
        var initial = stepper.initial();
        var known = new HashSet<>();
        var found = new ArrayList<GlobalState>();
        for (int walk = 0; walk < WALKS; walk++) {
            var state = initial.get(random.nextInt(initial.size()));
            for (int i = 0; i < WALK && claims.admits(state); i++) {
                if (found.size() == STATES || System.nanoTime() - until > 0) {
                    return found;
                }
                if (known.addAll(read(state))) {
                    found.add(state);
                }
                var next = stepper.successors(state);
                if (next.isEmpty()) {
                    break;
                }
                state = next.get(random.nextInt(next.size())).after();
            }
        }
        return found;
    }

    private static List<Object> read(GlobalState state) {
        return Stream.of(
                        state.hosts().stream(),
                        state.network().stream(),
                        state.shared().stream(),
                        state.ghost().stream())
                .<Object>flatMap(it -> it)
                .toList();
    }

    private boolean late() {
        return System.nanoTime() - end > 0;
    }

    /// What cannot be looked at in all states, or in none, counts as read.
    private boolean isUnread(String name) {
        var part = StatePart.named(name, sample);
        int compared = 0;
        try {
            for (var state : sample) {
                var others = part.others(state).toList();
                var answers = others.isEmpty() ? null : answers(state, part);
                for (var other : others) {
                    if (late() || !answers(other, part).equals(answers)) {
                        return false;
                    }
                    compared++;
                }
            }
        } catch (MistakeException | IllegalArgumentException _) {
            return false; // a step, claim or record does not take the other value
        }
        return compared > 0;
    }

    private Answers answers(GlobalState state, StatePart part) {
        var successors = HashMultiset.<Successor>create();
        for (var next : stepper.successors(state)) {
            var broken = claims.stepViolation(state, next.after());
            successors.add(
                    new Successor(
                            next.step(),
                            part.erased(next.after()),
                            broken.map(StateClaims.Violation::property)));
        }
        return new Answers(
                claims.violation(state).map(StateClaims.Violation::property),
                claims.goalsMet(state),
                claims.admits(state),
                claims.isFinal(state),
                successors);
    }
}
