package dev.ironwright.invariants.report.machine;

import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// The transition graph of a host, projected onto selected fields of its state.
///
/// @param subject the role or host, such as `server` or `server2`
/// @param fields the selected fields
/// @param nodes the nodes, initial ones first
/// @param edges at most one per ordered pair of nodes, excluding self-loops
/// @param states the number of local states that the nodes represent
public record StateMachine(
        String subject, List<String> fields, List<Node> nodes, List<Edge> edges, int states) {

    /// A larger machine is displayed as a table.
    private static final int MAX_NODES = 40;

    private static final int MAX_EDGES = 120;

    private static final int MAX_LINE_LENGTH = 60;

    /// A state machine node: all states of a host that agree on the selected fields.
    ///
    /// @param values the values of those fields
    /// @param states the number of states represented
    /// @param initial whether one of them is an initial state
    /// @param staying the labels of the self-loops
    public record Node(
            Map<String, Tree> values,
            int states,
            boolean initial,
            SortedSet<TransitionLabel> staying) {

        /// Returns one line per field. The field's name is omitted if the value is
        /// self-explanatory.
        public List<String> lines() {
            var lines = new ArrayList<String>();
            values.forEach((name, value) -> lines.addAll(lines(name, value)));
            return lines.isEmpty() ? List.of("any state") : List.copyOf(lines);
        }

        /// Formats a field. A list that is too long for one line, such as the network, gets a
        /// line per element.
        private List<String> lines(String name, Tree value) {
            var line = line(name, value, values.size() == 1);
            if (line.length() <= MAX_LINE_LENGTH
                    || !(value instanceof Tree.Sequence(var elements))
                    || elements.isEmpty()) {
                return List.of(line);
            }
            var lines = new ArrayList<>(elements.stream().map(ValueText::shown).toList());
            lines.set(0, name + " = " + lines.getFirst());
            return lines;
        }

        private static String line(String name, Tree value, boolean isOnlyField) {
            var text = ValueText.shown(value);
            var isSelfExplanatory =
                    value instanceof Tree.Text && (isOnlyField || name.endsWith(StateFields.KIND))
                            || value instanceof Tree.Variant;
            return isSelfExplanatory && isOnlyField ? text : name + " = " + text;
        }
    }

    /// The transitions from one node of a state machine to another, with the nodes given as
    /// indices.
    public record Edge(int from, int to, SortedSet<TransitionLabel> steps) {}

    public StateMachine {
        fields = List.copyOf(fields);
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
    }

    /// Returns whether the machine is small enough to draw.
    public boolean isReadable() {
        return nodes.size() <= MAX_NODES && edges.size() <= MAX_EDGES;
    }

    /// Returns the index of the node that represents a host state, or -1 if the search found
    /// no such state.
    public int nodeOf(Object state) {
        var values = Machines.selectFields(StateFields.of(state), fields);
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).values.equals(values)) {
                return i;
            }
        }
        return -1;
    }
}
