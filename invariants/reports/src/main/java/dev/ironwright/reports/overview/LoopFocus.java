package dev.ironwright.reports.overview;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.explain.Provenance;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the step that explains best why a lasso or a stall makes no progress.
public final class LoopFocus {
    private LoopFocus() {}

    /// Returns the state that this step leads to, unless no action runs after the loop's start.
    /// It prefers a host that ignores a message every time, and then one that ignores it once.
    ///
    /// @param loopStart the state at which the loop, or the fair run of a suspected stall, starts
    public static OptionalInt find(Trace trace, int loopStart) {
        var actions =
                IntStream.range(loopStart + 1, trace.length())
                        .filter(i -> !(stepTo(trace, i) instanceof Step.Environmental))
                        .boxed()
                        .toList();
        var ignoring = Values.filter(actions, i -> ignoresPacket(trace, i));
        var effective =
                actions.stream()
                        .filter(i -> !ignoresPacket(trace, i))
                        .map(i -> actorOf(trace, i))
                        .collect(Collectors.toSet());
        return Stream.of(
                        Values.filter(ignoring, i -> !effective.contains(actorOf(trace, i))),
                        ignoring,
                        actions)
                .flatMap(List::stream)
                .mapToInt(i -> i)
                .findFirst();
    }

    /// Returns whether the step to a state receives a packet, and neither changes nor sends anything.
    public static boolean ignoresPacket(Trace trace, int stateIndex) {
        var before = trace.stateAt(stateIndex - 1);
        var after = trace.stateAt(stateIndex);
        return stepTo(trace, stateIndex) instanceof Step.Taken step
                && step.received().isPresent()
                && step.sent().isEmpty()
                && before.hosts().equals(after.hosts())
                && before.shared().equals(after.shared());
    }

    /// Returns the values of the last condition of a step, such as `hasLeader = true`. Runs model code.
    public static String describeCondition(Provenance provenance, int stateIndex) {
        return provenance.conditionsOf(stateIndex).last().stream()
                .limit(3)
                .map(provenance::describe)
                .collect(Collectors.joining(", "));
    }

    private static Step stepTo(Trace trace, int stateIndex) {
        return trace.transitions().get(stateIndex - 1).step();
    }

    private static List<Object> actorOf(Trace trace, int stateIndex) {
        return stepTo(trace, stateIndex) instanceof Step.Taken it
                ? List.of(it.host(), it.action().getClass())
                : List.of();
    }
}
