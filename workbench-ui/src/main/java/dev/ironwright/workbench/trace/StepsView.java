package dev.ironwright.workbench.trace;

import com.google.common.collect.Iterables;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.model.DisplayedTrace.Ending;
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

/// Lists a trace's steps with their arguments, hosts and messages.
final class StepsView extends ListView<StepRow> {

    StepsView(TraceViewModel model) {
        getStyleClass().add("steps");
        setAccessibleText("Steps");
        setCellFactory(_ -> new Cell(model));
        model.watches()
                .watchesProperty()
                .subscribe(_ -> {
                    refresh();
                    syncSelection(model);
                });
        model.matchingStepsProperty().subscribe(rows -> getItems().setAll(rows));
        model.selectedProperty().subscribe(_ -> syncSelection(model));
        model.matchingStepsProperty().subscribe(_ -> syncSelection(model));
        heightProperty().subscribe(_ -> syncSelection(model));
        widthProperty().subscribe(_ -> syncSelection(model));
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                int step = model.selectedProperty().get();
                model.foldedAt(step).or(() -> model.unfoldedAt(step)).ifPresent(model::toggle);
                event.consume();
            }
        });
        getSelectionModel()
                .selectedItemProperty()
                .subscribe(
                        row -> Optional.ofNullable(row).ifPresent(it -> model.select(it.index())));
    }

    private void syncSelection(TraceViewModel model) {
        int state = model.selectedProperty().get();
        int index = Iterables.indexOf(getItems(), row -> row.index() == state);
        if (index < 0) {
            getSelectionModel().clearSelection(); // The search filter hides this step.
        } else {
            getSelectionModel().select(index);
            // Scroll twice, because a cell gets its real height only once it is visible.
            Panes.afterLayout(
                    this,
                    () -> {
                        scrollToRow(index);
                        Panes.afterLayout(this, () -> scrollToRow(index));
                    });
        }
    }

    /// Scrolls as little as possible to show the row with this index.
    private void scrollToRow(int index) {
        if (index < getItems().size()
                && lookup(".virtual-flow") instanceof VirtualFlow<?> flow
                && !isFullyVisible(flow, index)) {
            flow.scrollTo(index);
        }
    }

    /// Returns true if the row at `index` is on screen and is neither the first nor the last
    /// visible row, which may be cut off.
    private static boolean isFullyVisible(VirtualFlow<?> flow, int index) {
        var first = flow.getFirstVisibleCell();
        var last = flow.getLastVisibleCell();
        return first != null && last != null && first.getIndex() < index && index < last.getIndex();
    }

    private static final class Cell extends ListCell<StepRow> {

        private final TraceViewModel model;
        private final Tooltip tip = Buttons.tooltip("");

        private Cell(TraceViewModel model) {
            this.model = model;
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable StepRow row, boolean empty) {
            super.updateItem(row, empty);
            setText(null);
            setGraphic(empty || row == null ? null : graphic(row));
            tip.setText(row == null ? "" : row.title() + "\n" + row.detail());
            setTooltip(empty || row == null || row.detail().isEmpty() ? null : tip);
            getStyleClass().removeAll("step-failing", "step-reached", "step-again");
            Optional.ofNullable(empty ? null : row)
                    .flatMap(Cell::styleClassOf)
                    .ifPresent(getStyleClass()::add);
        }

        private static Optional<String> styleClassOf(StepRow row) {
            return row.inCycle() ? Optional.of("step-again") : row.ending().flatMap(Cell::style);
        }

        private static Optional<String> style(Ending ending) {
            return switch (ending) {
                case REACHED -> Optional.of("step-reached");
                case CLOSEST_TO_GOAL -> Optional.empty();
                case VIOLATED, NOT_INDUCTIVE, LIVENESS_VIOLATED, DEADLOCKED, MODEL_ERROR ->
                        Optional.of("step-failing");
            };
        }

        private Node graphic(StepRow row) {
            var repetition = model.foldedAt(row.index());
            return repetition.isPresent() ? foldedRow(repetition.get()) : line(row);
        }

        private Node foldedRow(RepeatedSteps repetition) {
            var steps = model.stepsProperty().get();
            return line(
                    new StepRow(
                            repetition.last(),
                            repetition.title(),
                            repetition.hosts(steps),
                            steps.get(repetition.first()).role(),
                            "steps %d to %d"
                                    .formatted(
                                            TraceTree.number(repetition.first()),
                                            TraceTree.number(repetition.last())),
                            Optional.empty(),
                            false),
                    foldButton(repetition, Feather.CHEVRON_DOWN, "Expand these steps (Enter)"));
        }

        private Button foldButton(RepeatedSteps repetition, Feather icon, String tip) {
            var button = Buttons.icon(icon, tip, () -> model.toggle(repetition));
            button.getStyleClass().add("step-fold");
            button.setFocusTraversable(false);
            return button;
        }

        private Node line(StepRow row) {
            return model.unfoldedAt(row.index())
                    .filter(it -> it.first() == row.index())
                    .map(it ->
                            line(
                                    row,
                                    foldButton(
                                            it,
                                            Feather.CHEVRON_UP,
                                            "Collapse these %d steps (Enter)"
                                                    .formatted(it.last() - it.first() + 1))))
                    .orElseGet(() -> line(row, new Node[0]));
        }

        private Node line(StepRow row, Node... extraNodes) {
            var index = new Label(String.valueOf(TraceTree.number(row.index())));
            index.getStyleClass().add("step-index");
            index.setMinWidth(24);
            index.setAlignment(Pos.TOP_RIGHT);
            var title = new Label(row.title());
            title.getStyleClass().add("step-title");
            var first = new HBox(6, title);
            first.setAlignment(Pos.CENTER_LEFT);
            if (!row.host().isEmpty()) {
                first.getChildren().add(host(row));
            }
            row.ending().ifPresent(end -> first.getChildren().add(icon(end)));
            var texts = new VBox(1, first);
            texts.setMinWidth(0);
            HBox.setHgrow(texts, Priority.ALWAYS);
            row.detail().lines().forEach(line -> texts.getChildren().add(detail(line)));
            for (var watchedValue : model.watches().valuesAt(row.index())) {
                var label = detail(watchedValue);
                label.getStyleClass().add("step-pinned");
                texts.getChildren().add(label);
            }
            var line = new HBox(8, index, texts);
            line.getChildren().addAll(extraNodes);
            return line;
        }

        private static Label host(StepRow row) {
            var host = new Label(row.host());
            host.getStyleClass().addAll("step-host", "lane-" + Math.floorMod(row.role(), 6));
            host.setMinWidth(USE_PREF_SIZE);
            return host;
        }

        private static Label detail(String text) {
            var label = new Label(text);
            label.getStyleClass().add("step-detail");
            return label;
        }

        private static Node icon(Ending ending) {
            var icon =
                    switch (ending) {
                        case LIVENESS_VIOLATED -> Icons.of(Feather.REPEAT, "icon-bad");
                        case VIOLATED, NOT_INDUCTIVE, MODEL_ERROR ->
                                Icons.of(Feather.X_CIRCLE, "icon-bad");
                        case DEADLOCKED -> Icons.of(Feather.SLASH, "icon-bad");
                        case REACHED -> Icons.of(Feather.FLAG, "icon-good");
                        case CLOSEST_TO_GOAL -> Icons.of(Feather.FLAG, "icon-caution");
                    };
            var iconBox = new HBox(icon);
            iconBox.setAlignment(Pos.CENTER);
            iconBox.setMinWidth(Region.USE_PREF_SIZE);
            return iconBox;
        }
    }
}
