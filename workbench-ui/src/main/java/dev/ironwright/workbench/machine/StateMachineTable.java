package dev.ironwright.workbench.machine;

import atlantafx.base.theme.Styles;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.TransitionLabel;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.css.PseudoClass;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Displays a state machine as a transition table.
final class StateMachineTable extends TableView<StateMachineTable.TransitionRow> {

    private static final PseudoClass TAKEN_PSEUDO_CLASS = PseudoClass.getPseudoClass("taken");
    private TraceHighlights highlights = TraceHighlights.NONE;

    /// One row of the transition table.
    ///
    /// @param edgeIndex the index of the edge, or -1 for a self-loop
    record TransitionRow(int edgeIndex, String sourceState, String stepLabel, String nextState) {}

    StateMachineTable() {
        getStyleClass().addAll(Styles.DENSE, "machine-table");
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        getColumns()
                .setAll(
                        List.of(
                                createColumn("State", TransitionRow::sourceState),
                                createColumn("Step", TransitionRow::stepLabel),
                                createColumn("Next state", TransitionRow::nextState)));
        setRowFactory(_ ->
                new TableRow<>() {
                    @Override
                    protected void updateItem(TransitionRow transitionRow, boolean isEmpty) {
                        super.updateItem(transitionRow, isEmpty);
                        pseudoClassStateChanged(
                                TAKEN_PSEUDO_CLASS,
                                !isEmpty
                                        && transitionRow != null
                                        && highlights
                                                .takenEdges()
                                                .contains(transitionRow.edgeIndex));
                    }
                });
    }

    void showMachine(StateMachine machine) {
        var rows = new ArrayList<TransitionRow>();
        for (int i = 0; i < machine.edges().size(); i++) {
            var edge = machine.edges().get(i);
            for (var transitionLabel : edge.transitionLabels()) {
                rows.add(
                        createRow(
                                machine,
                                i,
                                edge.sourceNodeIndex(),
                                transitionLabel,
                                stateName(machine, edge.targetNodeIndex())));
            }
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            for (var transitionLabel : machine.nodes().get(i).selfLoopLabels()) {
                rows.add(createRow(machine, -1, i, transitionLabel, "unchanged"));
            }
        }
        getItems().setAll(rows);
    }

    void applyHighlights(TraceHighlights newHighlights) {
        highlights = newHighlights;
        refresh();
    }

    private static TransitionRow createRow(
            StateMachine machine,
            int edgeIndex,
            int sourceNodeIndex,
            TransitionLabel transitionLabel,
            String nextState) {
        return new TransitionRow(
                edgeIndex, stateName(machine, sourceNodeIndex), transitionLabel.text(), nextState);
    }

    private static String stateName(StateMachine machine, int nodeIndex) {
        return String.join(", ", machine.nodes().get(nodeIndex).labelLines());
    }

    private static TableColumn<TransitionRow, String> createColumn(
            String title, Function<TransitionRow, String> cellText) {
        var column = new TableColumn<TransitionRow, String>(title);
        column.setCellValueFactory(
                row -> new ReadOnlyStringWrapper(cellText.apply(row.getValue())));
        return column;
    }
}
