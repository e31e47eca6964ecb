package dev.ironwright.launcher.grading;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.Counterexamples;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.protocols.loader.Sources;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Turns the result of a check into feedback for a student.
record Feedback(LivenessReport result, Sources sources) {

    /// Returns full feedback, with the counterexample or the reason why a goal is unreachable.
    Outcome withCounterexample(Level level) {
        var report = result.report();
        var verdict = report.verdict();
        var out = new DocumentBuilder();
        var examples = new Counterexamples(report.instance(), sources, out);
        examples.add(report, false);
        result.obstacles().forEach(examples::obstacle);
        var detail = new ArrayList<>(DocumentText.PLAIN.lines(out.build()));
        while (!detail.isEmpty() && detail.getLast().isBlank()) {
            detail.removeLast();
        }
        var sentence = new VerdictSentence(report).all().toString();
        return new Outcome(verdict.label(), sentence, hint(level), detail);
    }

    /// Returns feedback that reveals only the names of the failed claims.
    Outcome hidden(Level level) {
        var names = String.join(", ", names());
        var sentence =
                switch (result.report().verdict()) {
                    case Verdict.Holds _ -> "Holds.";
                    case Verdict.HoldsWithin _ ->
                            "The search reached a limit before it was complete.";
                    case Verdict.Violated _ -> "Violated: " + names + ".";
                    case Verdict.NotLive _, Verdict.BrokenLink _ -> "Not live: " + names + ".";
                    case Verdict.Deadlock _ -> "Deadlock.";
                    case Verdict.Unreached _ -> "Not reached: " + names + ".";
                    case Verdict.Failed _ -> "An action or claim failed at run time.";
                };
        return new Outcome(result.report().verdict().label(), sentence, hint(level), List.of());
    }

    private String hint(Level level) {
        var verdict = Stream.of(result.report().verdict().label());
        return level.hint(Stream.concat(names().stream(), verdict).toList());
    }

    /// Returns the names of the violated claims or unreached goals.
    List<String> names() {
        return switch (result.report().verdict()) {
            case Verdict.Violated violated -> List.of(violated.property());
            case Verdict.NotLive live -> List.of(live.property());
            case Verdict.BrokenLink chain -> List.of(chain.property());
            case Verdict.Unreached(var goals) -> goals;
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    List.of();
        };
    }
}
