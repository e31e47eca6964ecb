package dev.ironwright.diagrams.machine;

import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// The transition graph of a host, projected onto selected fields of its state.
///
/// @param subjectName the role or host, such as `server` or `server2`
/// @param fieldNames the selected fields
/// @param nodes the nodes, initial ones first
/// @param edges at most one per ordered pair of nodes, excluding self-loops
/// @param stateCount the number of local states that the nodes represent
public record StateMachine(
        String subjectName,
        List<String> fieldNames,
        List<Node> nodes,
        List<Edge> edges,
        int stateCount) {

    /// A larger machine is displayed as a table.
    private static final int MAX_NODES = 40;

    private static final int MAX_EDGES = 120;

    private static final int MAX_LINE_LENGTH = 60;

    /// A state machine node: all states of a host that agree on the selected fields.
    ///
    /// @param fieldValues the values of those fields
    /// @param stateCount the number of states represented
    /// @param isInitial whether one of them is an initial state
    /// @param selfLoopLabels the labels of the self-loops
    public record Node(
            Map<String, ValueTree> fieldValues,
            int stateCount,
            boolean isInitial,
            SortedSet<TransitionLabel> selfLoopLabels) {

        /// Returns one line per field. The field's name is omitted if the value is
        /// self-explanatory.
        public List<String> labelLines() {
            var lines = new ArrayList<String>();
            fieldValues.forEach(
                    (fieldName, value) -> lines.addAll(formatFieldLines(fieldName, value)));
            return lines.isEmpty() ? List.of("any state") : List.copyOf(lines);
        }

        /// Formats a field. A list that is too long for one line, such as the network, gets a
        /// line per element.
        private List<String> formatFieldLines(String fieldName, ValueTree value) {
            var line = formatField(fieldName, value, fieldValues.size() == 1);
            if (line.length() <= MAX_LINE_LENGTH
                    || !(value instanceof ValueTree.Sequence(var elements))
                    || elements.isEmpty()) {
                return List.of(line);
            }
            var lines = new ArrayList<>(elements.stream().map(ValueText::format).toList());
            lines.set(0, fieldName + " = " + lines.getFirst());
            return lines;
        }

        private static String formatField(String fieldName, ValueTree value, boolean isOnlyField) {
            var text = ValueText.format(value);
            var isSelfExplanatory =
                    value instanceof ValueTree.Text
                                    && (isOnlyField
                                            || fieldName.endsWith(StateFields.VARIANT_FIELD_NAME))
                            || value instanceof ValueTree.Variant;
            return isSelfExplanatory && isOnlyField ? text : fieldName + " = " + text;
        }
    }

    /// The transitions from one node of a state machine to another, with the nodes given as
    /// indices.
    public record Edge(
            int sourceNodeIndex,
            int targetNodeIndex,
            SortedSet<TransitionLabel> transitionLabels) {}

    public StateMachine {
        fieldNames = List.copyOf(fieldNames);
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
    }

    /// Returns whether the machine is small enough to draw.
    public boolean isReadable() {
        return nodes.size() <= MAX_NODES && edges.size() <= MAX_EDGES;
    }

    /// Returns the index of the node that represents a host state, or -1 if the search found
    /// no such state.
    public int nodeIndexOf(Object state) {
        var fieldValues =
                StateMachineExtractor.selectFields(StateFields.flatten(state), fieldNames);
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).fieldValues.equals(fieldValues)) {
                return i;
            }
        }
        return -1;
    }
}
