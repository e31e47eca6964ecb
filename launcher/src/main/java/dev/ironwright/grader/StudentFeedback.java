package dev.ironwright.grader;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.CounterexampleWriter;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.text.DocumentTextRenderer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Turns the result of a check into feedback for a student.
record StudentFeedback(LivenessReport checkResult, Sources sources) {

    /// Returns full feedback, with the counterexample or the reason why a goal is unreachable.
    LevelOutcome withCounterexample(LabLevel level) {
        var report = checkResult.report();
        var verdict = report.verdict();
        var documentBuilder = new DocumentBuilder();
        var counterexamples = new CounterexampleWriter(report.instance(), sources, documentBuilder);
        counterexamples.addCounterexample(report, false);
        checkResult.goalObstacles().forEach(counterexamples::addGoalObstacle);
        // A student cannot use mayStop.
        var verdictSentence =
                new VerdictSentence(report)
                        .fullSentence()
                        .toString()
                        .replace(VerdictSentence.MAY_STOP_ADVICE, "");
        return new LevelOutcome(
                        verdict.label(),
                        verdictSentence,
                        hint(level, verdict),
                        render(documentBuilder))
                .withFirstTraceOf(documentBuilder.build(), report.instance())
                .withCompletion(LevelOutcome.Completion.of(verdict));
    }

    /// Returns the feedback for walks that found a failure or ran out of time.
    static LevelOutcome ofFailedWalks(LabLevel level, SimulationDocument simulation) {
        var walkReport = simulation.walkReport();
        var verdict = walkReport.verdict();
        var summary = withNamesOnly(level, verdict);
        if (level.usesHiddenClaims() || verdict instanceof Verdict.HoldsWithin) {
            return summary;
        }
        var documentBuilder = new DocumentBuilder();
        new CounterexampleWriter(simulation.instance(), simulation.sources(), documentBuilder)
                .addCounterexample(
                        verdict, "Counterexample from a random walk", walkReport.shrunkFrom());
        return new LevelOutcome(
                        summary.verdict(),
                        summary.message(),
                        summary.hint(),
                        render(documentBuilder))
                .withFirstTraceOf(documentBuilder.build(), simulation.instance());
    }

    private static List<String> render(DocumentBuilder documentBuilder) {
        var lines =
                new ArrayList<>(
                        DocumentTextRenderer.UNCOLOURED.renderLines(documentBuilder.build()));
        while (!lines.isEmpty() && lines.getLast().isBlank()) {
            lines.removeLast();
        }
        return lines;
    }

    /// Returns feedback that reveals only the names of the failed claims.
    LevelOutcome withNamesOnly(LabLevel level) {
        return withNamesOnly(level, checkResult.report().verdict());
    }

    private static LevelOutcome withNamesOnly(LabLevel level, Verdict verdict) {
        var failedClaimList = String.join(", ", failedClaimNames(verdict));
        var verdictSentence =
                switch (verdict) {
                    case Verdict.Holds _ -> "Holds.";
                    case Verdict.HoldsWithin _ ->
                            "The search reached a limit before it was complete.";
                    case Verdict.Violated _ -> "Violated: " + failedClaimList + ".";
                    case Verdict.NotLive _, Verdict.BrokenLink _ ->
                            "Not live: " + failedClaimList + ".";
                    case Verdict.Deadlock _ -> "Deadlock.";
                    case Verdict.Unreached _ -> "Not reached: " + failedClaimList + ".";
                    case Verdict.Failed _ -> "An action or claim failed at run time.";
                };
        return new LevelOutcome(verdict.label(), verdictSentence, hint(level, verdict), List.of())
                .withCompletion(LevelOutcome.Completion.of(verdict));
    }

    /// Returns whether the check ran out of time or memory.
    boolean isUngraded() {
        return LevelOutcome.Completion.of(checkResult.report().verdict())
                != LevelOutcome.Completion.GRADED;
    }

    private static String hint(LabLevel level, Verdict verdict) {
        var verdictLabel = Stream.of(verdict.label());
        return level.firstHintFor(
                Stream.concat(failedClaimNames(verdict).stream(), verdictLabel).toList());
    }

    /// Returns the names of the violated claims or unreached goals.
    List<String> failedClaimNames() {
        return failedClaimNames(checkResult.report().verdict());
    }

    private static List<String> failedClaimNames(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated safetyViolation -> List.of(safetyViolation.property());
            case Verdict.NotLive livenessViolation -> List.of(livenessViolation.property());
            case Verdict.BrokenLink brokenLink -> List.of(brokenLink.property());
            case Verdict.Unreached(var unreachedGoals) -> unreachedGoals;
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    List.of();
        };
    }
}
