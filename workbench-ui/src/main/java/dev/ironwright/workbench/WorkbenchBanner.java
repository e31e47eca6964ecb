package dev.ironwright.workbench;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.BannerView;
import dev.ironwright.workbench.run.BannerViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.Optional;

/// Builds the verdict banner, with links to the trace and to the source of a model error.
record WorkbenchBanner(WorkbenchViewModel model, SourceView source) {

    BannerView view() {
        var words =
                new BannerViewModel(
                        model.run(), model.title(), model.hindrance(), model.situation());
        var trace = Buttons.link("Show the trace", () -> model.pageProperty().set(Page.TRACE));
        var place = Buttons.link("Show in the source", this::showMistake);
        Runnable update =
                () -> {
                    var showing = model.trace().showingProperty().get();
                    var elsewhere = model.pageProperty().get() != Page.TRACE;
                    Panes.show(trace, showing.isPresent() && elsewhere);
                    trace.setText(offer(showing));
                };
        model.trace().showingProperty().subscribe(update);
        model.pageProperty().subscribe(update);
        update.run();
        model.run().stateProperty().subscribe(state -> Panes.show(place, mistaken(state)));
        return new BannerView(words, place, trace);
    }

    private static String offer(Optional<DisplayedTrace> showing) {
        return switch (showing.map(DisplayedTrace::ending).orElse(DisplayedTrace.Ending.VIOLATED)) {
            case REACHED -> "Show the goal traces";
            case FARTHEST -> "Show the closest trace";
            case VIOLATED, UNINDUCTIVE, NEVER, DEADLOCKED, MISTAKEN -> "Show the trace";
        };
    }

    private static boolean mistaken(RunState state) {
        return state instanceof RunState.Finished(_, Report report, _)
                && report.verdict() instanceof Verdict.Failed;
    }

    private void showMistake() {
        if (model.run().stateProperty().get()
                        instanceof RunState.Finished(var subject, var report, _)
                && report.verdict() instanceof Verdict.Failed(var mistake, _)) {
            model.pageProperty().set(Page.MODEL);
            subject.model()
                    .sources()
                    .locate(mistake.site())
                    .ifPresent(span -> source.jump(span.file().name(), span.firstLine(), 1));
        }
    }
}
