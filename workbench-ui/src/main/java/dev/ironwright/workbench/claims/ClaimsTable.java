package dev.ironwright.workbench.claims;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.internal.status.ClaimVerdict;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A table of the model's claims and their verdicts.
final class ClaimsTable extends TableView<ClaimRow> {

    private boolean isUpdatingSelection;

    ClaimsTable(ClaimsPageViewModel model) {
        getStyleClass().addAll(Styles.DENSE, "claims-table");
        setAccessibleText("Claims");
        setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        var verdictColumn =
                createColumn("Verdict", 116, 150, row -> row.status().verdict().label());
        verdictColumn.setCellFactory(_ -> new VerdictCell());
        getColumns()
                .setAll(
                        List.of(
                                createColumn("Claim", 150, 4000, ClaimRow::name),
                                createColumn("Kind", 112, 130, row -> row.kind().displayName()),
                                verdictColumn,
                                numberColumn(
                                        "Tuples",
                                        "Number of argument tuples for which the claim"
                                                + " was evaluated",
                                        ClaimRow::evaluationCountText),
                                numberColumn(
                                        "Time",
                                        "Duration of the search",
                                        ClaimRow::searchTimeText)));
        model.rowsProperty().subscribe(rows -> showRows(rows, model));
        model.selectedClaimProperty().subscribe(this::selectRow);
        getSelectionModel()
                .selectedItemProperty()
                .subscribe(row -> {
                    if (!isUpdatingSelection) {
                        Optional.ofNullable(row)
                                .ifPresent(it ->
                                        model.selectedClaimProperty().set(Optional.of(it.name())));
                    }
                });
    }

    private void showRows(List<ClaimRow> rows, ClaimsPageViewModel model) {
        isUpdatingSelection = true;
        if (rows.size() == getItems().size()) {
            // Update in place, to keep the selection and scroll position.
            for (int i = 0; i < rows.size(); i++) {
                if (!rows.get(i).equals(getItems().get(i))) {
                    getItems().set(i, rows.get(i));
                }
            }
        } else {
            getItems().setAll(rows);
        }
        isUpdatingSelection = false;
        selectRow(model.selectedClaimProperty().get());
    }

    private void selectRow(Optional<String> claimName) {
        for (int i = 0; i < getItems().size(); i++) {
            if (claimName.filter(getItems().get(i).name()::equals).isPresent()) {
                getSelectionModel().select(i);
            }
        }
    }

    private static TableColumn<ClaimRow, ClaimRow> createColumn(
            String title, double minWidth, double maxWidth, Function<ClaimRow, String> cellText) {
        var column = new TableColumn<ClaimRow, ClaimRow>(title);
        column.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(row.getValue()));
        column.setMinWidth(minWidth);
        column.setMaxWidth(maxWidth);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellFactory(_ -> new TextCell(cellText, Pos.CENTER_LEFT));
        return column;
    }

    private static TableColumn<ClaimRow, ClaimRow> numberColumn(
            String title, String tooltipText, Function<ClaimRow, String> cellText) {
        var column = createColumn(title, 76, 110, cellText);
        column.getStyleClass().add("numbers");
        column.setCellFactory(_ -> {
            var cell = new TextCell(cellText, Pos.CENTER_RIGHT);
            cell.setTooltip(Buttons.createTooltip(tooltipText));
            return cell;
        });
        return column;
    }

    private static final class TextCell extends TableCell<ClaimRow, ClaimRow> {

        private final Function<ClaimRow, String> cellText;

        TextCell(Function<ClaimRow, String> cellText, Pos alignment) {
            this.cellText = cellText;
            setAlignment(alignment);
        }

        @Override
        protected void updateItem(@Nullable ClaimRow row, boolean empty) {
            super.updateItem(row, empty);
            setText(row == null || empty ? null : cellText.apply(row));
        }
    }

    private static final class VerdictCell extends TableCell<ClaimRow, ClaimRow> {

        @Override
        protected void updateItem(@Nullable ClaimRow row, boolean empty) {
            super.updateItem(row, empty);
            if (row == null || empty) {
                setText(null);
                setGraphic(null);
                setTooltip(null);
                return;
            }
            setTooltip(Buttons.createTooltip(row.status().summary()));
            setText(row.isBeingChecked() ? "checking" : row.status().verdict().label());
            setGraphic(row.isBeingChecked() ? spinner() : verdictIcon(row.status().verdict()));
        }

        private static Node spinner() {
            var spinner = new ProgressIndicator();
            spinner.setMaxSize(13, 13);
            return spinner;
        }

        private static Node verdictIcon(ClaimVerdict verdict) {
            return switch (verdict) {
                case PROVED -> Icons.of(Feather.AWARD, "icon-good");
                case HOLDS, REACHED -> Icons.of(Feather.CHECK_CIRCLE, "icon-good");
                case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> Icons.of(Feather.X_CIRCLE, "icon-bad");
                case VACUOUS, UNKNOWN -> Icons.of(Feather.ALERT_TRIANGLE, "icon-caution");
                case NOT_CHECKED -> Icons.of(Feather.CIRCLE, "icon-quiet");
            };
        }
    }
}
