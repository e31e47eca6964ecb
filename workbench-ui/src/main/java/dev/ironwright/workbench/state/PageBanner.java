package dev.ironwright.workbench.state;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.ReportDocument;
import dev.ironwright.workbench.claims.ClaimsBanner;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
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
    private final RunViewModel searchRun;
    private final TraceViewModel trace;
    private final ClaimsPageViewModel claimsPage;
    private final ObservableValue<String> modelName;
    private final ObservableValue<Boolean> isModelOpening;
    private final ObservableValue<Optional<Banner>> exportBanner;
    private final ObservableValue<Optional<Banner>> claimsBanner;

    public PageBanner(WindowState workbench) {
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
                modelName);
    }

    private Optional<Banner> computeBanner() {
        if (searchRun.stateProperty().get().isRunning()) {
            return Optional.empty();
        }
        if (isModelOpening.getValue() && currentPage.getValue() != Page.TRACE) {
            return Optional.of(
                    new Banner(
                            Severity.WORKING,
                            "Opening " + modelName.getValue(),
                            "The model is being compiled.",
                            ""));
        }
        return switch (currentPage.getValue()) {
            case TRACE ->
                    trace.displayedTraceProperty()
                            .get()
                            .filter(this::isFromOtherRun)
                            .map(PageBanner::traceBanner);
            case CLAIMS -> claimsBanner.getValue();
            case SEARCH -> exportBanner.getValue();
            case START, MODEL, EXPLORE, CLUSTER -> Optional.empty();
        };
    }

    /// Replaces the banner of a search whose verdict would overstate what is known.
    private Optional<Banner> qualifiedSearchBanner() {
        if (!(searchRun.stateProperty().get()
                        instanceof RunState.Finished(var subject, var report, var _))
                || searchRun.resultOutdatedProperty().get()
                || subject.prefixTrace().isPresent()) {
            return Optional.empty();
        }
        var verdict = new VerdictSentence(report).headline();
        var qualified = claimsPage.evidenceProperty().get().qualify(verdict, subject.instance());
        return searchRun
                .lastReportProperty()
                .get()
                .filter(_ -> !qualified.equals(verdict))
                .map(subject::summaryOf)
                .map(summary ->
                        Banner.of(
                                subject.name(),
                                new ReportDocument(
                                        summary.body(), summary.warnings(), List.of(qualified))));
    }

    /// Returns true if the trace belongs to a different model or configuration than the most
    /// recent search.
    private boolean isFromOtherRun(DisplayedTrace displayedTrace) {
        return searchRun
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
            case INCONCLUSIVE ->
                    new Banner(Severity.CAUTION, headline, displayedTrace.violationDetail(), "");
            case VIOLATED,
                    NOT_INDUCTIVE,
                    DEADLOCKED,
                    FITTING_PREFIX,
                    MODEL_ERROR,
                    DIVERGED,
                    CLOSEST_TO_GOAL ->
                    new Banner(
                            Severity.BAD,
                            headline + afterStepsSuffix(stepCount),
                            "",
                            displayedTrace.violationDetail());
        };
    }

    private static String afterStepsSuffix(int stepCount) {
        return " after " + stepCount + (stepCount == 1 ? " step" : " steps");
    }
}
