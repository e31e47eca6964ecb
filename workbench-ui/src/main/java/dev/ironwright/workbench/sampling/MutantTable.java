package dev.ironwright.workbench.sampling;

import atlantafx.base.theme.Styles;

import dev.ironwright.reports.mutation.MutantOutcome;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ObservableList;
import javafx.collections.transformation.SortedList;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.function.Function;

/// A sortable table of tested mutants. Initially, the survivors come first.
final class MutantTable extends TableView<MutantTrial> {

    /// A mutant's result, ordered by how much attention it needs.
    private enum MutantVerdict {
        SURVIVED("survived", Feather.X_CIRCLE, "icon-bad"),
        UNDECIDED("undecided", Feather.ALERT_TRIANGLE, "icon-caution"),
        KILLED("killed", Feather.CHECK_CIRCLE, "icon-good"),
        EQUIVALENT("equivalent", Feather.MINUS_CIRCLE, "icon-quiet"),
        INVALID("invalid", Feather.SLASH, "icon-quiet");

        private final String label;
        private final Feather icon;
        private final String styleClass;

        MutantVerdict(String label, Feather icon, String styleClass) {
            this.label = label;
            this.icon = icon;
            this.styleClass = styleClass;
        }

        static MutantVerdict of(MutantTrial mutantResult) {
            return switch (mutantResult.outcome()) {
                case MutantOutcome.Survived _ -> SURVIVED;
                case MutantOutcome.StoppedAtLimit _ -> UNDECIDED;
                case MutantOutcome.Equivalent _ -> EQUIVALENT;
                case MutantOutcome.Uncompilable _ -> INVALID;
                case MutantOutcome.KilledByClaim _,
                        MutantOutcome.KilledByGoal _,
                        MutantOutcome.KilledByDeadlock _,
                        MutantOutcome.KilledByError _ ->
                        KILLED;
            };
        }
    }

    MutantTable(ObservableList<MutantTrial> mutantResults) {
        setId("mutants");
        getStyleClass().addAll(Styles.DENSE, "claims-table");
        setAccessibleText("Mutants");
        setPlaceholder(new Label("No mutants tested"));
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        var numberColumn = createColumn("#", 46, mutantResult -> mutantResult.mutant().id());
        numberColumn.setMinWidth(46);
        numberColumn.setMaxWidth(60);
        var verdictColumn = createColumn("Result", 108, MutantVerdict::of);
        verdictColumn.setMinWidth(108);
        verdictColumn.setMaxWidth(120);
        verdictColumn.setCellFactory(_ -> new VerdictCell());
        getColumns()
                .setAll(
                        List.of(
                                numberColumn,
                                verdictColumn,
                                createColumn(
                                        "Method",
                                        170,
                                        mutantResult -> mutantResult.mutant().where()),
                                createColumn(
                                        "Mutation",
                                        210,
                                        mutantResult -> mutantResult.mutant().what()),
                                createColumn(
                                        "Killed by",
                                        180,
                                        mutantResult ->
                                                String.join(
                                                        ", ",
                                                        mutantResult.outcome().killerNames()))));
        var sortedResults = new SortedList<>(mutantResults);
        sortedResults.comparatorProperty().bind(comparatorProperty());
        setItems(sortedResults);
        getSortOrder().setAll(List.of(verdictColumn, numberColumn));
    }

    private static <T> TableColumn<MutantTrial, T> createColumn(
            String title, double width, Function<MutantTrial, T> cellValue) {
        var column = new TableColumn<MutantTrial, T>(title);
        column.setCellValueFactory(
                row -> new ReadOnlyObjectWrapper<>(cellValue.apply(row.getValue())));
        column.setPrefWidth(width);
        column.setReorderable(false);
        return column;
    }

    private static final class VerdictCell extends TableCell<MutantTrial, MutantVerdict> {

        @Override
        protected void updateItem(@Nullable MutantVerdict verdict, boolean isEmpty) {
            super.updateItem(verdict, isEmpty);
            setText(verdict == null ? null : verdict.label);
            setGraphic(verdict == null ? null : Icons.of(verdict.icon, verdict.styleClass));
        }
    }
}
