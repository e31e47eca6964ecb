package dev.ironwright.diagrams.machine;

import dev.ironwright.diagrams.machine.StateMachine.Edge;
import dev.ironwright.diagrams.machine.StateMachine.Node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sorts the nodes of a state machine in a canonical breadth-first order, so that its diagram
/// does not depend on the search order.
final class NodeOrder {

    private final List<Node> nodes;
    private final List<Edge> edges;

    NodeOrder(List<Node> nodes, List<Edge> edges) {
        this.nodes = nodes;
        this.edges = edges;
    }

    /// Returns the indices of the nodes in canonical order.
    List<Integer> sortedIndices() {
        var byName =
                Comparator.comparing(
                        (Integer nodeIndex) -> nodes.get(nodeIndex).labelLines().toString());
        var visitedNodes =
                new LinkedHashSet<>(
                        nodeIndices()
                                .filter(nodeIndex -> nodes.get(nodeIndex).isInitial())
                                .sorted(byName)
                                .toList());
        var nodeQueue = new ArrayList<>(visitedNodes);
        while (!nodeQueue.isEmpty()) {
            var currentNode = nodeQueue.removeFirst();
            edges.stream()
                    .filter(edge -> edge.sourceNodeIndex() == currentNode)
                    .sorted(
                            Comparator.comparing((Edge edge) -> edge.transitionLabels().first())
                                    .thenComparing(Edge::targetNodeIndex, byName))
                    .map(Edge::targetNodeIndex)
                    .filter(visitedNodes::add)
                    .forEach(nodeQueue::add);
        }
        nodeIndices().sorted(byName).forEach(visitedNodes::add);
        return List.copyOf(visitedNodes);
    }

    private Stream<Integer> nodeIndices() {
        return IntStream.range(0, nodes.size()).boxed();
    }
}
