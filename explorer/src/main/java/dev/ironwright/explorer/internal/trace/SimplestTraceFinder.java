package dev.ironwright.explorer.internal.trace;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.internal.trace.PathBuilder.StatePath;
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
public final class SimplestTraceFinder {

    /// The state limit, since this pass can take as long as the original search.
    static final int MAX_STATES = 200_000;

    private static final Comparator<PathStep> COST_ORDER =
            Comparator.comparingInt(PathStep::totalCost)
                    .thenComparingInt(PathStep::faultCount)
                    .thenComparingLong(SimplestTraceFinder::predecessorFingerprint)
                    .thenComparingInt(SimplestTraceFinder::predecessorHostIndex)
                    .thenComparing(pathStep ->
                            pathStep.event == null ? "" : pathStep.event.step().toString());

    private final Tables transitionTables;
    private final Monitor claimMonitor;
    private final ExecutionEnd requiredOutcome;
    private final int traceLength;
    private final Row[] transitionRows;
    private final Arrival successorBuffer;

    private final Set<Long> visitedStates = new HashSet<>();
    private Map<Long, StateNode> frontierByFingerprint = new HashMap<>();
    private int depth = 1;

    private final List<PathStep> completePaths = new ArrayList<>();

    /// Paths that end in a pruned state, used only if there are no others.
    private final List<PathStep> pathsEndingInPrunedState = new ArrayList<>();

    private int stateCount;

    /// @param traceLength the number of states in a shortest trace with this outcome
    public SimplestTraceFinder(
            Tables transitionTables,
            Monitor claimMonitor,
            ExecutionEnd requiredOutcome,
            int traceLength) {
        this.transitionTables = transitionTables;
        this.claimMonitor = claimMonitor;
        this.requiredOutcome = requiredOutcome;
        this.traceLength = traceLength;
        transitionRows = new Row[transitionTables.rowsAtMost()];
        successorBuffer = new Arrival(transitionTables.width());
    }

    /// A state, with the cheapest path to it for each last acting host.
    @SuppressWarnings("ArrayRecordComponent")
    private record StateNode(
            long fingerprint, int[] state, Map<Integer, PathStep> cheapestPathByLastHost) {}

    /// The last step of a path, with the path's total cost.
    ///
    /// @param previousStep the previous step; null at the initial state
    /// @param lastHostIndex the last acting host, or -1
    private record PathStep(
            int totalCost,
            int faultCount,
            int lastHostIndex,
            @Nullable PathStep previousStep,
            StateNode targetNode,
            @Nullable Event event) {}

    private static long predecessorFingerprint(PathStep pathStep) {
        return pathStep.previousStep == null ? 0 : pathStep.previousStep.targetNode.fingerprint;
    }

    private static int predecessorHostIndex(PathStep pathStep) {
        return pathStep.previousStep == null ? -1 : pathStep.previousStep.lastHostIndex;
    }

    /// Returns the simplest path, or empty if the state limit or a fingerprint collision hides it.
    public Optional<StatePath> findSimplestPath(List<int[]> initialStates) {
        for (var state : initialStates) {
            var node = newNode(transitionTables.fingerprint(state), state);
            var startStep = new PathStep(0, 0, -1, null, node, null);
            if (claimMonitor.admits(Arrival.at(state))) {
                node.cheapestPathByLastHost.put(-1, startStep);
                frontierByFingerprint.put(node.fingerprint, node);
            } else if (requiredOutcome instanceof ExecutionEnd.ViolatesClaim
                    && hasRequiredOutcome(node)) {
                pathsEndingInPrunedState.add(startStep);
            }
        }
        visitedStates.addAll(frontierByFingerprint.keySet());
        while (depth < traceLength && stateCount <= MAX_STATES) {
            expandLevel();
        }
        if (stateCount > MAX_STATES) {
            return Optional.empty();
        }
        frontierByFingerprint.values().stream()
                .filter(this::hasRequiredOutcome)
                .forEach(it -> completePaths.addAll(it.cheapestPathByLastHost.values()));
        return (completePaths.isEmpty() ? pathsEndingInPrunedState : completePaths)
                .stream().min(COST_THEN_END_STATE_ORDER).map(this::toPath);
    }

    private static final Comparator<PathStep> COST_THEN_END_STATE_ORDER =
            Comparator.comparingInt(PathStep::totalCost)
                    .thenComparingInt(PathStep::faultCount)
                    .thenComparingLong(pathStep -> pathStep.targetNode.fingerprint)
                    .thenComparingInt(PathStep::lastHostIndex)
                    .thenComparing(COST_ORDER);

    private StateNode newNode(long fingerprint, int[] state) {
        stateCount++;
        return new StateNode(fingerprint, state.clone(), new HashMap<>());
    }

