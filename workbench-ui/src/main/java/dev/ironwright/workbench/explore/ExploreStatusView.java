package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.report.CallFormatter;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.ShortestPathViewModel.SearchStatus;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.run.ViolatedClaim;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The Explore page's status area: violated claims, reached goals, notes, search results and
/// errors.
final class ExploreStatusView extends VBox {

    private static final int MAX_VIOLATIONS_SHOWN = 3;
    private static final String BUG_HUNT_HINT =
            "Manual bug hunt: take steps until a claim is violated, then save the"
                    + " path as your submission.";

    /// A text shorter than this is never truncated.
    private static final int MAX_UNTRUNCATED_LENGTH = 60;

    private final ExploreViewModel viewModel;
    private final ObservableValue<Boolean> isModelOutdated;
    private final Runnable onRestart;
    private final Runnable onReplay;
    private final Consumer<String> onShowClaimSource;

    /// @param isModelOutdated whether the model or bounds have changed since the exploration began
    /// @param onRestart restarts with the current model
    /// @param onReplay replays the explored steps against the current model
    ExploreStatusView(
            ExploreViewModel viewModel,
            ObservableValue<Boolean> isModelOutdated,
            Runnable onRestart,
            Runnable onReplay,
            Consumer<String> onShowClaimSource) {
        this.onShowClaimSource = onShowClaimSource;
        this.viewModel = viewModel;
        this.isModelOutdated = isModelOutdated;
        this.onRestart = onRestart;
        this.onReplay = onReplay;
        isModelOutdated.subscribe(_ -> refresh());
        getStyleClass().add("standing");
        setMinHeight(USE_PREF_SIZE);
        viewModel.bugHuntModeProperty().subscribe(_ -> refresh());
        viewModel.positionChangeCountProperty().subscribe(_ -> refresh());
        viewModel.annotationChangeCountProperty().subscribe(_ -> refresh());
        viewModel.errorMessageProperty().subscribe(_ -> refresh());
        viewModel.shortestPath().searchStatusProperty().subscribe(_ -> refresh());
        viewModel.playback().resultMessageProperty().subscribe(_ -> refresh());
        viewModel.playback().schedulerRunningProperty().subscribe(_ -> refresh());
        viewModel.scenario().questions().openedScenarioProperty().subscribe(_ -> refresh());
        viewModel.scenario().statusMessageProperty().subscribe(_ -> refresh());
        viewModel.scenario().titleProperty().subscribe(_ -> refresh());
        viewModel.scenario().descriptionProperty().subscribe(_ -> refresh());
    }

    private void refresh() {
        var statusRows = new ArrayList<Node>();
        addMessage(
                statusRows,
                viewModel.errorMessageProperty().get(),
                Feather.ALERT_TRIANGLE,
                "standing-bad");
        if (isModelOutdated.getValue() && !viewModel.presentationModeProperty().get()) {
            var statusRow =
                    createStatusRow(
                            Feather.EDIT_3,
                            "The model or its bounds have changed.",
                            "standing-told");
            var restartLink = Buttons.linkButton("Restart", onRestart);
            restartLink.setId("explore-anew");
            var replayLink = Buttons.linkButton("Replay my steps", onReplay);
            replayLink.setId("explore-replay");
            statusRow.getChildren().addAll(replayLink, restartLink);
            statusRows.add(statusRow);
        }
        viewModel
                .explorationHistory()
                .previousExploration()
                .filter(_ -> !viewModel.presentationModeProperty().get())
                .ifPresent(previousLocation ->
                        statusRows.add(previousExplorationRow(previousLocation)));
        if (viewModel.bugHuntModeProperty().get()) {
            statusRows.add(createStatusRow(Feather.CROSSHAIR, BUG_HUNT_HINT, "standing-told"));
        }
        addSearchStatus(statusRows);
        addMessage(
                statusRows,
                viewModel.playback().resultMessageProperty().get(),
                Feather.INFO,
                "standing-told");
        addMessage(
                statusRows,
                viewModel.scenario().statusMessageProperty().get(),
                Feather.BOOK_OPEN,
                "standing-told");
        viewModel
                .explorationTree()
                .map(ExplorationTree::currentNode)
                .ifPresent(currentNode -> addStateDetails(statusRows, currentNode));
        Panes.keepFocusWithin(this);
        getChildren().setAll(statusRows);
        Panes.setShown(this, !statusRows.isEmpty());
    }

