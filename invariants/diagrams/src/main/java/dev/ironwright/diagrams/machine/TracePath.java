package dev.ironwright.diagrams.machine;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The path of a trace through a state machine diagram.
///
/// @param highlightsByState one per state of the trace
public record TracePath(List<StateHighlight> highlightsByState) {

    public static final TracePath NONE = new TracePath(List.of());

    /// The nodes and edges of a state machine diagram to highlight for one state of a trace.
    ///
    /// @param nodeIndexByHost the node index of each host that has a matching node
    /// @param takenEdges the indices of the edges traversed by the preceding step
    public record StateHighlight(Map<String, Integer> nodeIndexByHost, Set<Integer> takenEdges) {}

    public TracePath {
        highlightsByState = List.copyOf(highlightsByState);
    }

    public static TracePath of(StateMachine machine, Trace trace) {
        var highlightsByState = new ArrayList<StateHighlight>();
        var previousStates = Map.<String, Object>of();
        var nodeByHost = Map.<String, Integer>of();
        for (var state : trace.states()) {
            var currentStates = statesByHost(machine.subjectName(), state);
            var nextNodeByHost = new LinkedHashMap<String, Integer>();
            var takenEdges = new TreeSet<Integer>();
            for (var hostState : currentStates.entrySet()) {
                var hostName = hostState.getKey();
                boolean isUnchanged = hostState.getValue().equals(previousStates.get(hostName));
                int nodeIndex =
                        isUnchanged
                                ? nodeByHost.getOrDefault(hostName, -1)
                                : machine.nodeIndexOf(hostState.getValue());
                int edgeIndex =
                        edgeIndex(machine, nodeByHost.getOrDefault(hostName, -1), nodeIndex);
                if (edgeIndex >= 0) {
                    takenEdges.add(edgeIndex);
                }
                if (nodeIndex >= 0) {
                    nextNodeByHost.put(hostName, nodeIndex);
                }
            }
            highlightsByState.add(new StateHighlight(nextNodeByHost, takenEdges));
            previousStates = currentStates;
            nodeByHost = nextNodeByHost;
        }
        return new TracePath(highlightsByState);
    }

    /// Returns the indices of all edges that the trace takes.
    public Set<Integer> allTakenEdges() {
        var edgeIndexes = new TreeSet<Integer>();
        highlightsByState.forEach(highlight -> edgeIndexes.addAll(highlight.takenEdges));
        return edgeIndexes;
    }

    /// Returns the indices of all nodes that the trace visits.
    public Set<Integer> visitedNodes() {
        var nodeIndexes = new TreeSet<Integer>();
        highlightsByState.forEach(
                highlight -> nodeIndexes.addAll(highlight.nodeIndexByHost.values()));
        return nodeIndexes;
    }

    private static Map<String, Object> statesByHost(String subjectName, GlobalState state) {
        var statesByHost = new LinkedHashMap<String, Object>();
        for (var host : state.hosts()) {
            if (includesHost(subjectName, host.id())) {
                statesByHost.put(host.id().toString(), host.state());
            }
        }
        if (subjectName.equals(StateMachineExtractor.SYSTEM_SUBJECT) && statesByHost.isEmpty()) {
            statesByHost.put(subjectName, state);
        }
        if (subjectName.equals(StateMachineExtractor.SHARED_SUBJECT)) {
            state.shared().ifPresent(it -> statesByHost.put(subjectName, it));
        }
        return statesByHost;
    }

    private static boolean includesHost(String subjectName, HostId host) {
        return subjectName.equals(host.role()) || subjectName.equals(host.toString());
    }

    private static int edgeIndex(StateMachine machine, int sourceNodeIndex, int targetNodeIndex) {
        for (int i = 0; i < machine.edges().size(); i++) {
            var edge = machine.edges().get(i);
            if (edge.sourceNodeIndex() == sourceNodeIndex
                    && edge.targetNodeIndex() == targetNodeIndex) {
                return i;
            }
        }
        return -1;
    }
}
