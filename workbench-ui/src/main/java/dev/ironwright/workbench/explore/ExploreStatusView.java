package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.ShortestPathViewModel.State;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.explore.tree.Explorations;
import dev.ironwright.workbench.services.Exploration.Standing;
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

    private static final int SHOWN = 3;
    private static final String HUNT =
            "Manual bug hunt: take steps until a claim is violated, then save the"
                    + " path as your submission.";

    /// A text up to this length is never cut.
    private static final int SHORT = 60;

    private final ExploreViewModel model;
    private final ObservableValue<Boolean> old;
    private final Runnable begin;
    private final Runnable replay;

    /// @param old true when something else is open than what is explored
    /// @param begin starts again with what is open
    /// @param replay visits the same with what is open
    ExploreStatusView(
            ExploreViewModel model, ObservableValue<Boolean> old, Runnable begin, Runnable replay) {
        this.model = model;
        this.old = old;
        this.begin = begin;
        this.replay = replay;
        old.subscribe(_ -> show());
        getStyleClass().add("standing");
        setMinHeight(USE_PREF_SIZE);
        model.huntingProperty().subscribe(_ -> show());
        model.movesProperty().subscribe(_ -> show());
        model.marksProperty().subscribe(_ -> show());
        model.problemProperty().subscribe(_ -> show());
        model.way().stateProperty().subscribe(_ -> show());
        model.playback().resultProperty().subscribe(_ -> show());
        model.playback().runningProperty().subscribe(_ -> show());
        model.scenario().questions().openedProperty().subscribe(_ -> show());
        model.scenario().toldProperty().subscribe(_ -> show());
        model.scenario().titleProperty().subscribe(_ -> show());
        model.scenario().storyProperty().subscribe(_ -> show());
    }

    private void show() {
        var lines = new ArrayList<Node>();
        tell(lines, model.problemProperty().get(), Feather.ALERT_TRIANGLE, "standing-bad");
        if (old.getValue() && !model.presentingProperty().get()) {
            var line =
                    line(Feather.EDIT_3, "The model or its bounds have changed.", "standing-told");
            var restart = Buttons.link("Restart", begin);
            restart.setId("explore-anew");
            var again = Buttons.link("Replay my steps", replay);
            again.setId("explore-replay");
            line.getChildren().addAll(again, restart);
            lines.add(line);
        }
        model.explorations()
                .left()
                .filter(_ -> !model.presentingProperty().get())
                .ifPresent(left -> lines.add(kept(left)));
        if (model.huntingProperty().get()) {
            lines.add(line(Feather.CROSSHAIR, HUNT, "standing-told"));
        }
        searching(lines);
        tell(lines, model.playback().resultProperty().get(), Feather.INFO, "standing-told");
        tell(lines, model.scenario().toldProperty().get(), Feather.BOOK_OPEN, "standing-told");
        model.visits().map(ExplorationTree::current).ifPresent(here -> standing(lines, here));
        getChildren().setAll(lines);
        Panes.show(this, !lines.isEmpty());
    }

    private HBox kept(Explorations.Place left) {
        var name = left.session().subject().name();
        var line =
                line(
                        Feather.LAYERS,
                        "Your previous exploration is still available: %s, %,d states."
                                .formatted(name, left.session().visits().count()),
                        "standing-told");
        var back = Buttons.link("Switch back", () -> model.stand(left));
        back.setId("back-to-exploration");
        line.getChildren().add(back);
        return line;
    }

    private static void tell(List<Node> lines, String text, Feather icon, String styleClass) {
        if (!text.isEmpty()) {
            lines.add(line(icon, text, styleClass));
        }
    }

    private void searching(List<Node> lines) {
        switch (model.way().stateProperty().get()) {
            case State.Idle _ -> {}
            case State.Searching(var aim, var census) -> {
                var far =
                        census.map(it ->
                                        ": %,d states, depth %d"
                                                .formatted(it.distinct(), it.depth()))
                                .orElse("");
                var text =
                        label(
                                "Searching for the nearest state where %s%s"
                                        .formatted(ShortestPathViewModel.words(aim), far));
                HBox.setHgrow(text, Priority.ALWAYS);
                var turning = new ProgressIndicator();
                turning.setMaxSize(16, 16);
                turning.setMinSize(16, 16);
                var cancel = Buttons.link("Cancel", model.way()::cancel);
                cancel.setId("cancel-way");
                lines.add(styled(new HBox(10, turning, text, cancel), "standing-told"));
            }
            case State.Told(var text, var found) ->
                    lines.add(
                            line(
                                    found ? Feather.FAST_FORWARD : Feather.SLASH,
                                    text,
                                    "standing-told"));
        }
    }

    private void standing(List<Node> lines, ExplorationNode here) {
        boolean presenting = model.presentingProperty().get();
        var verdict = verdict(lines, here);
        if (presenting && !here.beyond() && verdict.getStyleClass().contains("standing-calm")) {
            lines.remove(verdict);
        }
        here.way().stream()
                .filter(node ->
                        node.beyond() || node.standing().filter(it -> !it.admitted()).isPresent())
                .findFirst()
                .ifPresent(first -> {
                    var label =
                            new Label(
                                    "Outside the checked bounds since state "
                                            + TraceTree.number(first.depth()),
                                    Icons.of(Feather.EXTERNAL_LINK));
                    label.setId("outside-bounds");
                    label.setMinWidth(USE_PREF_SIZE);
                    verdict.getChildren().addAll(Panes.spacer(), label);
                });
        model.scenario()
                .questions()
                .lastAnswered()
                .filter(it -> presenting && here.depth() <= it.position())
                .ifPresent(it ->
                        tell(
                                lines,
                                "Answer: in state %d, %s is %s."
                                        .formatted(
                                                TraceTree.number(it.position()),
                                                it.line().place(),
                                                it.line().answer().orElseThrow()),
                                Feather.CHECK_CIRCLE,
                                "standing-good"));
        if (here.parent().isEmpty()) {
            tell(lines, story(), Feather.BOOK_OPEN, "standing-note");
        }
        here.lost().forEach(text -> tell(lines, text, Feather.SLASH, "standing-told"));
        var remarks = here.remarks();
        for (int i = 0; i < remarks.size(); i++) {
            boolean isPrompt = i + 1 < remarks.size() && remarks.get(i + 1) instanceof Line.Ask;
            if (remarks.get(i) instanceof Line.Note note && !isPrompt) {
                tell(
                        lines,
                        note.text().replaceAll("(?<!\n)\n(?!\n)", " "),
                        Feather.MESSAGE_SQUARE,
                        "standing-note");
            }
        }
    }

    /// Adds the results of the claims, and returns their last line.
    private HBox verdict(List<Node> lines, ExplorationNode here) {
        if (here.standing().isEmpty()
                || model.playback().runningProperty().get()
                        && !model.playback().playingProperty().get()) {
            lines.add(line(Feather.MORE_HORIZONTAL, "Checking claims…", "standing-calm"));
        } else {
            var standing = here.standing().get();
            broken(lines, standing);
            if (!standing.goals().isEmpty()) {
                var line =
                        line(
                                Feather.FLAG,
                                "Goals reached: " + String.join(", ", standing.goals()),
                                "standing-good");
                var names = (Label) line.getChildren().getLast();
                names.setWrapText(false);
                Buttons.explain(names, names.getText());
                lines.add(line);
            } else if (standing.broken().isEmpty()) {
                lines.add(line(Feather.CHECK, calm(standing), "standing-calm"));
            }
        }
        return (HBox) lines.getLast();
    }

    /// The story of a scenario stands at its beginning.
    private String story() {
        var title = model.scenario().titleProperty().get();
        var story = model.scenario().storyProperty().get().replaceAll("\\s+", " ");
        var between = title.matches(".*\\p{Punct}") ? " " : ". ";
        return story.isBlank() || title.isBlank() ? title : title + between + story;
    }

    private static String calm(Standing standing) {
        return "No claim is violated here."
                + (standing.isFinal() ? " The model may stop in this state." : "");
    }

    private void broken(List<Node> lines, Standing standing) {
        var calls = model.subject().map(subject -> Calls.of(subject.instance()));
        standing.broken().stream()
                .limit(SHOWN)
                .forEach(it -> {
                    var tuple =
                            calls.map(c -> String.join("   ", c.arguments(it.tuple()))).orElse("");
                    var text = it.property() + " is violated here";
                    var line = line(Feather.X_OCTAGON, text, "standing-bad");
                    var evidence = new Label(tuple);
                    evidence.getStyleClass().add("standing-evidence");
                    evidence.setMinWidth(0);
                    evidence.setTooltip(Buttons.tooltip(tuple));
                    line.getChildren().add(evidence);
                    lines.add(line);
                });
        if (standing.broken().size() > SHOWN) {
            var more = standing.broken().stream().skip(SHOWN).map(it -> it.property()).toList();
            lines.add(
                    line(
                            Feather.X_OCTAGON,
                            "Also violated: " + String.join(", ", more),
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
        label.setMinWidth(text.length() < SHORT ? USE_PREF_SIZE : 0);
        label.setMinHeight(USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }
}
