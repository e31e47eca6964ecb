package dev.ironwright.explorer.hostsets;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Finds an execution that ends in a member of a node, by following the node's origins backwards.
record NodePaths(LocalGraphs graphs) {

    /// Returns the states of the execution, beginning with an initial one.
    List<int[]> pathTo(Node target, int[] member) {
        var reversedPath = new ArrayList<>(List.of(member));
        for (var node = target; !(node.origin() instanceof Node.Initial); ) {
            assert isMember(reversedPath.getLast(), node) : "the path has left its nodes";
            node = stepBack(node, reversedPath);
        }
        return reversedPath.reversed();
    }

    /// Extends the path until it ends in a node from which the given one was derived.
    private Node stepBack(Node node, List<int[]> reversedPath) {
        return switch (node.origin()) {
            case Node.Initial _ -> node;
            case Node.Merged(var first, var second) ->
                    isMember(reversedPath.getLast(), first) ? first : second;
            case Node.Closed(var seeds) -> {
                for (int part = seeds.sets().length - 1; part >= 0; part--) {
                    undoSilentSteps(seeds, part, reversedPath);
                }
                yield seeds;
            }
            case Node.Exited(var parent, int part, var exit) -> {
                reversedPath.add(stateBeforeExit(parent, part, exit, reversedPath.getLast()));
                yield parent;
            }
        };
    }

    private void undoSilentSteps(Node seeds, int part, List<int[]> reversedPath) {
        var last = reversedPath.getLast();
        var states =
                graphs.at(part, seeds.centre().vector())
                        .silentPath(seeds.sets()[part], graphs.parts.stateIn(last, part));
        for (int partState : states.subList(0, states.size() - 1).reversed()) {
            var state = last.clone();
            graphs.parts.write(state, part, partState);
            reversedPath.add(state);
        }
    }

    private int[] stateBeforeExit(Node parent, int part, LocalGraph.Exit exit, int[] after) {
        var parts = graphs.parts;
        var centre = parent.centre().vector();
        var state = centre.toArray(after.length);
        for (int other = 0; other < parts.count(); other++) {
            parts.write(state, other, parts.stateIn(after, other));
        }
        int target = parts.stateIn(after, part);
        parts.write(
                state, part, graphs.at(part, centre).sourceOf(parent.sets()[part], exit, target));
        return state;
    }

    private boolean isMember(int[] state, Node node) {
        return IntStream.range(0, node.sets().length)
                .allMatch(it -> node.sets()[it].containsState(graphs.parts.stateIn(state, it)));
    }
}
