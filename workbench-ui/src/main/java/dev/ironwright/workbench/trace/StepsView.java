package dev.ironwright.workbench.trace;

import com.google.common.collect.Iterables;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.StepRow;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;

/// Lists the steps that match a search, with their hosts, messages and watched values.
final class StepsView extends ListView<StepRow> {

    StepsView(TraceViewModel viewModel) {
        getStyleClass().add("steps");
        setAccessibleText("Steps");
        setCellFactory(_ -> new StepCell(viewModel));
        viewModel
                .watchList()
                .watchesProperty()
                .subscribe(_ -> {
                    refresh();
                    syncSelection(viewModel);
                });
        viewModel.matchingStepsProperty().subscribe(rows -> getItems().setAll(rows));
        viewModel.selectedStateIndexProperty().subscribe(_ -> syncSelection(viewModel));
        viewModel.matchingStepsProperty().subscribe(_ -> syncSelection(viewModel));
        heightProperty().subscribe(_ -> syncSelection(viewModel));
        widthProperty().subscribe(_ -> syncSelection(viewModel));
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                viewModel.toggleSelectedRun();
                event.consume();
            }
        });
        getSelectionModel()
                .selectedItemProperty()
                .subscribe(row ->
                        Optional.ofNullable(row)
                                .map(StepRow::stateIndex)
                                .filter(it -> it != viewModel.selectedStateIndexProperty().get())
                                .ifPresent(viewModel::selectState));
    }

    private void syncSelection(TraceViewModel viewModel) {
        int stateIndex = viewModel.selectedStateIndexProperty().get();
        int rowIndex = Iterables.indexOf(getItems(), row -> row.stateIndex() == stateIndex);
        if (rowIndex < 0) {
            getSelectionModel().clearSelection(); // The search filter hides this step.
        } else {
            getSelectionModel().select(rowIndex);
            // Scroll twice, because a cell gets its real height only once it is visible.
            Panes.runAfterLayout(
                    this,
                    () -> {
                        scrollToRow(rowIndex);
                        Panes.runAfterLayout(this, () -> scrollToRow(rowIndex));
                    });
        }
    }

    /// Scrolls as little as possible to show the row with this index.
    private void scrollToRow(int index) {
        if (index < getItems().size()
                && lookup(".virtual-flow") instanceof VirtualFlow<?> virtualFlow
                && !isFullyVisible(virtualFlow, index)) {
            virtualFlow.scrollTo(index);
        }
    }

    /// Returns true if the row at `index` is on screen and is neither the first nor the last
    /// visible row, which may be cut off.
    private static boolean isFullyVisible(VirtualFlow<?> virtualFlow, int index) {
        var firstVisibleCell = virtualFlow.getFirstVisibleCell();
        var lastVisibleCell = virtualFlow.getLastVisibleCell();
        return firstVisibleCell != null
                && lastVisibleCell != null
                && firstVisibleCell.getIndex() < index
                && index < lastVisibleCell.getIndex();
    }

    private static final class StepCell extends ListCell<StepRow> {

        private final TraceViewModel viewModel;
        private final Tooltip tooltip = Buttons.createTooltip("");

        private StepCell(TraceViewModel viewModel) {
            this.viewModel = viewModel;
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable StepRow row, boolean isEmpty) {
            super.updateItem(row, isEmpty);
            setText(null);
            setGraphic(isEmpty || row == null ? null : createGraphic(row));
            tooltip.setText(row == null ? "" : row.title() + "\n" + row.messageDetail());
            setTooltip(isEmpty || row == null || row.messageDetail().isEmpty() ? null : tooltip);
            getStyleClass().removeAll("step-failing", "step-reached", "step-again");
            Optional.ofNullable(isEmpty ? null : row)
                    .flatMap(StepCell::styleClassOf)
                    .ifPresent(getStyleClass()::add);
        }

        private static Optional<String> styleClassOf(StepRow row) {
            return row.inCycle()
                    ? Optional.of("step-again")
                    : row.outcome().flatMap(StepCell::endingStyleClass);
        }

        private static Optional<String> endingStyleClass(TraceOutcome ending) {
            return switch (ending) {
                case REACHED -> Optional.of("step-reached");
                case CLOSEST_TO_GOAL, FITTING_PREFIX, INCONCLUSIVE, SUSPECTED_STALL ->
                        Optional.empty();
                case VIOLATED,
                        NOT_INDUCTIVE,
                        LIVENESS_VIOLATED,
                        DEADLOCKED,
                        MODEL_ERROR,
                        DIVERGED ->
                        Optional.of("step-failing");
            };
        }

        private Node createGraphic(StepRow row) {
            var repetition = viewModel.collapsedRunAt(row.stateIndex());
            return repetition.isPresent() ? createFoldedRow(repetition.get()) : createRow(row);
        }

        private Node createFoldedRow(RepeatedSteps repetition) {
            var steps = viewModel.stepRowsProperty().get();
            return createRow(
                    new StepRow(
                            repetition.lastStepIndex(),
                            repetition.title(),
                            repetition.joinedHostNames(steps),
                            steps.get(repetition.firstStepIndex()).roleIndex(),
                            "states %s to %s"
                                    .formatted(
                                            TraceTree.displayNumber(repetition.firstStepIndex()),
                                            TraceTree.displayNumber(repetition.lastStepIndex())),
                            Optional.empty(),
                            steps.get(repetition.lastStepIndex()).inCycle()),
                    createFoldButton(
                            repetition, Feather.CHEVRON_DOWN, "Expand these steps (Enter)"));
        }

        private Button createFoldButton(
                RepeatedSteps repetition, Feather icon, String tooltipText) {
            var button =
                    Buttons.iconButton(
                            icon, tooltipText, () -> viewModel.toggleCollapsed(repetition));
            button.getStyleClass().add("step-fold");
            button.setFocusTraversable(false);
            return button;
        }

        private Node createRow(StepRow row) {
            return viewModel
                    .expandedRunAt(row.stateIndex())
                    .filter(it -> it.firstStepIndex() == row.stateIndex())
                    .map(it ->
                            createRow(
                                    row,
                                    createFoldButton(
                                            it,
                                            Feather.CHEVRON_UP,
                                            "Collapse these %s steps (Enter)"
                                                    .formatted(
                                                            it.lastStepIndex()
                                                                    - it.firstStepIndex()
                                                                    + 1))))
                    .orElseGet(() -> createRow(row, new Node[0]));
        }

        private Node createRow(StepRow row, Node... extraNodes) {
            var indexLabel = new Label(String.valueOf(TraceTree.displayNumber(row.stateIndex())));
            indexLabel.getStyleClass().add("step-index");
            indexLabel.setMinWidth(24);
            indexLabel.setAlignment(Pos.TOP_RIGHT);
            var titleLabel = new Label(row.title());
            titleLabel.getStyleClass().add("step-title");
            var titleRow = new HBox(6, titleLabel);
            titleRow.setAlignment(Pos.CENTER_LEFT);
            if (!row.hostName().isEmpty()) {
                titleRow.getChildren().add(hostLabel(row));
            }
            row.outcome().ifPresent(ending -> titleRow.getChildren().add(endingIcon(ending)));
            var labelColumn = new VBox(1, titleRow);
            labelColumn.setMinWidth(0);
            HBox.setHgrow(labelColumn, Priority.ALWAYS);
            row.messageDetail()
                    .lines()
                    .forEach(rowLine -> labelColumn.getChildren().add(detailLabel(rowLine)));
            for (var watchedValue : viewModel.watchList().valuesAt(row.stateIndex())) {
                var label = detailLabel(watchedValue);
                label.getStyleClass().add("step-pinned");
                labelColumn.getChildren().add(label);
            }
            var rowLine = new HBox(8, indexLabel, labelColumn);
            rowLine.getChildren().addAll(extraNodes);
            return rowLine;
        }

        private static Label hostLabel(StepRow row) {
            var hostLabel = new Label(row.hostName());
            hostLabel
                    .getStyleClass()
                    .addAll("step-host", "lane-" + Math.floorMod(row.roleIndex(), 6));
            hostLabel.setMinWidth(USE_PREF_SIZE);
            return hostLabel;
        }

        private static Label detailLabel(String text) {
            var label = new Label(text);
            label.getStyleClass().add("step-detail");
            return label;
        }

        private static Node endingIcon(TraceOutcome ending) {
            var icon =
                    switch (ending) {
                        case LIVENESS_VIOLATED -> Icons.of(Feather.REPEAT, "icon-bad");
                        case VIOLATED, NOT_INDUCTIVE, MODEL_ERROR, DIVERGED ->
                                Icons.of(Feather.X_CIRCLE, "icon-bad");
                        case DEADLOCKED -> Icons.of(Feather.SLASH, "icon-bad");
                        case REACHED -> Icons.of(Feather.FLAG, "icon-good");
                        case CLOSEST_TO_GOAL, FITTING_PREFIX, INCONCLUSIVE, SUSPECTED_STALL ->
                                Icons.of(Feather.FLAG, "icon-caution");
                    };
            var iconBox = new HBox(icon);
            iconBox.setAlignment(Pos.CENTER);
            iconBox.setMinWidth(Region.USE_PREF_SIZE);
            return iconBox;
        }
    }
}
