package dev.ironwright.workbench.machine;

import dev.ironwright.diagrams.machine.TracePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The nodes and edges of a state machine diagram to highlight for a trace.
///
/// @param visitedNodes the nodes that the trace visits
/// @param takenEdges the edges that the trace takes
/// @param currentEdges the edges that the selected step takes
/// @param hostsByNode the hosts in each node after the selected step
record TraceHighlights(
        Set<Integer> visitedNodes,
        Set<Integer> takenEdges,
        Set<Integer> currentEdges,
        Map<Integer, List<String>> hostsByNode) {

    static final TraceHighlights NONE = new TraceHighlights(Set.of(), Set.of(), Set.of(), Map.of());

    /// Returns the highlights of a trace with this step selected.
    static TraceHighlights of(TracePath tracePath, int stepIndex) {
        if (stepIndex >= tracePath.highlightsByState().size()) {
            return NONE;
        }
        var position = tracePath.highlightsByState().get(stepIndex);
        var hostsByNode = new TreeMap<Integer, List<String>>();
        position.nodeIndexByHost()
                .forEach((hostName, nodeIndex) ->
                        hostsByNode
                                .computeIfAbsent(nodeIndex, _ -> new ArrayList<>())
                                .add(hostName));
        return new TraceHighlights(
                tracePath.visitedNodes(),
                tracePath.allTakenEdges(),
                position.takenEdges(),
                hostsByNode);
    }
}
