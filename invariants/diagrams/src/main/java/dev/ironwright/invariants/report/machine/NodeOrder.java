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
    List<Integer> places() {
        var byName = Comparator.comparing((Integer index) -> nodes.get(index).lines().toString());
        var found =
                new LinkedHashSet<>(
                        all().filter(index -> nodes.get(index).initial()).sorted(byName).toList());
        var next = new ArrayList<>(found);
        while (!next.isEmpty()) {
            var from = next.removeFirst();
            edges.stream()
                    .filter(edge -> edge.from() == from)
                    .sorted(
                            Comparator.comparing((Edge edge) -> edge.steps().first())
                                    .thenComparing(Edge::to, byName))
                    .map(Edge::to)
                    .filter(found::add)
                    .forEach(next::add);
        }
        all().sorted(byName).forEach(found::add);
        return List.copyOf(found);
    }

    private Stream<Integer> all() {
        return IntStream.range(0, nodes.size()).boxed();
    }
}
