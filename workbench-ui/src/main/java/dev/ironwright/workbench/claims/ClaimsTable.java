package dev.ironwright.workbench.claims;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.internal.status.ClaimVerdict;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.workbench.claims.ProofResult.ClaimOutcome;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A table of the model's claims and lemmas, with their verdicts and their selection for proofs.
final class ClaimsTable extends TableView<ClaimRow> {

    private static final double ROW_HEIGHT = 27;
    private static final double HEADER_HEIGHT = 36;

    private final ProofViewModel proof;
    private boolean isUpdatingSelection;

    ClaimsTable(ClaimsPageViewModel model) {
        proof = model.proof();
        getStyleClass().addAll(Styles.DENSE, "claims-table");
        setAccessibleText("Claims");
        setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        setFixedCellSize(ROW_HEIGHT);
        addColumns();
        model.allRowsProperty().subscribe(rows -> showRows(rows, model));
        model.inputsProperty().subscribe(_ -> refresh());
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.SPACE && equals(event.getTarget())) {
                        model.selectedRow().ifPresent(row -> select(row, !isSelectedForProof(row)));
                    }
                });
        model.selectedClaimProperty()
                .subscribe(name -> {
                    int earlierIndex = getSelectionModel().getSelectedIndex();
                    selectRow(name);
                    if (getSelectionModel().getSelectedIndex() != earlierIndex) {
                        scrollTo(getSelectionModel().getSelectedIndex());
                    }
                });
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

    double heightOfAllRows() {
        return HEADER_HEIGHT + getItems().size() * ROW_HEIGHT;
    }

    private void addColumns() {
        var selectionColumn = createColumn("", 38, 38, _ -> "");
        selectionColumn.setCellFactory(_ -> new SelectionCell());
        selectionColumn.setGraphic(createSelectAllBox());
        var verdictColumn = createColumn("Verdict", 156, 170, ClaimRow::verdictText);
        verdictColumn.setCellFactory(_ -> new VerdictCell());
        var proofColumn = createColumn("Latest proof", 172, 200, _ -> "");
        proofColumn.setCellFactory(_ -> new ProofCell());
        var tuplesColumn =
                numberColumn(
                        "Tuples",
                        "Number of argument tuples for which the claim was evaluated",
                        ClaimRow::evaluationCountText);
        var timeColumn = numberColumn("Time", "Duration of the search", ClaimRow::searchTimeText);
        var nameColumn = createColumn("Claim", 150, 4000, ClaimRow::name);
        nameColumn.setPrefWidth(400);
        getColumns()
                .setAll(
                        List.of(
                                selectionColumn,
                                nameColumn,
                                createColumn("Kind", 116, 116, ClaimRow::kindText),
                                verdictColumn,
                                proofColumn,
                                tuplesColumn,
                                timeColumn));
        proof.resultProperty()
                .subscribe(result -> {
                    boolean hasContracts =
                            result.stream()
                                    .flatMap(it -> it.claims().values().stream())
                                    .anyMatch(it -> it.summary().startsWith("proved,"));
                    proofColumn.setMaxWidth(hasContracts ? 280 : 200);
                    proofColumn.setMinWidth(hasContracts ? 260 : 172);
                    proofColumn.setVisible(result.isPresent());
                    tuplesColumn.setVisible(result.isEmpty());
                    timeColumn.setVisible(result.isEmpty());
                    refresh();
                });
    }

    private CheckBox createSelectAllBox() {
        var checkBox = new CheckBox();
        checkBox.setId("select-all-claims");
        Buttons.setHelpText(checkBox, "Select all claims for proofs, or none");
        checkBox.setOnAction(_ -> {
            boolean isSelected = checkBox.isSelected();
            getItems().forEach(row -> select(row, isSelected));
        });
        Runnable update =
                () ->
                        checkBox.setSelected(
                                getItems().stream()
                                        .filter(it -> ProofOptions.isProvable(it.kind()))
                                        .allMatch(this::isSelectedForProof));
        getItems().subscribe(update);
        proof.options().selections().subscribe(update);
        return checkBox;
    }

    private boolean isSelectedForProof(ClaimRow row) {
        return proof.options().isSelected(row.name(), row.kind());
    }

    private void select(ClaimRow row, boolean isSelected) {
        proof.options().selections().put(row.name(), isSelected);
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

    private final class SelectionCell extends TableCell<ClaimRow, ClaimRow> {

        private final CheckBox checkBox = new CheckBox();
        private final InvalidationListener selectionListener =
                _ -> updateItem(getItem(), isEmpty());

        SelectionCell() {
            checkBox.setOnAction(_ -> select(getItem(), checkBox.isSelected()));
            proof.options()
                    .selections()
                    .addListener(new WeakInvalidationListener(selectionListener));
        }

        @Override
        protected void updateItem(@Nullable ClaimRow row, boolean empty) {
            super.updateItem(row, empty);
            if (row == null || empty || !ProofOptions.isProvable(row.kind())) {
                setGraphic(null);
                return;
            }
            checkBox.setId("prove-" + row.name());
            checkBox.setAccessibleText("Prove " + row.name());
            checkBox.setSelected(isSelectedForProof(row));
            setGraphic(checkBox);
        }
    }

    private final class ProofCell extends TableCell<ClaimRow, ClaimRow> {

        @Override
        protected void updateItem(@Nullable ClaimRow row, boolean empty) {
            super.updateItem(row, empty);
            setGraphic(
                    row == null || empty
                            ? null
                            : proof.outcomeOf(row.name()).map(it -> labelOf(row, it)).orElse(null));
        }

        private Label labelOf(ClaimRow row, ClaimOutcome outcome) {
            var verdict = row.status().verdict();
            boolean isContradicted =
                    outcome.severity() == Severity.GOOD
                            && (verdict.isFailure() || verdict == ClaimVerdict.VACUOUS);
            var label = new Label(outcome.summary());
            label.getStyleClass()
                    .add(
                            proof.currentResult().isEmpty() || isContradicted
                                    ? "quiet"
                                    : ReportLineView.cellStyleClass(outcome.severity()));
            Buttons.setHelpText(label, outcome.summary());
            return label;
        }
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

    private final class VerdictCell extends TableCell<ClaimRow, ClaimRow> {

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
            setText(row.isBeingChecked() ? "checking" : row.verdictText());
            setGraphic(row.isBeingChecked() ? spinner() : verdictIcon(row.status().verdict()));
            boolean hasFailedProof =
                    proof.currentResult()
                            .filter(it -> it.failedClaims().contains(row.name()))
                            .isPresent();
            var verdict = row.status().verdict();
            if (hasFailedProof
                    && !row.isBeingChecked()
                    && (verdict == ClaimVerdict.HOLDS || verdict == ClaimVerdict.NOT_CHECKED)) {
                setText(verdict == ClaimVerdict.HOLDS ? "holds in the bounds" : "not proved");
                setGraphic(verdictIcon(ClaimVerdict.UNKNOWN));
            }
        }

        private static Node spinner() {
            var spinner = new ProgressIndicator();
            spinner.setMaxSize(13, 13);
            return spinner;
        }

        private static Node verdictIcon(ClaimVerdict verdict) {
            return switch (verdict) {
                case PROVED -> Icons.of(Feather.AWARD, "icon-good");
                case PROVED_ASSUMING_CONTRACTS -> Icons.of(Feather.AWARD, "icon-caution");
                case HOLDS, REACHED -> Icons.of(Feather.CHECK_CIRCLE, "icon-good");
                case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> Icons.of(Feather.X_CIRCLE, "icon-bad");
                case VACUOUS, UNKNOWN -> Icons.of(Feather.ALERT_TRIANGLE, "icon-caution");
                case NOT_CHECKED -> Icons.of(Feather.CIRCLE, "icon-quiet");
            };
        }
    }
}
