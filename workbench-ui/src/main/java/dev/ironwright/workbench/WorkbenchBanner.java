package dev.ironwright.workbench;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.claims.ProofResult;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.run.BannerView;
import dev.ironwright.workbench.run.BannerViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.ViolatedClaim;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.SourceDiagnostic;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.ModelPaths;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;

import java.util.Optional;

/// Builds the verdict banner, with links to the trace and to the source of an error or claim.
record WorkbenchBanner(WorkbenchViewModel workbench, SourceView sourceView) {

    BannerView createView(Command export) {
        var bannerModel =
                new BannerViewModel(
                        workbench.searchRun(),
                        workbench.modelTitle(),
                        Bindings.createStringBinding(
                                this::notReadyReason,
                                workbench.runDisabledReason(),
                                workbench.source().diagnosticsProperty()),
                        workbench.pageBanner());
        var sourceLink =
                Buttons.linkButton(
                        "Show in the source",
                        () ->
                                violatedClaim()
                                        .ifPresentOrElse(
                                                claim -> showClaimInSource(claim.claimName()),
                                                this::showErrorInSource));
        sourceLink.setId("banner-source");
        var bannerView =
                new BannerView(
                        bannerModel,
                        sourceLink,
                        createTraceLink(),
                        createExportLink(export, bannerModel));
        Runnable updateViolation =
                () -> {
                    var claim = violatedClaim();
                    var runState = workbench.searchRun().stateProperty().get();
                    bannerView.setViolatedComment(claim.flatMap(ViolatedClaim::quotedComment));
                    bannerView.setCompact(workbench.pageProperty().get() == Page.MODEL);
                    Panes.setShown(
                            sourceLink,
                            claim.map(this::isInEditor).orElseGet(() -> hasModelError(runState)));
                };
        bannerModel.banner().subscribe(_ -> updateViolation.run());
        workbench.pageProperty().subscribe(_ -> updateViolation.run());
        workbench.trace().displayedTraceProperty().subscribe(_ -> updateViolation.run());
        return bannerView;
    }

    /// Also reports the errors in unsaved text, which do not disable Run.
    private String notReadyReason() {
        var reason = workbench.runDisabledReason().get();
        long errorCount =
                workbench.source().diagnosticsProperty().get().stream()
                        .filter(it -> it.severity() == SourceDiagnostic.Severity.ERROR)
                        .count();
        boolean lastSaveFailed =
                workbench.source().compilationStateProperty().get()
                        instanceof CompilationState.LoadFailed;
        if (reason.isEmpty() && errorCount == 0 && lastSaveFailed) {
            return "The saved version has errors. Press "
                    + Shortcut.SAVE.text()
                    + " to list any that remain.";
        }
        return reason.isEmpty() && errorCount > 0
                ? "The model has %s: see the problems below the source."
                        .formatted(TextFormat.formatCount(errorCount, "error"))
                : reason;
    }

    private Button createExportLink(Command export, BannerViewModel bannerModel) {
        var link =
                Buttons.linkButton(
                        "Export the implementation",
                        () -> {
                            workbench.pageProperty().set(Page.CLUSTER);
                            export.run();
                        });
        link.setId("banner-export");
        Runnable update =
                () -> Panes.setShown(link, reportsSuccess(bannerModel.banner().get().severity()));
        bannerModel.banner().subscribe(_ -> update.run());
        workbench.pageProperty().subscribe(_ -> update.run());
        return link;
    }

    /// A proof with caveats counts, because the export records them.
    private boolean reportsSuccess(Severity severity) {
        boolean isProved =
                workbench
                        .claims()
                        .proof()
                        .currentResult()
                        .filter(ProofResult::isProved)
                        .isPresent();
        return switch (workbench.pageProperty().get()) {
            case MODEL, SEARCH -> severity == Severity.GOOD;
            case CLAIMS -> severity == Severity.GOOD || (severity == Severity.CAUTION && isProved);
            case START, EXPLORE, CLUSTER -> false;
        };
    }

    private Button createTraceLink() {
        var link = Buttons.linkButton("", this::showDescribedTraces);
        link.setId("banner-trace");
        Runnable update =
                () -> {
                    var trace = workbench.bannerTraces().get().stream().findFirst();
                    Panes.setShown(
                            link,
                            trace.isPresent() && workbench.pageProperty().get() != Page.EXPLORE);
                    link.setText(traceLinkText(trace));
                };
        workbench.bannerTraces().subscribe(_ -> update.run());
        workbench.pageProperty().subscribe(_ -> update.run());
        return link;
    }

    private void showDescribedTraces() {
        var traces = workbench.bannerTraces().get();
        if (!workbench.trace().displayedTraceProperty().get().equals(traces.stream().findFirst())) {
            workbench.trace().showTraces(traces);
        }
        workbench.pageProperty().set(Page.EXPLORE);
    }

    /// Returns the claim whose violation the banner reports.
    private Optional<ViolatedClaim> violatedClaim() {
        if (workbench.pageBanner().get().isPresent()) {
            return workbench
                    .trace()
                    .displayedTraceProperty()
                    .get()
                    .filter(_ -> workbench.pageProperty().get() == Page.EXPLORE)
                    .filter(trace -> !workbench.isOutdated(trace.configuredModel()))
                    .flatMap(DisplayedTrace::violatedClaim);
        }
        return violationOf(workbench.searchRun().stateProperty().get())
                .filter(_ -> !workbench.searchRun().resultOutdatedProperty().get());
    }

    private static Optional<ViolatedClaim> violationOf(RunState runState) {
        return runState instanceof RunState.Finished(var configuredModel, var report, _)
                ? ViolatedClaim.of(configuredModel, report.verdict())
                : Optional.empty();
    }

    private boolean isInEditor(ViolatedClaim claim) {
        return ModelPaths.isSameModel(
                claim.configuredModel().modelNameOrPath(),
                workbench.source().modelNameOrPathProperty().get());
    }

    /// Shows the declaration of one of the open model's claims in the editor.
    void showClaimInSource(String claimName) {
        workbench.pageProperty().set(Page.MODEL);
        workbench
                .source()
                .withCurrentModel(loadedModel ->
                        loadedModel
                                .model()
                                .claim(claimName)
                                .flatMap(claim -> loadedModel.sources().locate(claim.record()))
                                .ifPresent(span ->
                                        sourceView.jumpTo(
                                                span.file().name(), span.firstLine(), 1)));
    }

    private static String traceLinkText(Optional<DisplayedTrace> displayedTrace) {
        return switch (displayedTrace
                .map(DisplayedTrace::outcome)
                .orElse(DisplayedTrace.TraceOutcome.VIOLATED)) {
            case REACHED -> "Show the goal traces";
            case SUSPECTED_STALL -> "Show the suspected stall";
            case CLOSEST_TO_GOAL -> "Show the closest trace";
            case VIOLATED,
                    NOT_INDUCTIVE,
                    LIVENESS_VIOLATED,
                    DEADLOCKED,
                    DIVERGED,
                    MODEL_ERROR,
                    FITTING_PREFIX,
                    INCONCLUSIVE ->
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
