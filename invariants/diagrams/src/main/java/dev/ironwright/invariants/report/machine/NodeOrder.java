package dev.ironwright.invariants.report.machine;

import dev.ironwright.invariants.report.machine.StateMachine.Edge;
import dev.ironwright.invariants.report.machine.StateMachine.Node;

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
        var byName = Comparator.comparing((Integer index) -> nodes.get(index).lines().toString());
        var visitedNodes =
                new LinkedHashSet<>(
                        nodeIndices()
                                .filter(index -> nodes.get(index).initial())
                                .sorted(byName)
                                .toList());
        var queue = new ArrayList<>(visitedNodes);
        while (!queue.isEmpty()) {
            var from = queue.removeFirst();
            edges.stream()
                    .filter(edge -> edge.from() == from)
                    .sorted(
                            Comparator.comparing((Edge edge) -> edge.steps().first())
                                    .thenComparing(Edge::to, byName))
                    .map(Edge::to)
                    .filter(visitedNodes::add)
                    .forEach(queue::add);
        }
        nodeIndices().sorted(byName).forEach(visitedNodes::add);
        return List.copyOf(visitedNodes);
    }

    private Stream<Integer> nodeIndices() {
        return IntStream.range(0, nodes.size()).boxed();
    }
}
