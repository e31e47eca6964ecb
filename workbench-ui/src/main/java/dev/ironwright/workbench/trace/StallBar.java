package dev.ironwright.workbench.trace;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.StallWriter;
import dev.ironwright.reports.overview.LoopFocus;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;

/// Names the condition that keeps failing in a stall, the step after which recovery failed and the
/// faults that last, with links that select their steps.
public final class StallBar extends HBox {
    private final TraceViewModel viewModel;
    private final FlowPane marksPane = new FlowPane(6, 0);

    /// Creates a bar that is visible while the trace shows a stall or another lasso.
    public StallBar(TraceViewModel viewModel) {
        super(12);
        this.viewModel = viewModel;
        setId("stall");
        setAlignment(Pos.CENTER_LEFT);
        setMinSize(0, USE_PREF_SIZE);

        marksPane.setAlignment(Pos.CENTER_LEFT);
        marksPane.setMinWidth(0);
        // A box computes its height for narrower children, but not for wider ones.
        marksPane.setPrefWrapLength(Short.MAX_VALUE);
        getChildren().add(marksPane);
        viewModel
                .displayedTraceProperty()
                .subscribe(trace -> {
                    var shown =
                            trace.filter(it ->
                                    it.stall().isPresent() || it.loopStartIndex().isPresent());
                    Panes.setShown(this, shown.isPresent());
                    shown.ifPresent(this::showMarks);
                });
    }

    private void showMarks(DisplayedTrace trace) {
        var nodes = marksPane.getChildren();
        nodes.clear();
        int focus = trace.openingStateIndex();
        if (trace.outcome() == DisplayedTrace.TraceOutcome.SUSPECTED_STALL) {
            nodes.add(new Label("Suspected stall, not a verdict."));
        }
        if (focus > 0 && LoopFocus.ignoresPacket(trace.trace(), focus)) {
            var condition = new Label();
            condition.setId("stall-condition");
            condition.setMnemonicParsing(false);
            condition
                    .textProperty()
                    .bind(
                            viewModel
                                    .valueOrigins()
                                    .failingConditionProperty()
                                    .map(it -> it.isEmpty() ? "" : "Reason: " + it + "."));
            nodes.addAll(phrase("A packet is ignored at", trace, focus), condition);
        }
        if (trace.stall().isEmpty()) {
            int loopStart = trace.loopStartIndex().orElseThrow();
            var opening =
                    loopStart == trace.trace().length() - 1
                            ? "The behaviour stays forever in"
                            : "The loop starts at";
            nodes.add(phrase(opening, trace, loopStart));
            return;
        }
        var marks = trace.stall().get();
        if (!marks.lastingFaults().contains(marks.start())) {
            nodes.add(phrase("No fair run recovered from", trace, marks.start()));
        }
        for (int fault : marks.lastingFaults()) {
            var opening =
                    fault == marks.start()
                            ? "No fair run recovered from the lasting fault at"
                            : "Lasting fault at";
            nodes.add(phrase(opening, trace, fault));
        }
    }

    private HBox phrase(String opening, DisplayedTrace trace, int stateIndex) {
        var label = new Label(opening);
        label.setMinWidth(USE_PREF_SIZE);
        var phrase = new HBox(6, label, stepLink(trace, stateIndex));
        phrase.setAlignment(Pos.CENTER_LEFT);
        phrase.maxWidthProperty().bind(marksPane.widthProperty());
        return phrase;
    }

    private Button stepLink(DisplayedTrace trace, int stateIndex) {
        var text =
                stateIndex == 0
                        ? "the initial state."
                        : StallWriter.describeStep(
                                trace.configuredModel().instance(), trace.trace(), stateIndex);
        var link = Buttons.linkButton(text, () -> viewModel.selectState(stateIndex));
        link.setId("stall-step-" + TraceTree.displayNumber(stateIndex));
        link.setMnemonicParsing(false);
        link.maxWidthProperty().bind(marksPane.widthProperty());
        link.setMinWidth(0);
        return link;
    }
}