    private HBox previousExplorationRow(ExplorationHistory.Location previousLocation) {
        var modelName = previousLocation.session().configuredModel().name();
        var statusRow =
                createStatusRow(
                        Feather.LAYERS,
                        "Your previous exploration is still available: %s, %,d states."
                                .formatted(
                                        modelName, previousLocation.session().tree().nodeCount()),
                        "standing-told");
        var switchBackLink =
                Buttons.linkButton(
                        "Switch back", () -> viewModel.restorePosition(previousLocation));
        switchBackLink.setId("back-to-exploration");
        statusRow.getChildren().add(switchBackLink);
        return statusRow;
    }

    private static void addMessage(
            List<Node> statusRows, String text, Feather icon, String styleClass) {
        if (!text.isEmpty()) {
            statusRows.add(createStatusRow(icon, text, styleClass));
        }
    }

    private void addSearchStatus(List<Node> statusRows) {
        switch (viewModel.shortestPath().searchStatusProperty().get()) {
            case SearchStatus.Idle _ -> {}
            case SearchStatus.Searching(var searchTarget, var searchStatistics) -> {
                var statisticsText =
                        searchStatistics
                                .map(it ->
                                        ": %,d states, depth %d"
                                                .formatted(it.distinct(), it.depth()))
                                .orElse("");
                var statusText =
                        wrappingLabel(
                                "Searching for the nearest state where %s%s"
                                        .formatted(
                                                ShortestPathViewModel.describeTarget(searchTarget),
                                                statisticsText));
                HBox.setHgrow(statusText, Priority.ALWAYS);
                var spinner = new ProgressIndicator();
                spinner.setMaxSize(16, 16);
                spinner.setMinSize(16, 16);
                var cancelLink = Buttons.linkButton("Cancel", viewModel.shortestPath()::cancel);
                cancelLink.setId("cancel-way");
                statusRows.add(
                        withRowStyle(
                                new HBox(10, spinner, statusText, cancelLink), "standing-told"));
            }
            case SearchStatus.Finished(var statusText, var succeeded) ->
                    statusRows.add(
                            createStatusRow(
                                    succeeded ? Feather.FAST_FORWARD : Feather.SLASH,
                                    statusText,
                                    "standing-told"));
        }
    }

    private void addStateDetails(List<Node> statusRows, ExplorationNode currentNode) {
        boolean isPresenting = viewModel.presentationModeProperty().get();
        var claimResultRow = addClaimResults(statusRows, currentNode);
        if (isPresenting
                && !currentNode.isOutOfBounds()
                && claimResultRow.getStyleClass().contains("standing-calm")) {
            statusRows.remove(claimResultRow);
        }
        currentNode.pathFromRoot().stream()
                .filter(node ->
                        node.isOutOfBounds()
                                || node.claimResults()
                                        .filter(it -> !it.satisfiesConstraints())
                                        .isPresent())
                .findFirst()
                .ifPresent(firstOutOfBoundsNode -> {
                    var label =
                            new Label(
                                    "Outside the checked bounds since state "
                                            + TraceTree.displayNumber(firstOutOfBoundsNode.depth()),
                                    Icons.of(Feather.EXTERNAL_LINK));
                    label.setId("outside-bounds");
                    label.setMinWidth(USE_PREF_SIZE);
                    claimResultRow.getChildren().addAll(Panes.spacer(), label);
                });
        if (currentNode.parent().isEmpty()) {
            addMessage(statusRows, scenarioIntroduction(), Feather.BOOK_OPEN, "standing-note");
        }
        currentNode
                .droppedBranchMessages()
                .forEach(text -> addMessage(statusRows, text, Feather.SLASH, "standing-told"));
        var annotations = currentNode.annotations();
        for (int i = 0; i < annotations.size(); i++) {
            boolean isQuestionPrompt =
                    i + 1 < annotations.size()
                            && annotations.get(i + 1) instanceof ScenarioLine.QuestionLine;
            if (annotations.get(i) instanceof ScenarioLine.NoteLine note && !isQuestionPrompt) {
                addMessage(
                        statusRows,
                        note.text().replaceAll("(?<!\n)\n(?!\n)", " "),
                        Feather.MESSAGE_SQUARE,
                        "standing-note");
            }
        }
    }

