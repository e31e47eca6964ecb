package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.launcher.ci.CheckSubject;
import dev.ironwright.launcher.ci.CiFinding;
import dev.ironwright.launcher.ci.CiFinding.Outcome;
import dev.ironwright.launcher.ci.JUnitXml;
import dev.ironwright.launcher.ci.SarifJson;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.Version;
import dev.ironwright.reports.document.CheckDoubts;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.ModelErrorText;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Prints a check's result as a JUnit XML or SARIF report, with one entry per claim. The verdict
/// also goes to standard error, for the job's log.
record CiReportOutput(Console console, OutputFormat format, ParsedOptions options)
        implements CheckOutput {

    @Override
    public void beforeSearch(LoadedModel loadedModel, CheckArguments checkArguments) {
        loadedModel
                .compiledModel()
                .warnings()
                .forEach(warning -> console.printErr(warning.render()));
    }

    @Override
    public void printResult(
            LoadedModel loadedModel,
            LivenessReport checkResult,
            Optional<JsonObject> trace,
            Optional<String> traceFileNote) {
        var findings = new FindingsBuilder(loadedModel, checkResult, options.hasOption("--from"));
        console.printErr(findings.verdictSentence(checkResult.report()));
        var doubts =
                AcceptedDoubts.of(options)
                        .remaining(
                                CheckDoubts.of(
                                        loadedModel.compiledModel(),
                                        checkResult,
                                        options.hasOption("--from")));
        doubts.forEach(it -> console.printErr(Sentence.of(it).toString()));
        if (checkResult.report().verdict() instanceof Verdict.Failed(var error, var _)) {
            var sources = Optional.of(loadedModel.compiledModel().sources());
            console.printErr(new ModelErrorText(sources, AnsiStyle.NONE).formatLines(error));
        }
        checkResult
                .seedOfFinding()
                .ifPresent(it -> console.printErr("The seed of the random search was " + it + "."));
        traceFileNote.ifPresent(console::printErr);
        printReport(
                format,
                new CheckSubject(loadedModel.modelName(), options.commandLine()),
                Values.concat(
                        findings.buildFindings(), Values.map(doubts, CiReportOutput::findingOf)),
                checkResult.report().census().elapsed(),
                console);
    }

    /// A doubt is an error, because tools count an undecided entry as skipped, and pass the job.
    private static CiFinding findingOf(Doubt doubt) {
        return CiFinding.of(doubt.kind().label(), Outcome.ERROR, Sentence.of(doubt).toString());
    }

    /// Prints the report of a check that could not start.
    static void printFailureReport(
            OutputFormat format, CheckSubject subject, List<CiFinding> findings, Console console) {
        printReport(format, subject, findings, Duration.ZERO, console);
    }

    static void printReport(
            OutputFormat format,
            CheckSubject subject,
            List<CiFinding> findings,
            Duration elapsedTime,
            Console console) {
        console.print(
                format == OutputFormat.JUNIT
                        ? JUnitXml.toXml(subject.modelName(), findings, elapsedTime)
                        : Json.serialize(SarifJson.of(Version.NUMBER, subject, findings)));
    }

    /// Builds the report entries: one for each claim, and one for the search itself.
    private record FindingsBuilder(
            LoadedModel loadedModel, LivenessReport checkResult, boolean startsFromTrace) {
        List<CiFinding> buildFindings() {
            var report = checkResult.report();
            var failedReportsByName = new LinkedHashMap<String, Report>();
            recordFailure(report, failedReportsByName);
            CheckDocument.furtherReports(report)
                    .forEach(
                            violationReport -> recordFailure(violationReport, failedReportsByName));
            var findings = new ArrayList<>(List.of(searchFinding(failedReportsByName)));
            entries().claims().forEach(it -> findings.add(claimFinding(it, failedReportsByName)));
            return findings;
        }

        /// Adds the report to the map under the name of each claim that failed. Failures that
        /// belong to no claim, such as a deadlock, are stored under one fixed name. Does
        /// nothing if the check passed.
        private static void recordFailure(Report report, Map<String, Report> failedReportsByName) {
            switch (report.verdict()) {
                case Verdict.Violated safetyViolation ->
                        failedReportsByName.putIfAbsent(safetyViolation.property(), report);
                case Verdict.NotLive livenessViolation ->
                        failedReportsByName.putIfAbsent(livenessViolation.property(), report);
                case Verdict.BrokenLink brokenLink ->
                        failedReportsByName.putIfAbsent(brokenLink.property(), report);
                case Verdict.Unreached(var unreachedGoals) ->
                        unreachedGoals.forEach(
                                goal -> failedReportsByName.putIfAbsent(goal, report));
                case Verdict.Deadlock _, Verdict.Failed _, Verdict.HoldsWithin _ ->
                        failedReportsByName.putIfAbsent(CiFindings.SEARCH_NAME, report);
                case Verdict.Holds _ -> {}
            }
        }

        private CiFinding searchFinding(Map<String, Report> failedReportsByName) {
            var report = failedReportsByName.get(CiFindings.SEARCH_NAME);
            if (report == null) {
                return checkResult.report().exploredAll()
                        ? CiFinding.of(CiFindings.SEARCH_NAME, Outcome.HOLDS, "")
                        : CiFinding.of(
                                CiFindings.SEARCH_NAME,
                                Outcome.UNDECIDED,
                                "The search stopped at a violation.");
            }
            boolean followsViolation =
                    checkResult.report().remarks().further().contains(report.verdict());
            return entries()
                    .failedSearch(
                            report.verdict(),
                            followsViolation
                                    ? new VerdictSentence(report, startsFromTrace)
                                            .describeFurtherResult()
                                            .toString()
                                    : verdictSentence(report));
        }

        private CiFinding claimFinding(ClaimType claim, Map<String, Report> failedReportsByName) {
            var claimName = claim.name();

            var report = failedReportsByName.get(claimName);
            if (report != null) {
                return entries().failedClaim(claim, report.verdict(), verdictSentence(report));
            }
            var outcome = claimOutcome(claimName);
            var message =
                    switch (outcome) {
                        case HOLDS -> AssumptionText.sentencesFor(List.of(claim)).strip();
                        case ERROR -> "";
                        case FAILS ->
                                "The claim is violated. Run check --property "
                                        + claimName
                                        + " to see the counterexample.";
                        case UNDECIDED -> "Not decided: %s.".formatted(undecidedReason());
                    };
            return entries().claim(claim, outcome, message);
        }

        private String undecidedReason() {
            return checkResult.report().verdict() instanceof Verdict.HoldsWithin partialVerdict
                            && partialVerdict.limit() == Verdict.Limit.UNSUPPORTED
                    ? VerdictSentence.describeLimitCause(partialVerdict.limit())
                    : "the search stopped early";
        }

        /// Returns the outcome of a claim for which no counterexample was found. An invariant
        /// is reported as holding only if the search explored all states.
        private Outcome claimOutcome(String claimName) {
            var livenessVerdict =
                    checkResult.claimResults().stream()
                            .filter(claimResult -> claimResult.claimName().equals(claimName))
                            .map(LivenessClaimResult::verdict)
                            .findFirst();
            if (livenessVerdict.isPresent()) {
                return switch (livenessVerdict.get()) {
                    case LivenessVerdict.Holds _ -> Outcome.HOLDS;
                    case LivenessVerdict.Violated _, LivenessVerdict.BrokenProofChain _ ->
                            Outcome.FAILS;
                    case LivenessVerdict.Undecided _ -> Outcome.UNDECIDED;
                };
            }
            boolean isDecided =
                    checkResult.report().goals().containsKey(claimName)
                            || (checkResult.report().exploredAll()
                                    && !checkResult.undecidedClaimNames().contains(claimName));
            return isDecided ? Outcome.HOLDS : Outcome.UNDECIDED;
        }

        private String verdictSentence(Report report) {
            return new VerdictSentence(report, startsFromTrace).fullSentence().toString();
        }

        private CiFindings entries() {
            return new CiFindings(loadedModel, checkResult.stalls());
        }
    }
}
