package dev.ironwright.reports.document;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/// Adds the results of a search for stalls to a report.
public record StallWriter(Instance instance, DocumentBuilder out) {
    private static final String OPENING_WORDS = "Suspected stall: ";

    /// Returns what was observed, in one sentence.
    public static Sentence observation(Instance instance, Stall stall) {
        var origin =
                stall.start() == 0
                        ? "an initial state"
                        : "state " + TraceTree.displayNumber(stall.start()) + " of a trace";
        return Sentence.caution(
                OPENING_WORDS,
                "%s of about %s from %s did not satisfy %s."
                        .formatted(
                                formatCount(stall.runs(), "fair run"),
                                formatCount(stall.runSteps(), "step"),
                                origin,
                                ModelDescriptions.formatClaimInstance(
                                        stall.claimInstance(), instance)));
    }

    /// Returns what was observed, why it decides nothing, and what to do next.
    public static Sentence suspicion(Instance instance, Stall stall) {
        return Sentence.caution(
                OPENING_WORDS,
                observation(instance, stall).text()
                        + " This is not a verdict: no loop was found, and recovery may only be"
                        + " slow. Look in the run for steps that repeat while a term or view"
                        + " grows.");
    }

    /// Adds a warning for each suspected stall.
    public void addSuspicions(StallReport stalls) {
        stalls.suspected().forEach(it -> out.addCaution(suspicion(instance, it)));
    }

    /// Adds the trace of each suspected stall, but only as a link if there is a counterexample.
    public void addSuspectedTraces(StallReport stalls, Verdict verdict) {
        for (var stall : stalls.suspected()) {
            var trace = TitledTrace.of(stall);
            if (verdict.counterexample().isPresent()) {
                out.add(
                        new DocumentBlock.TraceLink(
                                1,
                                "Another trace leads to a suspected stall of %s. Select only that claim to examine it."
                                        .formatted(stall.claimName()),
                                trace));
                continue;
            }
            var caption =
                    "Trace to a suspected stall of %s, followed by %s of a fair run"
                            .formatted(
                                    stall.claimName(),
                                    formatCount(
                                            stall.trace().length() - 1L - stall.start(), "step"));
            out.add(new DocumentBlock.FullTrace(caption, instance, trace));
            addCause(stall.trace(), StallMarks.of(stall));
            new StallHints(instance, stall, out).add();
            out.addGap();
        }
    }

    /// Adds the step after which recovery failed, and the faults that last.
    void addCause(Trace trace, StallMarks marks) {
        out.addText(
                marks.start() == 0
                        ? "No fair run recovered from the initial state."
                        : "No fair run recovered from "
                                + describeStep(instance, trace, marks.start()));
        marks.lastingFaults().stream()
                .sorted(Comparator.comparing(it -> it != marks.start()))
                .forEach(it ->
                        out.addText(
                                it == marks.start()
                                        ? "That fault lasts."
                                        : "Lasting fault at " + describeStep(instance, trace, it)));
    }

    /// Returns a state's number and the step that leads to it, with a full stop.
    public static String describeStep(Instance instance, Trace trace, int stateIndex) {
        var step = trace.transitions().get(stateIndex - 1).step();
        var text = TraceEvent.of(step, instance).describe();

        return "state %s: %s.".formatted(TraceTree.displayNumber(stateIndex), text);
    }

    /// Adds the work of the search, and warns of each undecided claim that it skipped.
    public void addCoverage(StallReport stalls, List<String> undecidedClaims) {
        var searched = Values.filter(stalls.searchedClaims(), undecidedClaims::contains);
        if (!searched.isEmpty()) {
            out.addText(
                    "Searched for stalls of %s in %s."
                            .formatted(
                                    TextFormat.joinWithAnd(searched),
                                    formatCount(stalls.runs(), "fair run")));
        }
        var claimsByReason = new LinkedHashMap<String, List<String>>();
        for (var claim : undecidedClaims) {
            var reason = stalls.skippedClaims().get(claim);
            if (reason != null) {
                claimsByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(claim);
            }
        }
        claimsByReason.forEach((reason, claims) ->
                out.addWarning(
                        "the search for stalls skipped %s: %s"
                                .formatted(TextFormat.joinWithAnd(claims), reason)));
    }
}
