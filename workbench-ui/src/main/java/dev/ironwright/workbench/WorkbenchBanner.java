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
        var bannerModel =
                new BannerViewModel(
                        model.run(), model.title(), model.disabledReason(), model.pageBanner());
        var trace = Buttons.link("Show the trace", () -> model.pageProperty().set(Page.TRACE));
        var sourceLink = Buttons.link("Show in the source", this::showErrorInSource);
        Runnable update =
                () -> {
                    var displayedTrace = model.trace().displayedTraceProperty().get();
                    var onOtherPage = model.pageProperty().get() != Page.TRACE;
                    Panes.show(trace, displayedTrace.isPresent() && onOtherPage);
                    trace.setText(traceLinkText(displayedTrace));
                };
        model.trace().displayedTraceProperty().subscribe(update);
        model.pageProperty().subscribe(update);
        update.run();
        model.run()
                .stateProperty()
                .subscribe(state -> Panes.show(sourceLink, hasModelError(state)));
        return new BannerView(bannerModel, sourceLink, trace);
    }

    private static String traceLinkText(Optional<DisplayedTrace> displayedTrace) {
        return switch (displayedTrace
                .map(DisplayedTrace::ending)
                .orElse(DisplayedTrace.Ending.VIOLATED)) {
            case REACHED -> "Show the goal traces";
            case CLOSEST_TO_GOAL -> "Show the closest trace";
            case VIOLATED, NOT_INDUCTIVE, LIVENESS_VIOLATED, DEADLOCKED, MODEL_ERROR ->
                    "Show the trace";
        };
    }

    private static boolean hasModelError(RunState state) {
        return state instanceof RunState.Finished(_, Report report, _)
                && report.verdict() instanceof Verdict.Failed;
    }

    private void showErrorInSource() {
        if (model.run().stateProperty().get()
                        instanceof RunState.Finished(var subject, var report, _)
                && report.verdict() instanceof Verdict.Failed(var error, _)) {
            model.pageProperty().set(Page.MODEL);
            subject.model()
                    .sources()
                    .locate(error.site())
                    .ifPresent(span -> source.jump(span.file().name(), span.firstLine(), 1));
        }
    }
}
