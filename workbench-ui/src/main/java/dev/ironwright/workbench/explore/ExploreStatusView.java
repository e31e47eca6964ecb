package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.ShortestPathViewModel.State;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.Exploration.ClaimResults;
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

/// The Explore page's status area: violated claims, reached goals, notes, search results and
/// errors.
final class ExploreStatusView extends VBox {

    private static final int MAX_VIOLATIONS_SHOWN = 3;
    private static final String BUG_HUNT_HINT =
            "Manual bug hunt: take steps until a claim is violated, then save the"
                    + " path as your submission.";

    /// A text shorter than this is never truncated.
    private static final int MAX_UNTRUNCATED_LENGTH = 60;

    private final ExploreViewModel model;
    private final ObservableValue<Boolean> outdated;
    private final Runnable onRestart;
    private final Runnable onReplay;

    /// @param outdated whether the model or bounds have changed since the exploration began
    /// @param onRestart restarts with the current model
    /// @param onReplay replays the explored steps against the current model
    ExploreStatusView(
            ExploreViewModel model,
            ObservableValue<Boolean> outdated,
            Runnable onRestart,
            Runnable onReplay) {
        this.model = model;
        this.outdated = outdated;
        this.onRestart = onRestart;
        this.onReplay = onReplay;
        outdated.subscribe(_ -> refresh());
        getStyleClass().add("standing");
        setMinHeight(USE_PREF_SIZE);
        model.bugHuntProperty().subscribe(_ -> refresh());
        model.positionVersionProperty().subscribe(_ -> refresh());
        model.annotationVersionProperty().subscribe(_ -> refresh());
        model.problemProperty().subscribe(_ -> refresh());
        model.shortestPath().stateProperty().subscribe(_ -> refresh());
        model.playback().resultProperty().subscribe(_ -> refresh());
        model.playback().runningProperty().subscribe(_ -> refresh());
        model.scenario().questions().openedProperty().subscribe(_ -> refresh());
        model.scenario().messageProperty().subscribe(_ -> refresh());
        model.scenario().titleProperty().subscribe(_ -> refresh());
        model.scenario().descriptionProperty().subscribe(_ -> refresh());
    }

    private void refresh() {
        var lines = new ArrayList<Node>();
        addMessage(lines, model.problemProperty().get(), Feather.ALERT_TRIANGLE, "standing-bad");
        if (outdated.getValue() && !model.presentingProperty().get()) {
            var line =
                    line(Feather.EDIT_3, "The model or its bounds have changed.", "standing-told");
            var restart = Buttons.link("Restart", onRestart);
            restart.setId("explore-anew");
            var replayLink = Buttons.link("Replay my steps", onReplay);
            replayLink.setId("explore-replay");
            line.getChildren().addAll(replayLink, restart);
            lines.add(line);
        }
        model.explorations()
                .previousExploration()
                .filter(_ -> !model.presentingProperty().get())
                .ifPresent(previous -> lines.add(previousExplorationLine(previous)));
        if (model.bugHuntProperty().get()) {
            lines.add(line(Feather.CROSSHAIR, BUG_HUNT_HINT, "standing-told"));
        }
        addSearchStatus(lines);
        addMessage(lines, model.playback().resultProperty().get(), Feather.INFO, "standing-told");
        addMessage(
                lines,
                model.scenario().messageProperty().get(),
                Feather.BOOK_OPEN,
                "standing-told");
        model.tree()
                .map(ExplorationTree::current)
                .ifPresent(current -> addStateDetails(lines, current));
        getChildren().setAll(lines);
        Panes.show(this, !lines.isEmpty());
    }

    private HBox previousExplorationLine(ExplorationHistory.Location previous) {
        var name = previous.session().subject().name();
        var line =
                line(
                        Feather.LAYERS,
                        "Your previous exploration is still available: %s, %,d states."
                                .formatted(name, previous.session().tree().count()),
                        "standing-told");
        var back = Buttons.link("Switch back", () -> model.restorePosition(previous));
        back.setId("back-to-exploration");
        line.getChildren().add(back);
        return line;
    }

    private static void addMessage(List<Node> lines, String text, Feather icon, String styleClass) {
        if (!text.isEmpty()) {
            lines.add(line(icon, text, styleClass));
        }
    }

    private void addSearchStatus(List<Node> lines) {
        switch (model.shortestPath().stateProperty().get()) {
            case State.Idle _ -> {}
            case State.Searching(var target, var census) -> {
                var statistics =
                        census.map(it ->
                                        ": %,d states, depth %d"
                                                .formatted(it.distinct(), it.depth()))
                                .orElse("");
                var text =
                        label(
                                "Searching for the nearest state where %s%s"
                                        .formatted(
                                                ShortestPathViewModel.describe(target),
                                                statistics));
                HBox.setHgrow(text, Priority.ALWAYS);
                var spinner = new ProgressIndicator();
                spinner.setMaxSize(16, 16);
                spinner.setMinSize(16, 16);
                var cancel = Buttons.link("Cancel", model.shortestPath()::cancel);
                cancel.setId("cancel-way");
                lines.add(styled(new HBox(10, spinner, text, cancel), "standing-told"));
            }
            case State.Finished(var text, var succeeded) ->
                    lines.add(
                            line(
                                    succeeded ? Feather.FAST_FORWARD : Feather.SLASH,
                                    text,
                                    "standing-told"));
        }
    }

