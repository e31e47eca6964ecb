package dev.ironwright.launcher.cli;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.CounterexampleText;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.report.text.LivenessText;
import dev.ironwright.launcher.cli.ModelChoice.Ready;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.CheckText;
import dev.ironwright.launcher.text.CoverageText;
import dev.ironwright.launcher.text.EstimateText;
import dev.ironwright.launcher.text.ObstacleText;

import java.util.ArrayList;
import java.util.Optional;

/// Prints a check as text: the trace first, the verdict last.
record CheckTextOutput(Console console, ParsedOptions given) implements CheckOutput {

    @Override
    public void begin(Ready ready, CheckRequest request) {
        console.say(
                new CheckText(console.ink())
                        .header(ready.spec(), ready.instance(), request.again()));
        ready.loaded().warnings().forEach(each -> console.note(each.render()));
        console.say("");
        console.out().flush();
    }

    @Override
    public void end(
            Ready ready, LivenessReport found, Optional<JsonObject> trace, Optional<String> note) {
        var report = found.report();
        var style = console.ink();
        var coverage = new CoverageText(report, style);
        if (given.has("--coverage")) {
            console.say(coverage.lines());
            console.say("");
            console.say(coverage.totality());
            console.say("");
        }
        var further = new Further(ready, report).reports();
        tell(ready, report);
        further.forEach(each -> tell(ready, each));
        for (var obstacle : found.obstacles()) {
            console.say(new ObstacleText(ready.instance(), style).lines(obstacle));
            console.say("");
        }
        figures(report);
        size(report);
        symmetry(report.symmetry());
        console.say(new LivenessText(ready.instance(), style).claims(found));
        undecided(found);
        order(report.partialOrder());
        console.say(coverage.warnings());
        note.ifPresentOrElse(line -> console.say("  " + line), () -> hint(report.verdict()));
        console.say("");
        console.say(LineWrapper.fold(style.sentence(new VerdictSentence(report).all()), "  "));
        further.forEach(each ->
                console.say(
                        LineWrapper.fold(
                                style.sentence(new VerdictSentence(each).further()), "  ")));
        if (report.plan().keepsGoing()) {
            console.say(LineWrapper.fold(new VerdictSentence(report).rest(), "  "));
        }
    }

    private void tell(Ready ready, Report report) {
        console.say(
                new CounterexampleText(ready.instance(), ready.loaded().sources(), console.ink())
                        .lines(report, given.has("--from")));
    }

    private void figures(Report report) {
        console.say(new CheckText(console.ink()).figures(report.census(), report.plan()));
        report.goals()
                .forEach((goal, way) ->
                        console.say(
                                "  goal %s is met after %s"
                                        .formatted(goal, Words.count(way.length() - 1L, "step"))));
    }

    private void size(Report report) {
        report.remarks()
                .forecast()
                .ifPresent(it ->
                        console.say(
                                LineWrapper.fold(
                                        "  too large? "
                                                + EstimateText.inAll(it)
                                                + "; ./ironwright estimate says what makes them"
                                                + " many",
                                        "  ")));
    }

    private void symmetry(SymmetryUse use) {
        if (!use.equals(SymmetryUse.NONE)) {
            console.say(
                    LineWrapper.fold(
                            "  symmetry " + (use.reduced() ? "on" : "off") + ": " + use.why(),
                            "  "));
        }
    }

    /// Goals that a limit left open are named by the verdict.
    private void undecided(LivenessReport found) {
        var undecided = new ArrayList<>(found.undecided());
        found.claims().stream()
                .filter(claim -> !claim.truncations().isEmpty())
                .forEach(claim -> undecided.remove(claim.claim()));
        if (found.report().verdict() instanceof Verdict.HoldsWithin(var _, var _, var unreached)) {
            undecided.removeAll(unreached);
        }
        if (!undecided.isEmpty()) {
            var names = Words.list(undecided);
            console.say(
                    LineWrapper.fold(
                            "  not decided, since the search ended before: " + names, "    "));
        }
    }

    private void order(PartialOrderUse use) {
        if (!use.equals(PartialOrderUse.NONE)) {
            var on = use.reduced() ? "on" : "off";
            console.say(LineWrapper.fold("  partial order %s: %s".formatted(on, use.why()), "  "));
        }
    }

    private void hint(Verdict verdict) {
        if (verdict.counterexample().isPresent()) {
            console.say(
                    "  "
                            + console.ink().faint("keep it: ")
                            + "--trace bug.itf.json, for ./ironwright trace bug.itf.json"
                            + " or the window");
        }
    }
}
