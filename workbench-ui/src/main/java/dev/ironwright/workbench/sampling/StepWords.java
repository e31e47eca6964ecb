package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.reduction.Interleaving;
import dev.ironwright.invariants.reduction.Obligation;
import dev.ironwright.invariants.reduction.Reduction;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.ReductionText;
import dev.ironwright.workbench.claims.Reason;
import dev.ironwright.workbench.claims.Reason.Style;
import dev.ironwright.workbench.run.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Reports whether a random interleaving of a trace's sends and receives reduces to atomic
/// steps.
final class StepWords {

    private StepWords() {}

    static List<Reason> of(Subject subject, Trace trace, long seed) {
        var network = subject.instance().setup().network();
        var refusal = Interleaving.refusal(trace, network);
        if (refusal.isPresent()) {
            return List.of(
                    Reason.of(
                            Style.CAUTION,
                            "This trace cannot be reduced to atomic steps: " + refusal.get()),
                    Reason.of(
                            Style.TEXT,
                            "Reduction requires hosts that communicate only by messages."));
        }
        var log = Interleaving.of(trace, network, new SplittableRandom(seed));
        var text = new ReductionText(AnsiStyle.NONE);
        var breach = Obligation.breach(log);
        if (breach.isPresent()) {
            return written(
                    Reason.of(Style.BAD, "The trace is not reducible"), text.lines(breach.get()));
        }
        var reduced = Reduction.of(log);
        return written(
                Reason.of(Style.GOOD, text.sentence(log, reduced)), text.lines(log, reduced));
    }

    private static List<Reason> written(Reason first, List<String> text) {
        var lines = new ArrayList<Reason>();
        lines.add(first);
        for (var line : text) {
            if (!line.isBlank()) {
                lines.add(Reason.of(line.startsWith(" ") ? Style.CODE : Style.HEADING, line));
            }
        }
        return lines;
    }
}