    private void addStateDetails(List<Node> lines, ExplorationNode current) {
        boolean presenting = model.presentingProperty().get();
        var resultLine = addClaimResults(lines, current);
        if (presenting
                && !current.outOfBounds()
                && resultLine.getStyleClass().contains("standing-calm")) {
            lines.remove(resultLine);
        }
        current.pathFromRoot().stream()
                .filter(node ->
                        node.outOfBounds()
                                || node.claimResults()
                                        .filter(it -> !it.satisfiesConstraints())
                                        .isPresent())
                .findFirst()
                .ifPresent(first -> {
                    var label =
                            new Label(
                                    "Outside the checked bounds since state "
                                            + TraceTree.number(first.depth()),
                                    Icons.of(Feather.EXTERNAL_LINK));
                    label.setId("outside-bounds");
                    label.setMinWidth(USE_PREF_SIZE);
                    resultLine.getChildren().addAll(Panes.spacer(), label);
                });
        model.scenario()
                .questions()
                .lastAnswered()
                .filter(it -> presenting && current.depth() <= it.position())
                .ifPresent(it ->
                        addMessage(
                                lines,
                                "Answer: in state %d, %s is %s."
                                        .formatted(
                                                TraceTree.number(it.position()),
                                                it.line().place(),
                                                it.line().answer().orElseThrow()),
                                Feather.CHECK_CIRCLE,
                                "standing-good"));
        if (current.parent().isEmpty()) {
            addMessage(lines, introduction(), Feather.BOOK_OPEN, "standing-note");
        }
        current.droppedBranches()
                .forEach(text -> addMessage(lines, text, Feather.SLASH, "standing-told"));
        var annotations = current.annotations();
        for (int i = 0; i < annotations.size(); i++) {
            boolean isPrompt =
                    i + 1 < annotations.size() && annotations.get(i + 1) instanceof Line.Ask;
            if (annotations.get(i) instanceof Line.Note note && !isPrompt) {
                addMessage(
                        lines,
                        note.text().replaceAll("(?<!\n)\n(?!\n)", " "),
                        Feather.MESSAGE_SQUARE,
                        "standing-note");
            }
        }
    }

    /// Appends status lines that report the claims violated and the goals reached in the
    /// current state. Returns the last line appended.
    private HBox addClaimResults(List<Node> lines, ExplorationNode current) {
        if (current.claimResults().isEmpty()
                || model.playback().runningProperty().get()
                        && !model.playback().playingProperty().get()) {
            lines.add(line(Feather.MORE_HORIZONTAL, "Checking claims…", "standing-calm"));
        } else {
            var results = current.claimResults().get();
            addViolations(lines, results);
            if (!results.goals().isEmpty()) {
                var line =
                        line(
                                Feather.FLAG,
                                "Goals reached: " + String.join(", ", results.goals()),
                                "standing-good");
                var names = (Label) line.getChildren().getLast();
                names.setWrapText(false);
                Buttons.setHelp(names, names.getText());
                lines.add(line);
            } else if (results.violations().isEmpty()) {
                lines.add(line(Feather.CHECK, noViolationMessage(results), "standing-calm"));
            }
        }
        return (HBox) lines.getLast();
    }

    /// Returns the scenario's title and description, which are shown in its initial state.
    private String introduction() {
        var title = model.scenario().titleProperty().get();
        var description = model.scenario().descriptionProperty().get().replaceAll("\\s+", " ");
        var separator = title.matches(".*\\p{Punct}") ? " " : ". ";
        return description.isBlank() || title.isBlank() ? title : title + separator + description;
    }

    private static String noViolationMessage(ClaimResults results) {
        return "No claim is violated here."
                + (results.isFinal() ? " The model may stop in this state." : "");
    }

    private void addViolations(List<Node> lines, ClaimResults results) {
        var calls = model.subject().map(subject -> Calls.of(subject.instance()));
        results.violations().stream()
                .limit(MAX_VIOLATIONS_SHOWN)
                .forEach(it -> {
                    var claimArguments =
                            calls.map(c -> String.join("   ", c.arguments(it.tuple()))).orElse("");
                    var text = it.property() + " is violated here";
                    var line = line(Feather.X_OCTAGON, text, "standing-bad");
                    var argumentsLabel = new Label(claimArguments);
                    argumentsLabel.getStyleClass().add("standing-evidence");
                    argumentsLabel.setMinWidth(0);
                    argumentsLabel.setTooltip(Buttons.tooltip(claimArguments));
                    line.getChildren().add(argumentsLabel);
                    lines.add(line);
                });
        if (results.violations().size() > MAX_VIOLATIONS_SHOWN) {
            var otherViolatedClaims =
                    results.violations().stream()
                            .skip(MAX_VIOLATIONS_SHOWN)
                            .map(it -> it.property())
                            .toList();
            lines.add(
                    line(
                            Feather.X_OCTAGON,
                            "Also violated: " + String.join(", ", otherViolatedClaims),
                            "standing-bad"));
        }
    }

    private static HBox line(Feather icon, String text, String styleClass) {
        return styled(new HBox(10, Icons.of(icon), label(text)), styleClass);
    }

    private static HBox styled(HBox line, String styleClass) {
        line.setAlignment(Pos.CENTER_LEFT);
        line.setMinHeight(USE_PREF_SIZE);
        line.getStyleClass().addAll("standing-line", styleClass);
        return line;
    }

    private static Label label(String text) {
        var label = new Label(text);
        label.setWrapText(true);
        label.setMinWidth(text.length() < MAX_UNTRUNCATED_LENGTH ? USE_PREF_SIZE : 0);
        label.setMinHeight(USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }
}
