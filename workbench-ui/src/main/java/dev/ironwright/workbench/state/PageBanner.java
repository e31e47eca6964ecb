package dev.ironwright.workbench.state;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.workbench.claims.ClaimsBanner;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.results.SearchResults;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.value.ObservableValue;

import java.util.List;
import java.util.Optional;

/// Computes the status banner for the Claims page, for an export, and for traces that did not
/// come from the last search.
public final class PageBanner {

    private final ObservableValue<Page> currentPage;
    private final WindowState workbench;

    private final RunViewModel searchRun;
    private final TraceViewModel trace;
    private final ClaimsPageViewModel claimsPage;
    private final ObservableValue<String> modelName;
    private final ObservableValue<Boolean> isModelOpening;
    private final ObservableValue<Optional<Banner>> exportBanner;
    private final ObservableValue<Optional<Banner>> claimsBanner;

    public PageBanner(WindowState workbench) {
        this.workbench = workbench;

        currentPage = workbench.pageProperty();
        searchRun = workbench.searchRun();
        trace = workbench.trace();
        claimsPage = workbench.claims();
        modelName = workbench.modelTitle();
        isModelOpening = workbench.source().openingProperty();
        claimsBanner = new ClaimsBanner(claimsPage, modelName).binding();
        exportBanner = workbench.analyses().codeExport().bannerProperty();
    }

    /// Returns the banner, or empty if the last search's banner applies.
    public ObjectBinding<Optional<Banner>> bannerBinding() {
        return Bindings.createObjectBinding(
                () -> computeBanner().or(this::qualifiedSearchBanner),
                searchRun.resultOutdatedProperty(),
                currentPage,
                searchRun.stateProperty(),
                trace.displayedTraceProperty(),
                claimsPage.evidenceProperty(),
                claimsBanner,
                exportBanner,
                isModelOpening,
                workbench.source().compilationStateProperty(),
                workbench.source().hasUnsavedChangesProperty(),
                workbench.counterexamples().entriesProperty(),
                modelName);
    }

    private Optional<Banner> computeBanner() {
        if (searchRun.stateProperty().get().isRunning()) {
            return Optional.empty();
        }
        if (isModelOpening.getValue() && currentPage.getValue() != Page.EXPLORE) {
            return Optional.of(
                    new Banner(
                            Severity.WORKING,
                            "Opening " + modelName.getValue(),
                            "The model is being compiled.",
                            ""));
        }
        return switch (currentPage.getValue()) {
            case EXPLORE ->
                    trace.displayedTraceProperty()
                            .get()
                            .filter(it ->
                                    isFromOtherRun(it)
                                            || it.outcome()
                                                    == DisplayedTrace.TraceOutcome.SUSPECTED_STALL)
                            .map(this::markedTraceBanner);
            case CLAIMS -> claimsBanner.getValue();
            case CLUSTER -> exportBanner.getValue();
            case START, MODEL, SEARCH -> Optional.empty();
        };
    }

    /// Replaces the banner of a search whose verdict would overstate what is known.
    private Optional<Banner> qualifiedSearchBanner() {
        if (!(searchRun.stateProperty().get() instanceof RunState.Finished(var subject, _, _))
                || searchRun.resultOutdatedProperty().get()
                || subject.prefixTrace().isPresent()) {
            return Optional.empty();
        }
        var report = searchRun.lastReportProperty().get().orElseThrow();
        return SearchResults.qualifiedBanner(subject, report, claimsPage.evidenceProperty().get());
    }

    /// Returns the traces of the result that the current page's banner describes.
    public ObjectBinding<List<DisplayedTrace>> tracesBinding(ObservableValue<?> banner) {
        return Bindings.createObjectBinding(
                this::describedTraces,
                banner,
                currentPage,
                workbench.searchResults().tracesProperty(),
                searchRun.suspicionsProperty());
    }

    private List<DisplayedTrace> describedTraces() {
        if (searchRun.stateProperty().get() instanceof RunState.Running(var subject, _, _)) {
            return Values.map(
                    searchRun.suspicionsProperty().get(), it -> DisplayedTrace.of(subject, it));
        }
        var searchTraces = workbench.searchResults().tracesProperty().get();

        if (computeBanner().isEmpty()) {
            return qualifiedSearchBanner().isEmpty() ? searchTraces : List.of();
        }
        var export = workbench.analyses().codeExport().followUpProperty().get();
        return switch (currentPage.getValue()) {
            case CLUSTER -> export.counterexample().stream().toList();
            case START, MODEL, EXPLORE, SEARCH, CLAIMS -> List.of();
        };
    }

    private Banner markedTraceBanner(DisplayedTrace displayedTrace) {
        var banner = traceBanner(displayedTrace);
        boolean isOfOutdatedSearch =
                searchRun.resultOutdatedProperty().get()
                        && workbench
                                .searchResults()
                                .tracesProperty()
                                .get()
                                .contains(displayedTrace);
        if (!isOfOutdatedSearch && !workbench.isOutdated(displayedTrace.configuredModel())) {
            return banner;
        }
        return banner.outdated(
                workbench.counterexamples().entriesProperty().get().stream()
                        .filter(entry -> entry.trace().equals(Optional.of(displayedTrace)))
                        .map(entry -> "In the saved model: " + entry.replay().message())
                        .findFirst()
                        .orElse(banner.detailText()));
    }

    /// Returns true unless the trace is one of those that this session's latest search found.
    private boolean isFromOtherRun(DisplayedTrace displayedTrace) {
        return !workbench.searchResults().tracesProperty().get().contains(displayedTrace)
                || searchRun
                        .stateProperty()
                        .get()
                        .searchedModel()
                        .filter(displayedTrace.configuredModel()::equals)
                        .isEmpty();
    }

    private static Banner traceBanner(DisplayedTrace displayedTrace) {
        var headline = displayedTrace.configuredModel().name() + " " + displayedTrace.title();
        int stepCount = displayedTrace.trace().length() - 1;
        return switch (displayedTrace.outcome()) {
            case LIVENESS_VIOLATED ->
                    new Banner(
                            Severity.BAD,
                            headline,
                            "It " + displayedTrace.violationDetail() + ".",
                            "");
            case REACHED ->
                    new Banner(
                            Severity.GOOD,
                            headline + afterStepsSuffix(stepCount),
                            "",
                            displayedTrace.violationDetail());
            case SUSPECTED_STALL ->
                    new Banner(
                            Severity.CAUTION,
                            headline,
                            "This is not a verdict: no loop was found, and recovery may only be"
                                + " slow. Look for steps that repeat while a term or view grows.",
                            "");
            case INCONCLUSIVE ->
                    new Banner(Severity.CAUTION, headline, displayedTrace.violationDetail(), "");
            case NOT_INDUCTIVE -> {
                boolean isReachable = displayedTrace.start() == TitledTrace.Start.REACHABLE;
                yield new Banner(
                        isReachable ? Severity.BAD : Severity.CAUTION,
                        headline + afterStepsSuffix(stepCount),
                        isReachable ? "" : ClaimsBanner.NOT_A_VIOLATION,
                        displayedTrace.violationDetail());
            }
            case VIOLATED, DEADLOCKED, FITTING_PREFIX, MODEL_ERROR, DIVERGED, CLOSEST_TO_GOAL ->
                    new Banner(
                            Severity.BAD,
                            headline + afterStepsSuffix(stepCount),
                            "",
                            displayedTrace.violationDetail());
        };
    }

    private static String afterStepsSuffix(int stepCount) {
        return stepCount == 0 ? "" : " after " + stepCount + (stepCount == 1 ? " step" : " steps");
    }
}
