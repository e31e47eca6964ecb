package dev.ironwright.workbench.explore;

import com.google.common.base.Ascii;

import dev.ironwright.explorer.Step;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.run.ViolatedClaim;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// The Explore page's status line: the result of the claims, and the most important message.
final class ExploreStatusView extends HBox {
    private static final String BUG_HUNT_HINT =
            "Manual bug hunt: take steps until a claim is violated, then save the"
                    + " path as your submission.";

    /// A text shorter than this is never truncated.
    private static final int MAX_UNTRUNCATED_LENGTH = 45;

    private static final int MAX_MESSAGE_LENGTH = 80;
    private static final double ICON_WIDTH = 16;

    private final ExploreViewModel viewModel;
    private final ExploreContext context;
    private boolean isBesideGuide;

    ExploreStatusView(ExploreViewModel viewModel, ExploreContext context) {
        this.viewModel = viewModel;
        this.context = context;
        getStyleClass().add("standing");
        setMinSize(0, USE_PREF_SIZE);
        List.<ObservableValue<?>>of(
                        context.isModelOutdated(),
                        viewModel.bugHuntModeProperty(),
                        viewModel.positionChangeCountProperty(),
                        viewModel.annotationChangeCountProperty(),
                        viewModel.errorMessageProperty(),
                        viewModel.playback().resultMessageProperty(),
                        viewModel.playback().schedulerRunningProperty(),
                        viewModel.scenario().statusMessageProperty())
                .forEach(it -> it.subscribe(_ -> refresh()));
    }

    /// Omits the least important messages while a guide needs the room.
    void setBesideGuide(boolean isBeside) {
        isBesideGuide = isBeside;
        refresh();
    }

    private void refresh() {
        var node = viewModel.explorationTree().map(ExplorationTree::currentNode);
        var parts = new ArrayList<HBox>();
        // On the checker's branch, the banner has the verdict.
        var ownNode = node.filter(_ -> !viewModel.branches().isOnCheckedTrace());
        ownNode.flatMap(it -> violation(it).or(() -> goals(it))).ifPresent(parts::add);
        message(node).ifPresent(parts::add);
        if (parts.isEmpty() && !isPresenting() && !isBesideGuide) {
            ownNode.map(ExploreStatusView::noViolation).ifPresent(parts::add);
        }
        node.flatMap(ExploreStatusView::outsideBounds).ifPresent(parts::add);
        parts.stream().findFirst().ifPresent(it -> setHgrow(it, Priority.ALWAYS));
        Panes.keepFocusWithin(this);
        getChildren().setAll(parts);
        Panes.setShown(this, !parts.isEmpty());
    }

    private boolean isPresenting() {
        return viewModel.presentationModeProperty().get();
    }

    private Optional<HBox> message(Optional<ExplorationNode> node) {
        var droppedBranches =
                node.map(it -> String.join("; ", it.droppedBranchMessages())).orElse("");
        return wrapped(
                        Feather.ALERT_TRIANGLE,
                        viewModel.errorMessageProperty().get(),
                        "standing-bad")
                .or(this::runningWork)
                .or(this::outdatedModel)
                .or(this::resultOfRun)
                .or(() ->
                        wrapped(
                                Feather.BOOK_OPEN,
                                viewModel.scenario().statusMessageProperty().get(),
                                "standing-told"))
                .or(() -> wrapped(Feather.SLASH, droppedBranches, "standing-told"))
                .or(this::previousExploration)
                .or(() ->
                        information(
                                Feather.CROSSHAIR,
                                viewModel.bugHuntModeProperty().get() ? BUG_HUNT_HINT : ""));
    }

    private Optional<HBox> runningWork() {
        var playback = viewModel.playback();
        if (playback.schedulerRunningProperty().get() && !playback.playingProperty().get()) {
            return information(
                    Feather.LOADER,
                    "Taking steps…",
                    link("Cancel (Esc)", "cancel-run", playback::stop));
        }
        return Optional.empty();
    }

    private Optional<HBox> resultOfRun() {
        var text = viewModel.playback().resultMessageProperty().get();
        var steps = viewModel.playback().redeliveries();
        if (steps.isEmpty()) {
            return information(Feather.INFO, text);
        }
        int count = (int) steps.stream().map(EnabledStep::receivedPacket).distinct().count();
        var link =
                Buttons.linkButton(
                        TextFormat.formatCount(count, "packet") + " could arrive again", () -> {});
        link.setId("redeliver");
        link.setMinWidth(0);
        link.setOnAction(_ -> menuOf(steps).show(link, Side.TOP, 0, 0));
        Buttons.setHelpText(link, link.getText() + ". Click to deliver a duplicate.");
        return information(Feather.INFO, text, link);
    }

    private ContextMenu menuOf(List<EnabledStep> redeliveries) {
        var formatter = CallFormatter.of(viewModel.configuredModel().orElseThrow().instance());
        var menu = new ContextMenu();
        for (var step : redeliveries) {
            var taken = (Step.Taken) step.transition().step();
            var packet = taken.received().orElseThrow();
            var text =
                    "%s → %s: %s, received by %s"
                            .formatted(
                                    packet.source(),
                                    packet.destination(),
                                    Ascii.truncate(
                                            ValueText.formatAsCall(packet.message()),
                                            MAX_MESSAGE_LENGTH,
                                            "…"),
                                    formatter.formatCall(taken.action()));
            menu.getItems().add(MenuItems.of(text, () -> viewModel.takeStep(step.transition())));
        }
        return menu;
    }

