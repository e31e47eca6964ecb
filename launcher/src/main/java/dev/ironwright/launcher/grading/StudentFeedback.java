package dev.ironwright.launcher.grading;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.CounterexampleWriter;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.text.DocumentTextRenderer;
import dev.ironwright.protocols.loader.Sources;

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
        var detailLines =
                new ArrayList<>(
                        DocumentTextRenderer.UNCOLOURED.renderLines(documentBuilder.build()));
        while (!detailLines.isEmpty() && detailLines.getLast().isBlank()) {
            detailLines.removeLast();
        }
        var verdictSentence = new VerdictSentence(report).fullSentence().toString();
        return new LevelOutcome(verdict.label(), verdictSentence, hint(level), detailLines);
    }

    /// Returns feedback that reveals only the names of the failed claims.
    LevelOutcome withNamesOnly(LabLevel level) {
        var failedClaimList = String.join(", ", failedClaimNames());
        var verdictSentence =
                switch (checkResult.report().verdict()) {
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
        return new LevelOutcome(
                checkResult.report().verdict().label(), verdictSentence, hint(level), List.of());
    }

    private String hint(LabLevel level) {
        var verdictLabel = Stream.of(checkResult.report().verdict().label());
        return level.firstHintFor(
                Stream.concat(failedClaimNames().stream(), verdictLabel).toList());
    }

    /// Returns the names of the violated claims or unreached goals.
    List<String> failedClaimNames() {
        return switch (checkResult.report().verdict()) {
            case Verdict.Violated safetyViolation -> List.of(safetyViolation.property());
            case Verdict.NotLive livenessViolation -> List.of(livenessViolation.property());
            case Verdict.BrokenLink brokenLink -> List.of(brokenLink.property());
            case Verdict.Unreached(var unreachedGoals) -> unreachedGoals;
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    List.of();
        };
    }
}
