package dev.ironwright.explorer.internal.trace;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.internal.trace.Paths.Path;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Shortens a trace while preserving the violation, goal or deadlock at its end.
///
/// Alternates between finding the shortest path through the trace's own states and delta
/// debugging, which removes progressively smaller ranges of steps. After each removal, the
/// steps that are still enabled are replayed from the initial state and all claims are checked
/// again.
public final class TraceShrinker {

    /// The maximum total number of replayed steps.
    private static final long MAX_STEPS = 2_000_000;

    private final Tables tables;
    private final Monitor monitor;
    private final ExecutionEnd requiredOutcome;
    private final Row[] rows;
    private final Arrival next;
    private long replayedSteps;

    public TraceShrinker(Tables tables, Monitor monitor, ExecutionEnd requiredOutcome) {
        this.tables = tables;
        this.monitor = monitor;
        this.requiredOutcome = requiredOutcome;
        rows = new Row[tables.rowsAtMost()];
        next = new Arrival(tables.width());
    }

    /// A step to replay, matched by host, action and received packet, regardless of the packets
    /// it sends.
    private record StepPattern(Object host, Object action, Object received, int event) {

        static StepPattern of(Event event) {
            return event.step() instanceof Step.Taken taken
                    ? new StepPattern(taken.host(), taken.action(), taken.received(), event.id())
                    : new StepPattern(event.step(), "", "", event.id());
        }

        boolean matches(Event event) {
            var eventPattern = of(event);
            return host.equals(eventPattern.host)
                    && action.equals(eventPattern.action)
                    && received.equals(eventPattern.received);
        }
    }

    /// Returns the shortest path found, which may equal the original.
    public Path shrink(Path path) {
        var shortestPath = shortcut(path);
        int before;
        do {
            before = shortestPath.events().size();
            shortestPath = shortcut(deltaDebug(shortestPath));
        } while (shortestPath.events().size() < before && replayedSteps < MAX_STEPS);
        return shortestPath;
    }

    private Path deltaDebug(Path path) {
        var shortestPath = path;
        for (int rangeLength = Math.max(1, path.events().size() / 2);
                ;
                rangeLength = Math.max(1, rangeLength / 2)) {
            int size = shortestPath.events().size();
            shortestPath = removeRanges(shortestPath, rangeLength);
            boolean converged = rangeLength == 1 && shortestPath.events().size() == size;
            if (converged || replayedSteps >= MAX_STEPS) {
                return shortestPath;
            }
        }
    }

    private Path removeRanges(Path path, int rangeLength) {
        var best = path;
        for (int to = best.events().size();
                to > 0 && replayedSteps < MAX_STEPS;
                to -= rangeLength) {
            int end = Math.min(to, best.events().size());
            best = without(best, Math.max(0, end - rangeLength), end).orElse(best);
        }
        return best;
    }

    private Optional<Path> without(Path path, int from, int to) {
        var patterns = new ArrayList<StepPattern>();
        for (int i = 0; i < path.events().size(); i++) {
            if (i < from || i >= to) {
                patterns.add(StepPattern.of(path.events().get(i)));
            }
        }
        return replay(path.states().getFirst(), patterns)
                .filter(shorter -> shorter.events().size() < path.events().size());
    }

