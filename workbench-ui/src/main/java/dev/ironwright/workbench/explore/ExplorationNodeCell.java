package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.services.Exploration.ClaimResults;
import dev.ironwright.workbench.theme.Icons;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TreeCell;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;

/// Renders a visited state in the exploration tree, with icons for violations, goals and notes.
final class ExplorationNodeCell extends TreeCell<ExplorationNode> {

    private static final PseudoClass ON_PATH = PseudoClass.getPseudoClass("on-path");
    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("here");

    private final ExploreViewModel model;
    private final Set<ExplorationNode> path;

    ExplorationNodeCell(ExploreViewModel model, Set<ExplorationNode> path) {
        this.model = model;
        this.path = path;
        setPrefWidth(0);
        addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (event.isShortcutDown() && getItem() != null) {
                        model.inspection().compareWith(Optional.of(getItem()));
                        event.consume();
                    }
                });
    }

    @Override
    protected void updateItem(@Nullable ExplorationNode node, boolean empty) {
        super.updateItem(node, empty);
        setText(null);
        var item = empty ? null : node;
        setGraphic(item == null ? null : withDroppedBranches(line(item), item));
        setTooltip(item == null ? null : Buttons.tooltip(tooltipText(item)));
        pseudoClassStateChanged(ON_PATH, item != null && path.contains(item));
        pseudoClassStateChanged(
                CURRENT, model.tree().filter(tree -> tree.current() == item).isPresent());
    }

    /// Returns the node's row, with a message below it for each branch that was dropped
    /// because it could not be replayed after the model changed.
    private static Node withDroppedBranches(HBox line, ExplorationNode node) {
        if (node.droppedBranches().isEmpty()) {
            return line;
        }
        var rows = new VBox(line);
        node.droppedBranches()
                .forEach(text -> rows.getChildren().add(label("✕ " + text, "visit-lost")));
        return rows;
    }

    private HBox line(ExplorationNode node) {
        var depth = label(String.valueOf(TraceTree.number(node.depth())), "step-index");
        depth.setMinWidth(Math.max(18, 8 * depth.getText().length()));
        depth.setAlignment(Pos.CENTER_RIGHT);
        var title = label(title(node), "visit-title");
        title.setMinWidth(0);
        var line = new HBox(6, depth, title);
        line.setAlignment(Pos.CENTER_LEFT);
        var host = host(node);
        if (!host.isEmpty()) {
            var name = label(host, "step-host");
            name.getStyleClass().add("lane-" + Math.floorMod(role(node), 6));
            name.setMinWidth(USE_PREF_SIZE);
            line.getChildren().add(name);
        }
        node.claimResults().ifPresent(results -> addResultIcons(line, results));
        if (!node.interventions().equals(node.inheritedInterventions())) {
            line.getChildren().add(Icons.of(Feather.POWER));
        }
        if (model.inspection().comparedProperty().get().equals(Optional.of(node))) {
            line.getChildren().add(Icons.of(Feather.COLUMNS, "note-sign"));
        }
        if (!node.notes().isEmpty()) {
            line.getChildren().add(Icons.of(Feather.MESSAGE_SQUARE, "note-sign"));
        }
        return line;
    }

    private static void addResultIcons(HBox line, ClaimResults results) {
        if (!results.violations().isEmpty()) {
            line.getChildren().add(Icons.of(Feather.X_CIRCLE, "icon-bad"));
        }
        if (!results.goals().isEmpty()) {
            line.getChildren().add(Icons.of(Feather.FLAG, "icon-good"));
        }
    }

    private String title(ExplorationNode node) {
        return node.transition()
                .map(it -> title(it.step()))
                .orElseGet(() -> "Start" + initialStateSuffix(node));
    }

    private String title(Step step) {
        return switch (step) {
            case Step.Taken taken -> calls().map(it -> it.text(taken.action())).orElse("");
            case Step.Shared(var action) -> calls().map(it -> it.text(action)).orElse("");
            case Step.Drop(var packet, var _) -> "Lost: " + ValueText.call(packet.message());
            case Step.Duplicate(var packet, var _) ->
                    "Duplicated: " + ValueText.call(packet.message());
            case Step.Environmental environmental -> environmental.words();
        };
    }

    private Optional<Calls> calls() {
        return model.subject().map(subject -> Calls.of(subject.instance()));
    }

    private String initialStateSuffix(ExplorationNode root) {
        int count = model.initialStatesProperty().get().size();
        int number = model.initialStatesProperty().get().indexOf(root.state()) + 1;
        return count > 1 ? " (%d of %d)".formatted(number, count) : "";
    }

    private static String host(ExplorationNode node) {
        return node.transition()
                .filter(it -> it.step() instanceof Step.Taken)
                .map(it -> ((Step.Taken) it.step()).host().toString())
                .orElse("");
    }

    private static int role(ExplorationNode node) {
        return node.transition()
                .filter(it -> it.step() instanceof Step.Taken)
                .map(it ->
                        node.state().hosts().stream()
                                .map(host -> host.id().role())
                                .distinct()
                                .toList()
                                .indexOf(((Step.Taken) it.step()).host().role()))
                .orElse(0);
    }

    private String tooltipText(ExplorationNode node) {
        var lines = new ArrayList<String>();
        lines.add((title(node) + "  " + host(node)).strip());
        node.claimResults()
                .ifPresent(results -> {
                    results.violations()
                            .forEach(it -> lines.add("✕ " + it.property() + " is violated"));
                    results.goals().forEach(goal -> lines.add("⚑ reaches " + goal));
                });
        node.notes().forEach(lines::add);
        lines.addAll(node.droppedBranches());
        return String.join("\n", lines);
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
