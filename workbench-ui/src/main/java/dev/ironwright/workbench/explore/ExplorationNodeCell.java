package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.explore.tree.SavedAnswer;
import dev.ironwright.workbench.theme.Icons;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.TreeCell;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Renders a row of the exploration tree. A state has icons for violations, goals and notes.
final class ExplorationNodeCell extends TreeCell<VisitedRow> {

    private static final PseudoClass ON_PATH_PSEUDO_CLASS = PseudoClass.getPseudoClass("on-path");
    private static final PseudoClass CURRENT_PSEUDO_CLASS = PseudoClass.getPseudoClass("here");

    private final ExploreViewModel viewModel;
    private final Set<ExplorationNode> nodesOnPath;
    private List<?> shownAppearance = List.of();
    private @Nullable Node shownGraphic;
    private @Nullable String shownHelp;

    ExplorationNodeCell(ExploreViewModel viewModel, Set<ExplorationNode> nodesOnPath) {
        this.viewModel = viewModel;
        this.nodesOnPath = nodesOnPath;
        setPrefWidth(0);
        Buttons.showHelpOnHover(this);
        addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (event.isShortcutDown() && getItem() != null) {
                        viewModel.inspection().compareWith(Optional.of(getItem().node()));
                        event.consume();
                    }
                });
    }

    /// Returns true if the row of a state has a verdict, answers or messages below its title.
    static boolean hasSeveralLines(ExplorationTree tree, ExplorationNode node) {
        return tree.checkedTraceEndingIn(node).isPresent()
                || !node.droppedBranchMessages().isEmpty()
                || !SavedAnswer.allOf(node).isEmpty();
    }

    @Override
    protected boolean isItemChanged(VisitedRow oldRow, VisitedRow newRow) {
        return !Objects.equals(getTreeItem(), getTreeView().getTreeItem(getIndex()));
    }

    @Override
    protected void updateItem(@Nullable VisitedRow row, boolean isEmpty) {
        super.updateItem(row, isEmpty);
        redraw();
    }

    /// Shows the row's current annotations. Its nodes are replaced only if they would differ,
    /// because styling new ones for every row takes longer than the step itself.
    void redraw() {
        var row = isEmpty() ? null : getItem();
        var shownNode = row == null ? null : row.node();
        if (row == null) {
            setGraphic(null);
            setAccessibleHelp(null);
        } else {
            var appearance = appearanceOf(row);
            if (!appearance.equals(shownAppearance)) {
                shownAppearance = appearance;
                showRow(row);
                shownGraphic = getGraphic();
                shownHelp = getAccessibleHelp();
            }
            setGraphic(shownGraphic);
            setAccessibleHelp(shownHelp);
        }

        pseudoClassStateChanged(
                ON_PATH_PSEUDO_CLASS, shownNode != null && nodesOnPath.contains(shownNode));
        pseudoClassStateChanged(
                CURRENT_PSEUDO_CLASS,
                viewModel
                        .explorationTree()
                        .filter(tree -> tree.currentNode() == shownNode)
                        .isPresent());
    }

    /// Returns everything that determines how a row looks.
    private List<?> appearanceOf(VisitedRow row) {
        var nodes =
                row instanceof VisitedRow.CommandRow command
                        ? command.stepNodes()
                        : List.of(row.node());
        return List.of(
                row,
                annotationsOf(row.node()),
                nodes.stream().anyMatch(ExplorationNode::violatesClaim),
                nodes.stream().anyMatch(node -> !node.firstReachedGoals().isEmpty()),
                viewModel.inspection().comparedNodeProperty().get(),
                viewModel
                        .explorationTree()
                        .flatMap(it -> it.checkedTraceEndingIn(row.node()))
                        .map(it -> it.title()));
    }

    private void showRow(VisitedRow row) {
        switch (row) {
            case VisitedRow.StateRow(var node) -> {
                setGraphic(
                        withVerdict(
                                withAnswers(withDroppedBranches(createRow(node), node), node),
                                node));
                setAccessibleHelp(tooltipText(node));
            }
            case VisitedRow.CommandRow(var title, var stepNodes) -> {
                var stepCountLabel = styledLabel(stepNodes.size() + " steps", "step-index");
                stepCountLabel.setMinWidth(USE_PREF_SIZE);
                var commandRow = showNumberedText(stepNodes.getFirst(), title, "visit-title");
                commandRow.getChildren().add(stepCountLabel);
                addResultIcons(commandRow, stepNodes);
            }
            case VisitedRow.FaultRow(var node, var event) ->
                    showNumberedText(
                            node,
                            event.description(),
                            event.isRecovery() ? "visit-recovery" : "visit-fault");
            case VisitedRow.RoleChangeRow(var node, var description) ->
                    showNumberedText(node, description, "visit-role");
        }
    }

    private static Node withAnswers(Node row, ExplorationNode node) {
        var answers = SavedAnswer.allOf(node);
        if (answers.isEmpty()) {
            return row;
        }
        var rows = new VBox(row);
        for (var it : answers) {
            rows.getChildren()
                    .addAll(
                            styledLabel(it.question() + "?", "visit-verdict"),
                            styledLabel(it.answer(), "visit-verdict"));
        }
        return rows;
    }

    /// Adds the title of the checker's trace that ends in a state.
    private Node withVerdict(Node row, ExplorationNode node) {
        return viewModel
                .explorationTree()
                .flatMap(tree -> tree.checkedTraceEndingIn(node))
                .<Node>map(
                        it -> new VBox(row, styledLabel("Trace: " + it.title(), "visit-verdict")))
                .orElse(row);
    }

    private HBox showNumberedText(ExplorationNode node, String text, String styleClass) {
        var row = numberedRow(node, text, styleClass);
        setGraphic(row);
        setAccessibleHelp(text);
        return row;
    }

    /// Returns `row` with a message below it for each of the node's discarded branches. A
    /// branch of the exploration tree is discarded if its steps can no longer be replayed
    /// after the model was edited.
    private static Node withDroppedBranches(HBox row, ExplorationNode node) {
        if (node.droppedBranchMessages().isEmpty()) {
            return row;
        }
        var rows = new VBox(row);
        node.droppedBranchMessages()
                .forEach(text -> rows.getChildren().add(styledLabel("✕ " + text, "visit-lost")));
        return rows;
    }

    private static HBox numberedRow(ExplorationNode node, String text, String styleClass) {
        var depthLabel =
                styledLabel(String.valueOf(TraceTree.displayNumber(node.depth())), "step-index");
        depthLabel.setMinWidth(Math.max(18, 8 * depthLabel.getText().length()));
        depthLabel.setAlignment(Pos.CENTER_RIGHT);
        var titleLabel = styledLabel(text, styleClass);
        titleLabel.setMinWidth(0);
        if (styleClass.equals("visit-role")) {
            titleLabel.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS); // Keeps the new role.
        }
        var row = new HBox(6, depthLabel, titleLabel);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private HBox createRow(ExplorationNode node) {
        var row = numberedRow(node, titleText(node), "visit-title");
        var hostName = hostName(node);
        if (!hostName.isEmpty()) {
            var hostLabel = styledLabel(hostName, "step-host");
            hostLabel.getStyleClass().add("lane-" + Math.floorMod(roleIndex(node), 6));
            hostLabel.setMinWidth(USE_PREF_SIZE);
            row.getChildren().add(hostLabel);
        }
        addResultIcons(row, List.of(node));
        if (viewModel.inspection().comparedNodeProperty().get().equals(Optional.of(node))) {
            row.getChildren().add(Icons.of(Feather.COLUMNS, "note-sign"));
        }
        if (!node.notes().isEmpty()) {
            row.getChildren().add(Icons.of(Feather.MESSAGE_SQUARE, "note-sign"));
        }
        return row;
    }

    private static void addResultIcons(HBox row, List<ExplorationNode> nodes) {
        if (nodes.stream().anyMatch(ExplorationNode::violatesClaim)) {
            row.getChildren().add(Icons.of(Feather.X_CIRCLE, "icon-bad"));
        }
        if (nodes.stream().anyMatch(node -> !node.firstReachedGoals().isEmpty())) {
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
                ? " (%s of %s)".formatted(initialStateNumber, initialStateCount)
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
        var lines = annotationsOf(node);
        lines.addFirst((titleText(node) + "  " + hostName(node)).strip());
        return String.join("\n", lines);
    }

    private static List<String> annotationsOf(ExplorationNode node) {
        var lines = new ArrayList<String>();
        node.claimResults()
                .ifPresent(claimResults -> {
                    claimResults
                            .violations()
                            .forEach(it -> lines.add("✕ " + it.property() + " is violated"));
                    node.firstReachedGoals().forEach(goal -> lines.add("⚑ reaches " + goal));
                });
        node.notes().forEach(lines::add);
        SavedAnswer.allOf(node).forEach(it -> lines.add(it.question() + "? " + it.answer()));
        lines.addAll(node.droppedBranchMessages());
        return lines;
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
