package dev.ironwright.workbench.claims;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.claims.ClaimTree.Branch;
import dev.ironwright.workbench.claims.ClaimTree.ClaimEntry;
import dev.ironwright.workbench.claims.ClaimTree.Entry;
import dev.ironwright.workbench.claims.ClaimTree.PremiseEntry;
import dev.ironwright.workbench.claims.ClaimTree.SharedLemmas;
import dev.ironwright.workbench.controls.Buttons;

import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeTableCell;
import javafx.scene.control.TreeTableColumn;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// Shows a [ClaimTree], with each claim's status and its selection for proofs.
final class ClaimsTable extends TreeTableView<Entry> {

    private static final double ROW_HEIGHT = 27;
    private static final double HEADER_HEIGHT = 36;
    private static final int ROWS_ABOVE_SELECTION = 6;

    /// A tree with up to this many claims is expanded completely.
    private static final int MAX_EXPANDED_CLAIMS = 10;

    private final ClaimsPageViewModel model;
    private final ProofViewModel proof;
    private final Map<String, TreeItem<Entry>> itemsByClaim = new HashMap<>();
    private Optional<ProofResult> shownProof = Optional.empty();
    private boolean isUpdatingSelection;

    ClaimsTable(ClaimsPageViewModel model) {
        super(new TreeItem<>());
        this.model = model;
        proof = model.proof();
        getStyleClass().addAll(Styles.DENSE, "claims-table");
        setAccessibleText("Claims");
        setShowRoot(false);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        setFixedCellSize(ROW_HEIGHT);
        addColumns();
        // An invalidation listener, because the tree can change although the rows are equal.
        model.allRowsProperty().subscribe(this::showTree);
        model.inputsProperty().subscribe(_ -> refresh());
        model.selectedClaimProperty().subscribe(this::followSelectedClaim);
        showTree();
        followSelectedClaim();
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.SPACE && equals(event.getTarget())) {
                        model.selectedRow().ifPresent(row -> select(row, !isSelectedForProof(row)));
                    }
                });
        getSelectionModel()
                .selectedItemProperty()
                .subscribe(_ -> {
                    if (!isUpdatingSelection && highlightedClaim().isPresent()) {
                        model.selectedClaimProperty().set(highlightedClaim());
                    }
                });
    }

    double heightOfAllRows() {
        return HEADER_HEIGHT + getExpandedItemCount() * ROW_HEIGHT;
    }

    private void addColumns() {
        var selectionColumn = createColumn("", 38, 38, _ -> "");
        selectionColumn.setCellFactory(_ -> new SelectionCell());
        selectionColumn.setGraphic(createSelectAllBox());
        var nameColumn = createColumn("Claim", 150, 4000, Entry::name);
        nameColumn.setPrefWidth(400);
        var statusColumn = createColumn("Status", 200, 300, _ -> "");
        statusColumn.setCellFactory(_ -> new StatusCell(proof));
        var tuplesColumn =
                numberColumn(
                        "Tuples",
                        "Number of argument tuples for which the claim was evaluated",
                        ClaimRow::evaluationCountText);
        var timeColumn = numberColumn("Time", "Duration of the search", ClaimRow::searchTimeText);
        getColumns()
                .setAll(
                        List.of(
                                selectionColumn,
                                nameColumn,
                                createColumn("Kind", 116, 116, ClaimsTable::kindOf),
                                statusColumn,
                                tuplesColumn,
                                timeColumn));
        setTreeColumn(nameColumn);
        Runnable updateColumns =
                () -> {
                    boolean hasResult = proof.resultProperty().get().isPresent();
                    boolean isSearched =
                            model.allRowsProperty().get().stream()
                                    .anyMatch(it -> it.finding().evidence().isPresent());
                    statusColumn.setMinWidth(isSearched && !hasResult ? 210 : 270);
                    tuplesColumn.setVisible(isSearched && !hasResult);
                    timeColumn.setVisible(isSearched && !hasResult);
                };
        model.allRowsProperty().subscribe(_ -> updateColumns.run());
        proof.resultProperty()
                .subscribe(_ -> {
                    updateColumns.run();
                    refresh();
                });
    }

    private static String kindOf(Entry entry) {
        return switch (entry) {
            case ClaimEntry it -> it.kindText();
            case PremiseEntry it ->
                    it.premise().kind() == Premise.Kind.ASSUMPTION ? "assumption" : "contract";

            case SharedLemmas _ -> "";
        };
    }

    private CheckBox createSelectAllBox() {
        var rows = model.allRowsProperty();
        var checkBox = new CheckBox();
        checkBox.setId("select-all-claims");
        Buttons.setHelpText(checkBox, "Select all claims for proofs, or none");
        checkBox.setOnAction(_ -> {
            boolean isSelected = checkBox.isSelected();
            rows.get().forEach(row -> select(row, isSelected));
        });
        Runnable update =
                () ->
                        checkBox.setSelected(
                                rows.get().stream()
                                        .filter(it -> ProofOptions.isProvable(it.kind()))
                                        .allMatch(this::isSelectedForProof));
        rows.subscribe(_ -> update.run());
        proof.options().selections().subscribe(update);
        return checkBox;
    }

    private boolean isSelectedForProof(ClaimRow row) {
        return proof.options().isSelected(row.name(), row.kind());
    }

    private void select(ClaimRow row, boolean isSelected) {
        proof.options().selections().put(row.name(), isSelected);
    }

    private void showTree() {
        isUpdatingSelection = true;
        itemsByClaim.clear();
        showBranches(getRoot(), model.tree().branches());
        if (!shownProof.equals(proof.latestProof()) && !model.tree().theorems().isEmpty()) {
            shownProof = proof.latestProof();
            getRoot().getChildren().getFirst().setExpanded(true);
        }
        var openNames = proof.currentResult().map(ProofResult::failedClaims).orElse(List.of());
        for (var row : model.allRowsProperty().get()) {
            if (!row.isLemma()
                    || row.status().verdict().isFailure()
                    || openNames.contains(row.name())) {
                reveal(Objects.requireNonNull(itemsByClaim.get(row.name())));
            }
        }
        isUpdatingSelection = false;
        followSelectedClaim();
    }

    /// Reuses the items, to keep their expansion, the selection and the scroll position.
    private void showBranches(TreeItem<Entry> parent, List<Branch> branches) {
        var earlierItems = new HashMap<String, TreeItem<Entry>>();
        parent.getChildren().forEach(it -> earlierItems.put(it.getValue().name(), it));
        var items = new ArrayList<TreeItem<Entry>>();
        for (var branch : branches) {
            var item =
                    Objects.requireNonNullElseGet(
                            earlierItems.remove(branch.entry().name()), TreeItem<Entry>::new);
            if (item.isLeaf()) {
                item.setExpanded(model.allRowsProperty().get().size() <= MAX_EXPANDED_CLAIMS);
            }
            item.setValue(branch.entry());
            if (branch.entry() instanceof ClaimEntry claim) {
                itemsByClaim.put(claim.name(), item);
            }
            showBranches(item, branch.children());
            items.add(item);
        }
        if (!items.equals(parent.getChildren())) {
            getSelectionModel().clearSelection();
            parent.getChildren().clear();
            parent.getChildren().addAll(items);
        }
    }

    private static void reveal(TreeItem<Entry> item) {
        for (var parent = item.getParent(); parent != null; parent = parent.getParent()) {
            parent.setExpanded(true);
        }
    }

    /// Returns the claim of the highlighted row, whose details also describe its premises.
    private Optional<String> highlightedClaim() {
        return Optional.ofNullable(getSelectionModel().getSelectedItem())
                .map(TreeItem::getValue)
                .flatMap(entry ->
                        switch (entry) {
                            case ClaimEntry it -> Optional.of(it.name());
                            case PremiseEntry it -> Optional.of(it.claimName());
                            case SharedLemmas _ -> Optional.empty();
                        });
    }

    private void followSelectedClaim() {
        var name = model.selectedClaimProperty().get();
        var item = name.map(itemsByClaim::get).orElse(null);
        if (item != null && !name.equals(highlightedClaim())) {
            isUpdatingSelection = true;
            reveal(item);
            getSelectionModel().select(item);
            scrollTo(Math.max(0, getRow(item) - ROWS_ABOVE_SELECTION));
            isUpdatingSelection = false;
        }
    }

    private static TreeTableColumn<Entry, Entry> createColumn(
            String title, double minWidth, double maxWidth, Function<Entry, String> cellText) {
        var column = new TreeTableColumn<Entry, Entry>(title);
        column.setCellValueFactory(row -> row.getValue().valueProperty());
        column.setMinWidth(minWidth);
        column.setMaxWidth(maxWidth);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellFactory(_ -> new TextCell(cellText));
        return column;
    }

    private static TreeTableColumn<Entry, Entry> numberColumn(
            String title, String tooltipText, Function<ClaimRow, String> cellText) {
        var column = createColumn(title, 76, 110, _ -> "");

        column.setCellFactory(_ -> {
            var cell =
                    new TextCell(it ->
                            it instanceof ClaimEntry claim ? cellText.apply(claim.row()) : "");
            Buttons.setHelpText(cell, tooltipText);
            return cell;
        });
        return column;
    }

    private final class SelectionCell extends TreeTableCell<Entry, Entry> {
        private final CheckBox checkBox = new CheckBox();
        private final InvalidationListener selectionListener =
                _ -> updateItem(getItem(), isEmpty());

        SelectionCell() {
            proof.options()
                    .selections()
                    .addListener(new WeakInvalidationListener(selectionListener));
        }

        @Override
        protected void updateItem(@Nullable Entry entry, boolean empty) {
            super.updateItem(entry, empty);
            if (!(entry instanceof ClaimEntry(var row, _))
                    || !ProofOptions.isProvable(row.kind())) {
                setGraphic(null);
                return;
            }
            checkBox.setId("prove-" + row.name());
            checkBox.setAccessibleText("Prove " + row.name());
            checkBox.setSelected(isSelectedForProof(row));
            checkBox.setOnAction(_ -> select(row, checkBox.isSelected()));
            setGraphic(checkBox);
        }
    }

    private static final class TextCell extends TreeTableCell<Entry, Entry> {
        private final Function<Entry, String> cellText;

        TextCell(Function<Entry, String> cellText) {
            this.cellText = cellText;
        }

        @Override
        protected void updateItem(@Nullable Entry entry, boolean empty) {
            super.updateItem(entry, empty);
            setText(entry == null || empty ? null : cellText.apply(entry));
        }
    }
}
