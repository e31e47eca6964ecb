package dev.ironwright.workbench.machine;

import dev.ironwright.invariants.report.machine.TracePath;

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
record Highlights(
        Set<Integer> visitedNodes,
        Set<Integer> takenEdges,
        Set<Integer> currentEdges,
        Map<Integer, List<String>> hostsByNode) {

    static final Highlights NOTHING = new Highlights(Set.of(), Set.of(), Set.of(), Map.of());

    /// Returns the highlights of a trace with this step selected.
    static Highlights of(TracePath path, int step) {
        if (step >= path.positions().size()) {
            return NOTHING;
        }
        var position = path.positions().get(step);
        var hostsByNode = new TreeMap<Integer, List<String>>();
        position.places()
                .forEach((host, node) ->
                        hostsByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(host));
        return new Highlights(path.visited(), path.taken(), position.taken(), hostsByNode);
    }
}
