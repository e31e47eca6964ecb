package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Version;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.MistakeText;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.launcher.ci.CheckSubject;
import dev.ironwright.launcher.ci.Finding;
import dev.ironwright.launcher.ci.Finding.Outcome;
import dev.ironwright.launcher.ci.JUnitXml;
import dev.ironwright.launcher.ci.SarifJson;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.ClaimType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Prints a check's result as a JUnit XML or SARIF report, with one entry per claim. The verdict
/// also goes to standard error, for the job's log.
record CheckReportOutput(Console console, Format format, List<String> arguments)
        implements CheckOutput {

    private static final String SEARCH = "search";

    @Override
    public void begin(LoadedModel loadedModel, CheckArguments request) {
        loadedModel.loaded().warnings().forEach(each -> console.printErr(each.render()));
    }

    @Override
    public void end(
            LoadedModel loadedModel,
            LivenessReport result,
            Optional<JsonObject> trace,
            Optional<String> note) {
        console.printErr(Findings.verdictSentence(result.report()));
        if (result.report().verdict() instanceof Verdict.Failed(var error, var _)) {
            var sources = Optional.of(loadedModel.loaded().sources());
            console.printErr(new MistakeText(sources, AnsiStyle.NONE).lines(error));
        }
        note.ifPresent(console::printErr);
        print(
                format,
                new CheckSubject(loadedModel.spec(), arguments),
                new Findings(loadedModel, result).all(),
                result.report().census().elapsed(),
                console);
    }

    /// Prints the report of a check that could not start.
    static void fail(Format format, CheckSubject subject, List<Finding> findings, Console console) {
        print(format, subject, findings, Duration.ZERO, console);
    }

    private static void print(
            Format format,
            CheckSubject subject,
            List<Finding> findings,
            Duration time,
            Console console) {
        console.print(
                format == Format.JUNIT
                        ? JUnitXml.of(subject.model(), findings, time)
                        : Json.write(SarifJson.of(Version.NUMBER, subject, findings)));
    }

    /// Builds the report entries: one for each claim, and one for the search itself.
    private record Findings(LoadedModel loadedModel, LivenessReport result) {

        List<Finding> all() {
            var report = result.report();
            var failures = new LinkedHashMap<String, Report>();
            recordFailure(report, failures);
            CheckDocument.further(report).forEach(each -> recordFailure(each, failures));
            var findings = new ArrayList<>(List.of(search(failures)));
            for (var claim : report.instance().model().claims()) {
                if (!claim.is(Constraint.class) && !claim.is(Final.class)) {
                    findings.add(finding(claim, failures));
                }
            }
            return findings;
        }

        /// Stores a failed report under the name of its claim, or under `search` if no claim
        /// caused the failure.
        private static void recordFailure(Report report, Map<String, Report> failures) {
            switch (report.verdict()) {
                case Verdict.Violated violated -> failures.putIfAbsent(violated.property(), report);
                case Verdict.NotLive live -> failures.putIfAbsent(live.property(), report);
                case Verdict.BrokenLink chain -> failures.putIfAbsent(chain.property(), report);
                case Verdict.Unreached(var goals) ->
                        goals.forEach(goal -> failures.putIfAbsent(goal, report));
                case Verdict.Deadlock _, Verdict.Failed _, Verdict.HoldsWithin _ ->
                        failures.putIfAbsent(SEARCH, report);
                case Verdict.Holds _ -> {}
            }
        }

        private Finding search(Map<String, Report> failures) {
            var report = failures.get(SEARCH);
            if (report == null) {
                return result.report().exploredAll()
                        ? Finding.of(SEARCH, Outcome.HOLDS, "")
                        : Finding.of(
                                SEARCH, Outcome.UNDECIDED, "The search stopped at a violation.");
            }
            var outcome =
                    report.verdict() instanceof Verdict.Deadlock ? Outcome.FAILS : Outcome.ERROR;
            var error =
                    report.verdict() instanceof Verdict.Failed(var it, var _)
                            ? loadedModel.loaded().sources().locate(it.site())
                            : Optional.<Span>empty();
            return new Finding(
                    SEARCH,
                    outcome,
                    "",
                    verdictSentence(report),
                    counterexampleLines(report.verdict()),
                    error.or(() ->
                            loadedModel
                                    .loaded()
                                    .sources()
                                    .locate(report.instance().model().type())),
                    error.isPresent() ? List.of() : steps(report.verdict()));
        }

        private Finding finding(ClaimType claim, Map<String, Report> failures) {
            var name = claim.name();
            var sources = loadedModel.loaded().sources();
            var description = sources.doc(claim.record()).orElse("");
            var location = sources.locate(claim.record());
            var report = failures.get(name);
            if (report != null) {
                var verdict = report.verdict();
                return new Finding(
                        name,
                        Outcome.FAILS,
                        description,
                        verdictSentence(report),
                        counterexampleLines(verdict),
                        location,
                        steps(verdict));
            }
            var outcome = outcome(name);
            var message =
                    switch (outcome) {
                        case HOLDS, ERROR -> "";
                        case FAILS ->
                                "The claim is violated. Run check --property "
                                        + name
                                        + " to see the counterexample.";
                        case UNDECIDED -> "Not decided: %s.".formatted(whyUndecided());
                    };
            return new Finding(name, outcome, description, message, List.of(), location, List.of());
        }

        private String whyUndecided() {
            return result.report().verdict() instanceof Verdict.HoldsWithin partialVerdict
                            && partialVerdict.limit() == Verdict.Limit.UNSUPPORTED
                    ? VerdictSentence.cause(partialVerdict.limit())
                    : "the search stopped early";
        }

        /// Returns the outcome of a claim for which no counterexample was found. An invariant
        /// is reported as holding only if the search explored all states.
        private Outcome outcome(String claim) {
            var livenessVerdict =
                    result.claims().stream()
                            .filter(each -> each.claim().equals(claim))
                            .map(ClaimResult::answer)
                            .findFirst();
            if (livenessVerdict.isPresent()) {
                return switch (livenessVerdict.get()) {
                    case LivenessVerdict.Holds _ -> Outcome.HOLDS;
                    case LivenessVerdict.Violated _, LivenessVerdict.Broken _ -> Outcome.FAILS;
                    case LivenessVerdict.Undecided _ -> Outcome.UNDECIDED;
                };
            }
            boolean decided =
                    result.report().goals().containsKey(claim)
                            || (result.report().exploredAll()
                                    && !result.undecided().contains(claim));
            return decided ? Outcome.HOLDS : Outcome.UNDECIDED;
        }

        private static String verdictSentence(Report report) {
            return new VerdictSentence(report).all().toString();
        }

        private List<String> counterexampleLines(Verdict verdict) {
            return loadedModel
                    .counterexampleTree(verdict)
                    .map(trace -> new TraceText(AnsiStyle.NONE).lines(trace))
                    .orElse(List.of());
        }

        /// Returns the source locations of the counterexample's steps, omitting environment
        /// steps and actions without source.
        private List<Finding.StepLocation> steps(Verdict verdict) {
            var steps = new ArrayList<Finding.StepLocation>();
            verdict.counterexample()
                    .ifPresent(trace ->
                            trace.transitions()
                                    .forEach(each -> addStepLocation(each.step(), steps)));
            return steps;
        }

        private void addStepLocation(Step step, List<Finding.StepLocation> steps) {
            var hostPrefix = step instanceof Step.Taken taken ? taken.host() + "  " : "";
            action(step)
                    .flatMap(action ->
                            actionLocation(loadedModel.loaded().sources(), action, hostPrefix))
                    .ifPresent(steps::add);
        }

        private static Optional<Finding.StepLocation> actionLocation(
                Sources sources, Action<?> action, String hostPrefix) {
            return sources.locate(action.getClass())
                    .map(span ->
                            new Finding.StepLocation(
                                    hostPrefix + action.getClass().getSimpleName(), span));
        }

        private static Optional<Action<?>> action(Step step) {
            return switch (step) {
                case Step.Taken taken -> Optional.of(taken.action());
                case Step.Shared shared -> Optional.of(shared.action());
                case Step.Environmental _ -> Optional.empty();
            };
        }
    }
}
