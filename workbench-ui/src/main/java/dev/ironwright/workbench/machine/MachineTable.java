package dev.ironwright.workbench.machine;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TransitionLabel;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.css.PseudoClass;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Displays a state machine as a transition table.
final class MachineTable extends TableView<MachineTable.Line> {

    private static final PseudoClass TAKEN = PseudoClass.getPseudoClass("taken");
    private Highlights highlights = Highlights.NOTHING;

    /// One row of the transition table.
    ///
    /// @param edge the index of the edge, or -1 for a self-loop
    record Line(int edge, String state, String step, String next) {}

    MachineTable() {
        getStyleClass().addAll(Styles.DENSE, "machine-table");
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        getColumns()
                .setAll(
                        List.of(
                                column("State", Line::state),
                                column("Step", Line::step),
                                column("Next state", Line::next)));
        setRowFactory(_ ->
                new TableRow<>() {
                    @Override
                    protected void updateItem(Line line, boolean empty) {
                        super.updateItem(line, empty);
                        pseudoClassStateChanged(
                                TAKEN,
                                !empty
                                        && line != null
                                        && highlights.takenEdges().contains(line.edge));
                    }
                });
    }

    void show(StateMachine machine) {
        var lines = new ArrayList<Line>();
        for (int i = 0; i < machine.edges().size(); i++) {
            var edge = machine.edges().get(i);
            for (var step : edge.steps()) {
                lines.add(line(machine, i, edge.from(), step, name(machine, edge.to())));
            }
        }
        for (int i = 0; i < machine.nodes().size(); i++) {
            for (var step : machine.nodes().get(i).staying()) {
                lines.add(line(machine, -1, i, step, "unchanged"));
            }
        }
        getItems().setAll(lines);
    }

    void highlight(Highlights newHighlights) {
        highlights = newHighlights;
        refresh();
    }

    private static Line line(
            StateMachine machine, int edge, int from, TransitionLabel step, String next) {
        return new Line(edge, name(machine, from), step.text(), next);
    }

    private static String name(StateMachine machine, int node) {
        return String.join(", ", machine.nodes().get(node).lines());
    }

    private static TableColumn<Line, String> column(String title, Function<Line, String> text) {
        var column = new TableColumn<Line, String>(title);
        column.setCellValueFactory(row -> new ReadOnlyStringWrapper(text.apply(row.getValue())));
        return column;
    }
}