    /// Appends status lines that report the claims violated and the goals reached in the
    /// current state. Returns the last line appended.
    private HBox addClaimResults(List<Node> statusRows, ExplorationNode currentNode) {
        if (currentNode.claimResults().isEmpty()
                || viewModel.playback().schedulerRunningProperty().get()
                        && !viewModel.playback().playingProperty().get()) {
            statusRows.add(
                    createStatusRow(Feather.MORE_HORIZONTAL, "Checking claims…", "standing-calm"));
        } else {
            var claimResults = currentNode.claimResults().get();
            addViolations(statusRows, claimResults);
            var newGoals = currentNode.goalsReachedByLastCommand();
            if (!newGoals.isEmpty() && !viewModel.presentationModeProperty().get()) {
                var statusRow =
                        createStatusRow(
                                Feather.FLAG,
                                "Goals reached: " + String.join(", ", newGoals),
                                "standing-good");
                var goalsLabel = (Label) statusRow.getChildren().getLast();
                goalsLabel.setWrapText(false);
                Buttons.setHelpText(goalsLabel, goalsLabel.getText());
                statusRows.add(statusRow);
            } else if (claimResults.violations().isEmpty()) {
                statusRows.add(
                        createStatusRow(
                                Feather.CHECK, noViolationMessage(claimResults), "standing-calm"));
            }
        }
        return (HBox) statusRows.getLast();
    }

    /// Returns the scenario's title and description as one text, to be displayed while the
    /// initial state is selected.
    private String scenarioIntroduction() {
        var title = viewModel.scenario().titleProperty().get();
        var description = viewModel.scenario().descriptionProperty().get().replaceAll("\\s+", " ");
        var separator = title.matches(".*\\p{Punct}") ? " " : ". ";
        return description.isBlank() || title.isBlank() ? title : title + separator + description;
    }

    private static String noViolationMessage(ClaimResults claimResults) {
        return "No claim is violated here."
                + (claimResults.isFinalState() ? " The model may stop in this state." : "");
    }

    private void addViolations(List<Node> statusRows, ClaimResults claimResults) {
        var callFormatter =
                viewModel
                        .configuredModel()
                        .map(configuredModel -> CallFormatter.of(configuredModel.instance()));
        claimResults.violations().stream()
                .limit(MAX_VIOLATIONS_SHOWN)
                .forEach(it -> {
                    var claimArguments =
                            callFormatter
                                    .map(formatter ->
                                            String.join(
                                                    "   ", formatter.formatArguments(it.tuple())))
                                    .orElse("");
                    var text = describeViolation(it.property());
                    var statusRow = createStatusRow(Feather.X_OCTAGON, text, "standing-bad");
                    var argumentsLabel = new Label(claimArguments);
                    argumentsLabel.getStyleClass().add("standing-evidence");
                    argumentsLabel.setMinWidth(0);
                    argumentsLabel.setTooltip(Buttons.createTooltip(claimArguments));
                    statusRow.getChildren().add(argumentsLabel);
                    if (!viewModel.presentationModeProperty().get()) {
                        statusRow
                                .getChildren()
                                .add(
                                        Buttons.linkButton(
                                                "Show in the source",
                                                () -> onShowClaimSource.accept(it.property())));
                    }
                    statusRows.add(statusRow);
                });
        if (claimResults.violations().size() > MAX_VIOLATIONS_SHOWN) {
            var otherViolatedClaims =
                    claimResults.violations().stream()
                            .skip(MAX_VIOLATIONS_SHOWN)
                            .map(it -> it.property())
                            .toList();
            statusRows.add(
                    createStatusRow(
                            Feather.X_OCTAGON,
                            "Also violated: " + String.join(", ", otherViolatedClaims),
                            "standing-bad"));
        }
    }

    private String describeViolation(String claimName) {
        return viewModel
                        .configuredModel()
                        .flatMap(model -> new ViolatedClaim(model, claimName).quotedComment())
                        .map(comment -> comment + ": ")
                        .orElse("")
                + claimName
                + " is violated here";
    }

    private static HBox createStatusRow(Feather icon, String text, String styleClass) {
        return withRowStyle(new HBox(10, Icons.of(icon), wrappingLabel(text)), styleClass);
    }

    private static HBox withRowStyle(HBox statusRow, String styleClass) {
        statusRow.setAlignment(Pos.CENTER_LEFT);
        statusRow.setMinHeight(USE_PREF_SIZE);
        statusRow.getStyleClass().addAll("standing-line", styleClass);
        return statusRow;
    }

    private static Label wrappingLabel(String text) {
        var label = new Label(text);
        label.setWrapText(true);
        label.setMinWidth(text.length() < MAX_UNTRUNCATED_LENGTH ? USE_PREF_SIZE : 0);
        label.setMinHeight(USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }
}
