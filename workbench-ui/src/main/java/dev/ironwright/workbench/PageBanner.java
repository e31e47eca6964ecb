package dev.ironwright.workbench;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ClaimVerdict;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.value.ObservableValue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Computes the status banner for the Claims page, and for traces that did not come from the
/// last search.
final class PageBanner {

    private static final int MAX_NAMED_CLAIMS = 4;

    private final ObservableValue<Page> page;
    private final RunViewModel run;
    private final TraceViewModel trace;
    private final ClaimsPageViewModel claims;
    private final ObservableValue<String> modelName;

    PageBanner(
            ObservableValue<Page> page,
            RunViewModel run,
            TraceViewModel trace,
            ClaimsPageViewModel claims,
            ObservableValue<String> modelName) {
        this.page = page;
        this.run = run;
        this.trace = trace;
        this.claims = claims;
        this.modelName = modelName;
    }

    /// Returns the banner, or empty if the last search's banner applies.
    ObjectBinding<Optional<Banner>> banner() {
        return Bindings.createObjectBinding(
                this::computeBanner,
                page,
                run.stateProperty(),
                trace.displayedTraceProperty(),
                claims.rowsProperty(),
                claims.status(),
                claims.warningProperty(),
                modelName);
    }

    private Optional<Banner> computeBanner() {
        if (run.stateProperty().get().running()) {
            return Optional.empty();
        }
        return switch (page.getValue()) {
            case TRACE ->
                    trace.displayedTraceProperty()
                            .get()
                            .filter(this::isFromOtherRun)
                            .map(PageBanner::of);
            case CLAIMS ->
                    Optional.of(claims.rowsProperty().get())
                            .filter(rows -> !rows.isEmpty())
                            .map(this::of);
            case START, MODEL, SEARCH, EXPLORE, CLUSTER -> Optional.empty();
        };
    }

    /// Returns true if the trace was not produced by the most recent search.
    private boolean isFromOtherRun(DisplayedTrace displayedTrace) {
        return run.stateProperty()
                .get()
                .subjectOfRun()
                .filter(displayedTrace.subject()::equals)
                .isEmpty();
    }

    private static Banner of(DisplayedTrace displayedTrace) {
        var headline = displayedTrace.subject().name() + " " + displayedTrace.title();
        int steps = displayedTrace.trace().length() - 1;
        return switch (displayedTrace.ending()) {
            case LIVENESS_VIOLATED ->
                    new Banner(Severity.BAD, headline, "It " + displayedTrace.detail() + ".", "");
            case REACHED ->
                    new Banner(
                            Severity.GOOD,
                            headline + afterSteps(steps),
                            "",
                            displayedTrace.detail());
            case VIOLATED, NOT_INDUCTIVE, DEADLOCKED, MODEL_ERROR, CLOSEST_TO_GOAL ->
                    new Banner(
                            Severity.BAD,
                            headline + afterSteps(steps),
                            "",
                            displayedTrace.detail());
        };
    }

    private static String afterSteps(int steps) {
        return " after " + count(steps, "step");
    }

    private Banner of(List<ClaimRow> rows) {
        var status = claims.status().get();
        if (!status.isEmpty()) {
            return new Banner(Severity.WORKING, "Checking " + modelName.getValue(), status, "");
        }
        if (rows.stream().allMatch(row -> row.finding().outcome() == ClaimVerdict.NOT_CHECKED)) {
            return new Banner(
                    Severity.NEUTRAL,
                    "%s has %s".formatted(modelName.getValue(), count(rows.size(), "claim")),
                    "Press Shift+F7 to check all claims, or F7 to check the selected one.",
                    "");
        }
        var severity = claims.warningProperty().get().isEmpty() ? severity(rows) : Severity.NEUTRAL;
        return new Banner(severity, headline(rows), countVerdicts(rows), "");
    }

    private static Severity severity(List<ClaimRow> rows) {
        if (rows.stream().anyMatch(row -> row.finding().outcome().isFailure())) {
            return Severity.BAD;
        }
        return rows.stream()
                        .map(row -> row.finding().outcome())
                        .allMatch(outcome ->
                                outcome.isSuccess() || outcome == ClaimVerdict.NOT_CHECKED)
                ? Severity.GOOD
                : Severity.CAUTION;
    }

    private String headline(List<ClaimRow> rows) {
        var failedClaims =
                rows.stream().filter(row -> row.finding().outcome().isFailure()).toList();
        if (!failedClaims.isEmpty()) {
            var suffix =
                    failedClaims.size() > MAX_NAMED_CLAIMS
                            ? " and %d more".formatted(failedClaims.size() - MAX_NAMED_CLAIMS)
                            : "";
            var names = failedClaims.stream().limit(MAX_NAMED_CLAIMS).map(ClaimRow::name);
            return "%s: %s: %s%s"
                    .formatted(
                            modelName.getValue(),
                            failedClaims.size() == 1
                                    ? "1 claim fails"
                                    : failedClaims.size() + " claims fail",
                            names.collect(Collectors.joining(", ")),
                            suffix);
        }
        return rows.stream().allMatch(row -> row.finding().outcome().isSuccess())
                ? modelName.getValue() + " satisfies all its claims"
                : modelName.getValue() + ": no violation found";
    }

    /// Returns the number of claims with each verdict, such as `holds 7, violated 1`.
    private static String countVerdicts(List<ClaimRow> rows) {
        return rows.stream()
                .map(row -> row.finding().outcome())
                .sorted()
                .collect(
                        Collectors.groupingBy(
                                ClaimVerdict::label, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }

    private static String count(int number, String noun) {
        return number == 1 ? "1 " + noun : number + " " + noun + "s";
    }
}
