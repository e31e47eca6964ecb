package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.launcher.ci.CiFinding;
import dev.ironwright.launcher.ci.CiFinding.Outcome;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.document.StallWriter;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Creates the entries that the CI reports of checks and simulations have in common.
record CiFindings(LoadedModel loadedModel, StallReport stalls) {
    static final String SEARCH_NAME = "search";

    /// Returns the claims that have an entry.
    List<ClaimType> claims() {
        return Values.filter(
                loadedModel.instance().model().claims(),
                it -> !it.is(Constraint.class) && !it.is(Final.class));
    }

    /// Returns the entry of a search that ended in a deadlock, at an error or at a limit.
    CiFinding failedSearch(Verdict verdict, String message) {
        var sources = loadedModel.compiledModel().sources();
        var errorLocation =
                verdict instanceof Verdict.Failed(var modelError, var _)
                        ? sources.locate(modelError.site())
                        : Optional.<Span>empty();
        return new CiFinding(
                SEARCH_NAME,
                verdict instanceof Verdict.Deadlock ? Outcome.FAILS : Outcome.ERROR,
                "",
                message,
                counterexampleLines(verdict),
                errorLocation.or(() -> sources.locate(loadedModel.instance().model().type())),
                errorLocation.isPresent() ? List.of() : stepLocations(verdict));
    }

    CiFinding failedClaim(ClaimType claim, Verdict verdict, String message) {
        var sources = loadedModel.compiledModel().sources();
        return new CiFinding(
                claim.name(),
                Outcome.FAILS,
                sources.doc(claim.record()).orElse(""),
                message,
                counterexampleLines(verdict),
                sources.locate(claim.record()),
                stepLocations(verdict));
    }

    /// Returns the entry of a claim without a counterexample, which mentions a suspected stall.
    CiFinding claim(ClaimType claim, Outcome outcome, String message) {
        var sources = loadedModel.compiledModel().sources();
        var suspicion =
                stalls.suspected().stream()
                        .filter(it -> it.claimName().equals(claim.name()))
                        .map(it -> " " + StallWriter.observation(loadedModel.instance(), it))
                        .findFirst();
        return new CiFinding(
                claim.name(),
                outcome,
                sources.doc(claim.record()).orElse(""),
                message + suspicion.orElse(""),
                List.of(),
                sources.locate(claim.record()),
                List.of());
    }

    private List<String> counterexampleLines(Verdict verdict) {
        var loopStart =
                verdict instanceof Verdict.NotLive it
                        ? OptionalInt.of(it.lasso().loop())
                        : OptionalInt.empty();
        var marks =
                stalls.confirmed()
                        .filter(it -> verdict.counterexample().equals(Optional.of(it.trace())))
                        .map(StallMarks::of);
        return loadedModel
                .counterexampleTree(verdict)
                .map(trace -> new TraceText(AnsiStyle.NONE).formatLines(trace, loopStart, marks))
                .orElse(List.of());
    }

    /// Returns the source location of the action of each step in the counterexample. Omits
    /// steps that the checker itself injects, such as faults, and actions whose source is
    /// unavailable.
    private List<CiFinding.StepLocation> stepLocations(Verdict verdict) {
        var stepLocations = new ArrayList<CiFinding.StepLocation>();
        verdict.counterexample()
                .ifPresent(trace ->
                        trace.transitions()
                                .forEach(transition ->
                                        addStepLocation(transition.step(), stepLocations)));
        return stepLocations;
    }

    private void addStepLocation(Step step, List<CiFinding.StepLocation> stepLocations) {
        var hostPrefix = step instanceof Step.Taken hostStep ? hostStep.host() + "  " : "";
        actionOf(step)
                .flatMap(action ->
                        actionLocation(loadedModel.compiledModel().sources(), action, hostPrefix))
                .ifPresent(stepLocations::add);
    }

    private static Optional<CiFinding.StepLocation> actionLocation(
            Sources sources, Action<?> action, String hostPrefix) {
        return sources.locate(action.getClass())
                .map(span ->
                        new CiFinding.StepLocation(
                                hostPrefix + action.getClass().getSimpleName(), span));
    }

    private static Optional<Action<?>> actionOf(Step step) {
        return switch (step) {
            case Step.Taken hostStep -> Optional.of(hostStep.action());
            case Step.Shared sharedStep -> Optional.of(sharedStep.action());
            case Step.Environmental _ -> Optional.empty();
        };
    }
}