    private boolean hasRequiredOutcome(StateNode node) {
        return switch (requiredOutcome) {
            case ExecutionEnd.Deadlock _ ->
                    ExecutionEnd.isDeadlock(transitionTables, claimMonitor, node.state);
            case ExecutionEnd.ReachesGoal(var goalIndex) ->
                    claimMonitor.meets(goalIndex, Arrival.at(node.state));
            case ExecutionEnd.ViolatesClaim(var claimIndex) ->
                    traceLength == 1 && claimMonitor.breaks(claimIndex, Arrival.at(node.state));
        };
    }

    private void expandLevel() {
        var nextFrontier = new HashMap<Long, StateNode>();
        boolean isLastStep =
                depth == traceLength - 1 && requiredOutcome instanceof ExecutionEnd.ViolatesClaim;
        for (var node : frontierByFingerprint.values()) {
            int transitionRowCount = transitionTables.rowsOf(node.state, transitionRows);
            for (int rowIndex = 0; rowIndex < transitionRowCount; rowIndex++) {
                for (int transitionIndex = 0;
                        transitionIndex < transitionRows[rowIndex].size();
                        transitionIndex++) {
                    if (isLastStep) {
                        tryFinalTransition(node, transitionRows[rowIndex], transitionIndex);
                    } else {
                        extendPaths(node, transitionRows[rowIndex], transitionIndex, nextFrontier);
                    }
                }
            }
            if (stateCount > MAX_STATES) {
                return;
            }
        }
        frontierByFingerprint = nextFrontier;
        depth++;
    }

    private void tryFinalTransition(StateNode node, Row transitionRow, int transitionIndex) {
        transitionTables.apply(node.state, transitionRow, transitionIndex, successorBuffer);
        if (requiredOutcome instanceof ExecutionEnd.ViolatesClaim(var claimIndex)
                && claimMonitor.breaks(claimIndex, successorBuffer)) {
            boolean satisfiesConstraints = claimMonitor.admits(successorBuffer);
            var endNode =
                    newNode(
                            transitionTables.fingerprint(successorBuffer.state()),
                            successorBuffer.state());
            updateCheapestPaths(node, endNode, transitionRow.event(transitionIndex));
            (satisfiesConstraints ? completePaths : pathsEndingInPrunedState)
                    .addAll(endNode.cheapestPathByLastHost.values());
        }
    }

    private void extendPaths(
            StateNode node,
            Row transitionRow,
            int transitionIndex,
            Map<Long, StateNode> nextFrontier) {
        long fingerprint =
                node.fingerprint
                        + transitionTables.change(node.state, transitionRow, transitionIndex);
        var successor = nextFrontier.get(fingerprint);
        if (successor == null && !visitedStates.add(fingerprint)) {
            return;
        }
        transitionTables.apply(node.state, transitionRow, transitionIndex, successorBuffer);
        if (successor == null) {
            if (!claimMonitor.admits(successorBuffer)) {
                return;
            }
            successor = newNode(fingerprint, successorBuffer.state());
            nextFrontier.put(fingerprint, successor);
        }
        // A fingerprint collision may hide a simpler path, but must not create an impossible step.
        if (Arrays.equals(successor.state, successorBuffer.state())) {
            updateCheapestPaths(node, successor, transitionRow.event(transitionIndex));
        }
    }

    private void updateCheapestPaths(StateNode sourceNode, StateNode targetNode, Event event) {
        int hostIndex =
                event.step() instanceof Step.Taken hostStep
                        ? transitionTables.instance().indexOf(hostStep.host())
                        : -1;
        int faultCost = event.step().isFault() ? 1 : 0;
        for (var prefixPath : sourceNode.cheapestPathByLastHost.values()) {
            int lastHostIndex = hostIndex < 0 ? prefixPath.lastHostIndex : hostIndex;
            int hostSwitchCost =
                    prefixPath.lastHostIndex >= 0 && lastHostIndex != prefixPath.lastHostIndex
                            ? 1
                            : 0;
            var pathStep =
                    new PathStep(
                            prefixPath.totalCost + hostSwitchCost + faultCost,
                            prefixPath.faultCount + faultCost,
                            lastHostIndex,
                            prefixPath,
                            targetNode,
                            event);
            targetNode.cheapestPathByLastHost.merge(
                    lastHostIndex,
                    pathStep,
                    (existingPath, newPath) ->
                            COST_ORDER.compare(existingPath, newPath) <= 0
                                    ? existingPath
                                    : newPath);
        }
    }

    private StatePath toPath(PathStep finalStep) {
        var path = new StatePath(new ArrayList<>(), new ArrayList<>());
        for (var pathStep = finalStep; pathStep != null; pathStep = pathStep.previousStep) {
            path.states().addFirst(pathStep.targetNode.state);
            if (pathStep.event != null) {
                path.events().addFirst(pathStep.event);
            }
        }
        return path;
    }
}
