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
record WorkbenchBanner(WorkbenchViewModel workbench, SourceView sourceView) {

    BannerView createView() {
        var bannerModel =
                new BannerViewModel(
                        workbench.searchRun(),
                        workbench.modelTitle(),
                        workbench.runDisabledReason(),
                        workbench.pageBanner());
        var traceLink =
                Buttons.linkButton(
                        "Show the trace", () -> workbench.pageProperty().set(Page.TRACE));
        var sourceLink = Buttons.linkButton("Show in the source", this::showErrorInSource);
        Runnable updateTraceLink =
                () -> {
                    var displayedTrace = workbench.trace().displayedTraceProperty().get();
                    var isOffTracePage = workbench.pageProperty().get() != Page.TRACE;
                    Panes.setShown(traceLink, displayedTrace.isPresent() && isOffTracePage);
                    traceLink.setText(traceLinkText(displayedTrace));
                };
        workbench.trace().displayedTraceProperty().subscribe(updateTraceLink);
        workbench.pageProperty().subscribe(updateTraceLink);
        updateTraceLink.run();
        workbench
                .searchRun()
                .stateProperty()
                .subscribe(runState -> Panes.setShown(sourceLink, hasModelError(runState)));
        return new BannerView(bannerModel, sourceLink, traceLink);
    }

    private static String traceLinkText(Optional<DisplayedTrace> displayedTrace) {
        return switch (displayedTrace
                .map(DisplayedTrace::outcome)
                .orElse(DisplayedTrace.TraceOutcome.VIOLATED)) {
            case REACHED -> "Show the goal traces";
            case CLOSEST_TO_GOAL -> "Show the closest trace";
            case VIOLATED, NOT_INDUCTIVE, LIVENESS_VIOLATED, DEADLOCKED, MODEL_ERROR ->
                    "Show the trace";
        };
    }

    private static boolean hasModelError(RunState runState) {
        return runState instanceof RunState.Finished(_, Report report, _)
                && report.verdict() instanceof Verdict.Failed;
    }

    private void showErrorInSource() {
        if (workbench.searchRun().stateProperty().get()
                        instanceof RunState.Finished(var subject, var report, _)
                && report.verdict() instanceof Verdict.Failed(var error, _)) {
            workbench.pageProperty().set(Page.MODEL);
            subject.loadedModel()
                    .sources()
                    .locate(error.site())
                    .ifPresent(sourceSpan ->
                            sourceView.jumpTo(sourceSpan.file().name(), sourceSpan.firstLine(), 1));
        }
    }
}