    /// Replays the given steps from an initial state, skipping any that is disabled. Returns
    /// the path as soon as it reaches the required outcome, or empty if it never does.
    private Optional<Path> replay(int[] initial, List<StepPattern> patterns) {
        var path = new Path(new ArrayList<>(), new ArrayList<>());
        path.states().add(initial);
        var first = Arrival.at(initial);
        if (endsHere(first)) {
            return Optional.of(path);
        }
        if (!monitor.admits(first)) {
            return Optional.empty();
        }
        for (var step : patterns) {
            replayedSteps++;
            if (tryStep(path, step)) {
                var last = Arrival.of(secondToLastState(path), path.last());
                if (endsHere(last)) {
                    return Optional.of(path);
                }
                if (!monitor.admits(last)) {
                    path.states().removeLast();
                    path.events().removeLast();
                } else if (ExecutionEnd.violatedClaim(monitor, last) != Monitor.NONE) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private static int[] secondToLastState(Path path) {
        return path.states().get(path.states().size() - 2);
    }

    private boolean endsHere(Arrival last) {
        return switch (requiredOutcome) {
            case ExecutionEnd.Violates(var claim) -> monitor.breaks(claim, last);
            case ExecutionEnd.ReachesGoal(var goal) ->
                    monitor.admits(last) && monitor.meets(goal, last);
            case ExecutionEnd.Deadlock _ ->
                    monitor.admits(last) && ExecutionEnd.isDeadlock(tables, monitor, last.state());
        };
    }

    private boolean tryStep(Path path, StepPattern step) {
        var state = path.last();
        int rowCount = tables.rowsOf(state, rows);
        Row bestRow = null;
        int stateIndex = -1;
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            for (int transition = 0; transition < rows[rowIndex].size(); transition++) {
                var event = rows[rowIndex].event(transition);
                if (event.id() == step.event || bestRow == null && step.matches(event)) {
                    bestRow = rows[rowIndex];
                    stateIndex = transition;
                }
            }
        }
        if (bestRow == null) {
            return false;
        }
        tables.apply(state, bestRow, stateIndex, next);
        path.states().add(next.state().clone());
        path.events().add(bestRow.event(stateIndex));
        return true;
    }

    /// A predecessor link in the shortest-path search over the states of a trace.
    private record Reached(int from, Event event) {}

    /// Returns the shortest path that visits only states of `path` and ends with the same step
    /// as `path`.
    private Path shortcut(Path path) {
        int last = path.events().size() - 1;
        if (last < 1) {
            return path;
        }
        var indexes = ArrayListMultimap.<Long, Integer>create();
        for (int i = 0; i <= last; i++) {
            var state = path.states().get(i);
            var candidates = indexes.get(tables.fingerprint(state));
            if (indexOf(state, path, candidates) < 0) {
                candidates.add(i);
            }
        }
        var goalState = path.states().get(last);
        int goal = indexOf(goalState, path, indexes.get(tables.fingerprint(goalState)));
        var reachedByIndex = reached(path, indexes, goal);
        var shorterPath = new Path(new ArrayList<>(), new ArrayList<>());
        int stateIndex = goal;
        while (stateIndex != 0) {
            var step = Objects.requireNonNull(reachedByIndex.get(stateIndex));
            shorterPath.states().addFirst(path.states().get(stateIndex));
            shorterPath.events().addFirst(step.event);
            stateIndex = step.from;
        }
        shorterPath.states().addFirst(path.states().getFirst());
        shorterPath.states().add(path.last());
        shorterPath.events().add(path.events().getLast());
        return shorterPath;
    }

    /// Returns the candidate at which a state appears in a path, or -1. Compares entire states,
    /// because a fingerprint collision must not create an impossible step.
    private static int indexOf(int[] state, Path path, List<Integer> candidates) {
        for (int candidate : candidates) {
            if (Arrays.equals(state, path.states().get(candidate))) {
                return candidate;
            }
        }
        return -1;
    }

    /// @param indexes the index of each distinct state of the path, by fingerprint
    private Map<Integer, Reached> reached(
            Path path, ListMultimap<Long, Integer> indexes, int goal) {
        var reachedByIndex = new HashMap<Integer, Reached>();
        var visited = new HashSet<Integer>(List.of(0));
        var queue = new ArrayDeque<Integer>(List.of(0));
        while (!queue.isEmpty() && !visited.contains(goal)) {
            int from = queue.removeFirst();
            var state = path.states().get(from);
            long fingerprint = tables.fingerprint(state);
            int rowCount = tables.rowsOf(state, rows);
            for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
                for (int transition = 0; transition < rows[rowIndex].size(); transition++) {
                    var candidates =
                            indexes.get(
                                    fingerprint + tables.change(state, rows[rowIndex], transition));
                    if (candidates.isEmpty()) {
                        continue;
                    }
                    tables.apply(state, rows[rowIndex], transition, next);
                    int to = indexOf(next.state(), path, candidates);
                    if (to >= 0 && visited.add(to)) {
                        reachedByIndex.put(to, new Reached(from, rows[rowIndex].event(transition)));
                        queue.add(to);
                    }
                }
            }
        }
        return reachedByIndex;
    }
}
