package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.internal.trace.Paths.Path;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Selects, among the shortest traces to a violation, goal or deadlock, the one with the fewest
/// faults and switches between hosts.
///
/// Repeats the breadth-first search, keeping the cheapest path for each state and last acting
/// host. Ties are broken by values rather than ids, so the result does not depend on worker
/// scheduling.
public final class SimplestTrace {

    /// The state limit, since this pass can take as long as the original search.
    static final int MAX_STATES = 200_000;

    private static final Comparator<Link> BY_COST =
            Comparator.comparingInt(Link::cost)
                    .thenComparingInt(Link::faults)
                    .thenComparingLong(SimplestTrace::predecessorFingerprint)
                    .thenComparingInt(SimplestTrace::predecessorHost)
                    .thenComparing(link -> link.event == null ? "" : link.event.step().toString());

    private final Tables tables;
    private final Monitor monitor;
    private final ExecutionEnd requiredOutcome;
    private final int length;
    private final Row[] rows;
    private final Arrival next;

    private final Set<Long> visitedStates = new HashSet<>();
    private Map<Long, Node> level = new HashMap<>();
    private int depth = 1;

    private final List<Link> finalLinks = new ArrayList<>();

    /// Paths that end in a pruned state, used only if there are no others.
    private final List<Link> prunedEnds = new ArrayList<>();

    private int states;

    /// @param length the number of states in a shortest trace with this outcome
    public SimplestTrace(Tables tables, Monitor monitor, ExecutionEnd requiredOutcome, int length) {
        this.tables = tables;
        this.monitor = monitor;
        this.requiredOutcome = requiredOutcome;
        this.length = length;
        rows = new Row[tables.rowsAtMost()];
        next = new Arrival(tables.width());
    }

    /// A state, with the cheapest path to it for each last acting host.
    @SuppressWarnings("ArrayRecordComponent")
    private record Node(long fingerprint, int[] state, Map<Integer, Link> best) {}

    /// The last step of a path, with the path's total cost.
    ///
    /// @param from the previous step; null at the initial state
    /// @param last the last acting host, or -1
    private record Link(
            int cost, int faults, int last, @Nullable Link from, Node to, @Nullable Event event) {}

    private static long predecessorFingerprint(Link link) {
        return link.from == null ? 0 : link.from.to.fingerprint;
    }

    private static int predecessorHost(Link link) {
        return link.from == null ? -1 : link.from.last;
    }

    /// Returns the simplest path, or empty if the state limit or a fingerprint collision hides it.
    public Optional<Path> from(List<int[]> initial) {
        for (var state : initial) {
            var node = newNode(tables.fingerprint(state), state);
            var start = new Link(0, 0, -1, null, node, null);
            if (monitor.admits(Arrival.at(state))) {
                node.best.put(-1, start);
                level.put(node.fingerprint, node);
            } else if (requiredOutcome instanceof ExecutionEnd.Violates && isEnd(node)) {
                prunedEnds.add(start);
            }
        }
        visitedStates.addAll(level.keySet());
        while (depth < length && states <= MAX_STATES) {
            expandLevel();
        }
        if (states > MAX_STATES) {
            return Optional.empty();
        }
        level.values().stream()
                .filter(this::isEnd)
                .forEach(it -> finalLinks.addAll(it.best.values()));
        return (finalLinks.isEmpty() ? prunedEnds : finalLinks)
                .stream().min(BY_COST_AND_END).map(this::path);
    }

    private static final Comparator<Link> BY_COST_AND_END =
            Comparator.comparingInt(Link::cost)
                    .thenComparingInt(Link::faults)
                    .thenComparingLong(link -> link.to.fingerprint)
                    .thenComparingInt(Link::last)
                    .thenComparing(BY_COST);

    private Node newNode(long fingerprint, int[] state) {
        states++;
        return new Node(fingerprint, state.clone(), new HashMap<>());
    }

    private boolean isEnd(Node node) {
        return switch (requiredOutcome) {
            case ExecutionEnd.Deadlock _ -> ExecutionEnd.isDeadlock(tables, monitor, node.state);
            case ExecutionEnd.ReachesGoal(var goal) -> monitor.meets(goal, Arrival.at(node.state));
            case ExecutionEnd.Violates(var claim) ->
                    length == 1 && monitor.breaks(claim, Arrival.at(node.state));
        };
    }

    private void expandLevel() {
        var after = new HashMap<Long, Node>();
        boolean last = depth == length - 1 && requiredOutcome instanceof ExecutionEnd.Violates;
        for (var node : level.values()) {
            int rowCount = tables.rowsOf(node.state, rows);
            for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
                for (int transitionIndex = 0;
                        transitionIndex < rows[rowIndex].size();
                        transitionIndex++) {
                    if (last) {
                        tryToEnd(node, rows[rowIndex], transitionIndex);
                    } else {
                        extend(node, rows[rowIndex], transitionIndex, after);
                    }
                }
            }
            if (states > MAX_STATES) {
                return;
            }
        }
        level = after;
        depth++;
    }

    private void tryToEnd(Node node, Row row, int transition) {
        tables.apply(node.state, row, transition, next);
        if (requiredOutcome instanceof ExecutionEnd.Violates(var claim)
                && monitor.breaks(claim, next)) {
            boolean satisfiesConstraints = monitor.admits(next);
            var end = newNode(tables.fingerprint(next.state()), next.state());
            link(node, end, row.event(transition));
            (satisfiesConstraints ? finalLinks : prunedEnds).addAll(end.best.values());
        }
    }

    private void extend(Node node, Row row, int transition, Map<Long, Node> after) {
        long fingerprint = node.fingerprint + tables.change(node.state, row, transition);
        var successor = after.get(fingerprint);
        if (successor == null && !visitedStates.add(fingerprint)) {
            return;
        }
        tables.apply(node.state, row, transition, next);
        if (successor == null) {
            if (!monitor.admits(next)) {
                return;
            }
            successor = newNode(fingerprint, next.state());
            after.put(fingerprint, successor);
        }
        // A fingerprint collision may hide a simpler path, but must not create an impossible step.
        if (Arrays.equals(successor.state, next.state())) {
            link(node, successor, row.event(transition));
        }
    }

    private void link(Node from, Node to, Event event) {
        int host =
                event.step() instanceof Step.Taken taken
                        ? tables.instance().indexOf(taken.host())
                        : -1;
        int fault = event.step().isFault() ? 1 : 0;
        for (var prefix : from.best.values()) {
            int last = host < 0 ? prefix.last : host;
            int change = prefix.last >= 0 && last != prefix.last ? 1 : 0;
            var link =
                    new Link(
                            prefix.cost + change + fault,
                            prefix.faults + fault,
                            last,
                            prefix,
                            to,
                            event);
            to.best.merge(
                    last, link, (one, other) -> BY_COST.compare(one, other) <= 0 ? one : other);
        }
    }

    private Path path(Link end) {
        var path = new Path(new ArrayList<>(), new ArrayList<>());
        for (var link = end; link != null; link = link.from) {
            path.states().addFirst(link.to.state);
            if (link.event != null) {
                path.events().addFirst(link.event);
            }
        }
        return path;
    }
}