    /// This message stays until the user acts on it, so it includes the outcome of a save. That
    /// comes last, because a long path is truncated.
    private Optional<HBox> outdatedModel() {
        if (!context.isModelOutdated().getValue() || isPresenting()) {
            return Optional.empty();
        }
        var text =
                "The model or its bounds have changed.  "
                        + viewModel.scenario().statusMessageProperty().get();
        return information(
                Feather.EDIT_3,
                text.strip(),
                link("Replay my steps", "explore-replay", context.onReplay()),
                link("Restart", "explore-anew", context.onRestart()));
    }

    private Optional<HBox> previousExploration() {
        return viewModel
                .explorationHistory()
                .previousExploration()
                .filter(_ -> !isPresenting() && !isBesideGuide)
                .flatMap(location -> {
                    var session = location.session();
                    var states = TextFormat.formatCount(session.tree().nodeCount(), "state");
                    var text =
                            "Your previous exploration is still available: %s, %s."
                                    .formatted(session.configuredModel().name(), states);
                    return information(
                            Feather.LAYERS,
                            text,
                            link(
                                    "Switch back",
                                    "back-to-exploration",
                                    () -> viewModel.restorePosition(location)));
                });
    }

    private Optional<HBox> violation(ExplorationNode node) {
        if (!node.violatesClaim()) {
            return Optional.empty();
        }
        var violations = node.claimResults().orElseThrow().violations();
        var model = viewModel.configuredModel().orElseThrow();
        var claim = violations.getFirst().property();
        var comment =
                new ViolatedClaim(model, claim).quotedComment().map(it -> it + ": ").orElse("");
        var others = violations.stream().skip(1).map(it -> it.property()).toList();
        var text =
                comment
                        + claim
                        + " is violated here"
                        + (others.isEmpty() ? "" : ". Also violated: " + String.join(", ", others));
        var label = label(text);
        label.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        label.setWrapText(isPresenting());
        var formatter = CallFormatter.of(model.instance());
        var details = new StringJoiner("\n").add(text);
        violations.forEach(it ->
                details.add(
                        it.property()
                                + ": "
                                + String.join("   ", formatter.formatArguments(it.tuple()))));
        Buttons.setHelpText(label, details.toString());
        var part = part(Feather.X_OCTAGON, label, "standing-bad");
        if (!isPresenting()) {
            part.getChildren()
                    .add(
                            link(
                                    "Show in the source",
                                    "violation-source",
                                    () -> context.onShowClaimSource().accept(claim)));
        }
        return Optional.of(part);
    }

    private Optional<HBox> goals(ExplorationNode node) {
        var goals = node.goalsReachedByLastCommand();
        if (goals.isEmpty() || isPresenting()) {
            return Optional.empty();
        }
        var names = String.join(", ", goals);
        var text = goals.size() == 1 ? "Goal " + names : goals.size() + " goals";
        return Optional.of(chip(Feather.FLAG, text, "Goals reached: " + names, "standing-good"));
    }

    private static HBox noViolation(ExplorationNode node) {
        var results = node.claimResults();
        if (results.isEmpty()) {
            return part(Feather.MORE_HORIZONTAL, label("Checking claims…"), "standing-calm");
        }
        boolean isFinal = results.get().isFinalState();
        return chip(
                Feather.CHECK,
                isFinal ? "No violation, may stop" : "No violation",
                "No claim is violated here."
                        + (isFinal ? " The model may stop in this state." : ""),
                "standing-calm");
    }

    private static Optional<HBox> outsideBounds(ExplorationNode current) {
        return current.pathFromRoot().stream()
                .filter(node ->
                        node.isOutOfBounds()
                                || node.claimResults()
                                        .filter(it -> !it.satisfiesConstraints())
                                        .isPresent())
                .findFirst()
                .map(node -> {
                    var help =
                            "This run has been outside the checked bounds since state %s."
                                    .formatted(TraceTree.displayNumber(node.depth()));
                    var chip =
                            chip(
                                    Feather.EXTERNAL_LINK,
                                    "Outside the bounds",
                                    help,
                                    "standing-calm");
                    chip.setId("outside-bounds");
                    return chip;
                });
    }

    /// Returns a short fact with a tooltip. It shrinks to its icon if the line is full.
    private static HBox chip(Feather icon, String text, String help, String styleClass) {
        var label = new Label(text, Icons.of(icon));
        label.setGraphicTextGap(8);
        label.setMinWidth(ICON_WIDTH);
        Buttons.setHelpText(label, help);
        var chip = new HBox(label);
        chip.setAlignment(Pos.CENTER_LEFT);
        chip.getStyleClass().addAll("standing-line", styleClass);
        return chip;
    }

    private static Optional<HBox> information(Feather icon, String text, Node... links) {
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(part(icon, label(text), "standing-told", links));
    }

    /// Returns a message that may report an error, and is therefore shown in full.
    private static Optional<HBox> wrapped(Feather icon, String text, String styleClass) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var label = label(text);
        label.setWrapText(true);
        return Optional.of(part(icon, label, styleClass));
    }

    private static HBox part(Feather icon, Label label, String styleClass, Node... links) {
        var part = new HBox(8, Icons.of(icon), label);
        part.getChildren().addAll(links);
        part.setAlignment(Pos.CENTER_LEFT);
        part.getStyleClass().addAll("standing-line", styleClass);
        return part;
    }

    private static Label label(String text) {
        var label = new Label(text);
        label.setMinWidth(text.length() < MAX_UNTRUNCATED_LENGTH ? USE_PREF_SIZE : 0);
        label.setMinHeight(USE_PREF_SIZE);
        Buttons.setHelpText(label, text);
        return label;
    }

    private static Node link(String text, String id, Runnable action) {
        var link = Buttons.linkButton(text, action);
        link.setId(id);
        return link;
    }
}
