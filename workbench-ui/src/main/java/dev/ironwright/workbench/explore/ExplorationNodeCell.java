package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.report.CallFormatter;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;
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

    private static final PseudoClass ON_PATH_PSEUDO_CLASS = PseudoClass.getPseudoClass("on-path");
    private static final PseudoClass CURRENT_PSEUDO_CLASS = PseudoClass.getPseudoClass("here");

    private final ExploreViewModel viewModel;
    private final Set<ExplorationNode> nodesOnPath;

    ExplorationNodeCell(ExploreViewModel viewModel, Set<ExplorationNode> nodesOnPath) {
        this.viewModel = viewModel;
        this.nodesOnPath = nodesOnPath;
        setPrefWidth(0);
        addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (event.isShortcutDown() && getItem() != null) {
                        viewModel.inspection().compareWith(Optional.of(getItem()));
                        event.consume();
                    }
                });
    }

    @Override
    protected void updateItem(@Nullable ExplorationNode node, boolean isEmpty) {
        super.updateItem(node, isEmpty);
        setText(null);
        var shownNode = isEmpty ? null : node;
        setGraphic(shownNode == null ? null : withDroppedBranches(createRow(shownNode), shownNode));
        setTooltip(shownNode == null ? null : Buttons.createTooltip(tooltipText(shownNode)));
        pseudoClassStateChanged(
                ON_PATH_PSEUDO_CLASS, shownNode != null && nodesOnPath.contains(shownNode));
        pseudoClassStateChanged(
                CURRENT_PSEUDO_CLASS,
                viewModel
                        .explorationTree()
                        .filter(tree -> tree.currentNode() == shownNode)
                        .isPresent());
    }

    /// Returns the node's row, with a message below it for each branch that was dropped
    /// because it could not be replayed after the model changed.
    private static Node withDroppedBranches(HBox row, ExplorationNode node) {
        if (node.droppedBranchMessages().isEmpty()) {
            return row;
        }
        var rows = new VBox(row);
        node.droppedBranchMessages()
                .forEach(text -> rows.getChildren().add(styledLabel("✕ " + text, "visit-lost")));
        return rows;
    }

    private HBox createRow(ExplorationNode node) {
        var depthLabel =
                styledLabel(String.valueOf(TraceTree.displayNumber(node.depth())), "step-index");
        depthLabel.setMinWidth(Math.max(18, 8 * depthLabel.getText().length()));
        depthLabel.setAlignment(Pos.CENTER_RIGHT);
        var titleLabel = styledLabel(titleText(node), "visit-title");
        titleLabel.setMinWidth(0);
        var row = new HBox(6, depthLabel, titleLabel);
        row.setAlignment(Pos.CENTER_LEFT);
        var hostName = hostName(node);
        if (!hostName.isEmpty()) {
            var hostLabel = styledLabel(hostName, "step-host");
            hostLabel.getStyleClass().add("lane-" + Math.floorMod(roleIndex(node), 6));
            hostLabel.setMinWidth(USE_PREF_SIZE);
            row.getChildren().add(hostLabel);
        }
        node.claimResults().ifPresent(claimResults -> addResultIcons(row, claimResults));
        if (!node.interventions().equals(node.inheritedInterventions())) {
            row.getChildren().add(Icons.of(Feather.POWER));
        }
        if (viewModel.inspection().comparedNodeProperty().get().equals(Optional.of(node))) {
            row.getChildren().add(Icons.of(Feather.COLUMNS, "note-sign"));
        }
        if (!node.notes().isEmpty()) {
            row.getChildren().add(Icons.of(Feather.MESSAGE_SQUARE, "note-sign"));
        }
        return row;
    }

    private static void addResultIcons(HBox row, ClaimResults claimResults) {
        if (!claimResults.violations().isEmpty()) {
            row.getChildren().add(Icons.of(Feather.X_CIRCLE, "icon-bad"));
        }
        if (!claimResults.reachedGoals().isEmpty()) {
            row.getChildren().add(Icons.of(Feather.FLAG, "icon-good"));
        }
    }

    private String titleText(ExplorationNode node) {
        return node.incomingTransition()
                .map(it -> titleText(it.step()))
                .orElseGet(() -> "Start" + initialStateSuffix(node));
    }

    private String titleText(Step step) {
        return switch (step) {
            case Step.Taken takenStep ->
                    callFormatter().map(it -> it.formatCall(takenStep.action())).orElse("");
            case Step.Shared(var action) ->
                    callFormatter().map(it -> it.formatCall(action)).orElse("");
            case Step.Drop(var packet, var _) ->
                    "Lost: " + ValueText.formatAsCall(packet.message());
            case Step.Duplicate(var packet, var _) ->
                    "Duplicated: " + ValueText.formatAsCall(packet.message());
            case Step.Environmental environmentStep -> environmentStep.words();
        };
    }

    private Optional<CallFormatter> callFormatter() {
        return viewModel
                .configuredModel()
                .map(configuredModel -> CallFormatter.of(configuredModel.instance()));
    }

    private String initialStateSuffix(ExplorationNode root) {
        int initialStateCount = viewModel.initialStatesProperty().get().size();
        int initialStateNumber = viewModel.initialStatesProperty().get().indexOf(root.state()) + 1;
        return initialStateCount > 1
                ? " (%d of %d)".formatted(initialStateNumber, initialStateCount)
                : "";
    }

    private static String hostName(ExplorationNode node) {
        return node.incomingTransition()
                .filter(it -> it.step() instanceof Step.Taken)
                .map(it -> ((Step.Taken) it.step()).host().toString())
                .orElse("");
    }

    private static int roleIndex(ExplorationNode node) {
        return node.incomingTransition()
                .filter(it -> it.step() instanceof Step.Taken)
                .map(it ->
                        node.state().hosts().stream()
                                .map(hostState -> hostState.id().role())
                                .distinct()
                                .toList()
                                .indexOf(((Step.Taken) it.step()).host().role()))
                .orElse(0);
    }

    private String tooltipText(ExplorationNode node) {
        var lines = new ArrayList<String>();
        lines.add((titleText(node) + "  " + hostName(node)).strip());
        node.claimResults()
                .ifPresent(claimResults -> {
                    claimResults
                            .violations()
                            .forEach(it -> lines.add("✕ " + it.property() + " is violated"));
                    claimResults.reachedGoals().forEach(goal -> lines.add("⚑ reaches " + goal));
                });
        node.notes().forEach(lines::add);
        lines.addAll(node.droppedBranchMessages());
        return String.join("\n", lines);
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
