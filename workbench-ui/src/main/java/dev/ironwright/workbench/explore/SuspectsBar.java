package dev.ironwright.workbench.explore;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.overview.SuspectWording;
import dev.ironwright.reports.overview.TraceOverview.Subject;
import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.reports.suspects.Suspects;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.SuspectsViewModel.Status;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Lists the suspects of a counterexample, with links that select their steps and apply their
/// experiments.
final class SuspectsBar extends VBox {

    private final SuspectsViewModel viewModel;
    private final HBox heading = new HBox(10);
    private final GridPane rows = new GridPane(10, 0);

    SuspectsBar(SuspectsViewModel viewModel) {
        this.viewModel = viewModel;
        setId("suspects");
        setMinSize(0, USE_PREF_SIZE);
        heading.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(heading, rows);
        viewModel.statusProperty().subscribe(this::show);
        viewModel.replayTextProperty().subscribe((_, _) -> showHeading());
    }

    private void show(Status status) {
        Panes.keepFocusWithin(this);
        Panes.setShown(this, !(status instanceof Status.Absent));
        showHeading();
        rows.getChildren().clear();
        if (status instanceof Status.Finished(var subject, var suspects)) {
            for (int i = 0; i < suspects.ranked().size(); i++) {
                rows.addRow(i, cellsOf(suspects.ranked().get(i), subject, i + 1));
            }
        }
    }

    private void showHeading() {
        var nodes = heading.getChildren();
        nodes.clear();
        switch (viewModel.statusProperty().get()) {
            case Status.Absent _ -> {}
            case Status.Searching _ ->
                    nodes.addAll(
                            label("suspects-status", "Searching for suspects…"),
                            link("stop-suspects", "Stop", viewModel::cancel));
            case Status.Finished(_, var suspects) -> {
                if (!suspects.ranked().isEmpty()) {
                    var title = label("suspects-title", "Suspects");
                    title.setMinWidth(USE_PREF_SIZE);
                    nodes.add(title);
                }
                // The result of an experiment shares this line, so that the rows stay in place.
                var replayText = viewModel.replayTextProperty().get();
                var limits = label("suspects-status", SuspectWording.describeLimits(suspects));
                if (!replayText.isEmpty()) {
                    nodes.add(label("experiment-result", replayText));
                    limits.setPrefWidth(0);
                    limits.setMaxWidth(Double.MAX_VALUE);
                    HBox.setHgrow(limits, Priority.ALWAYS);
                }
                nodes.add(limits);
                if (suspects.basis() == Suspects.Basis.CANCELLED) {
                    nodes.add(link("find-suspects", "Search again", viewModel::search));
                }
            }
        }
    }

    private Node[] cellsOf(Suspect suspect, Subject subject, int rank) {
        int index = suspect.stateIndex();
        var title =
                "* Step %s, %s".formatted(TraceTree.displayNumber(index), subject.titleOf(index));
        var step = link("suspect-" + rank, title, () -> viewModel.select(suspect));
        step.setMaxWidth(320);
        Buttons.setHelpText(step, "Select this suspect and show its code.");
        var apply = link("apply-experiment-" + rank, "Apply", () -> viewModel.apply(suspect));
        Buttons.setHelpText(
                apply, "Replay the current execution under this experiment, and compare the two.");
        return new Node[] {
            step, apply, label("experiment-" + rank, SuspectWording.describe(suspect))
        };
    }

    private static Label label(String id, String text) {
        var label = new Label(text);
        label.setId(id);
        label.setMnemonicParsing(false);
        Buttons.setHelpText(label, text);
        return label;
    }

    private static Button link(String id, String text, Runnable action) {
        var link = Buttons.linkButton(text, action);
        link.setId(id);
        link.setMnemonicParsing(false);
        return link;
    }
}
