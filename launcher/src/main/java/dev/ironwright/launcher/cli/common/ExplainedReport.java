package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Trace;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.operations.code.Correction;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.explain.Explainer;
import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.text.ExplanationText;
import dev.ironwright.reports.text.OverviewText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Prints a report. Below each counterexample, it adds an overview and explains the violated claim.
public record ExplainedReport(Console console, Loaded model) {

    public void print(ReportDocument document) {
        var explainer = new Explainer(model, this::reportFailure);
        var pending = new ArrayList<DocumentBlock>();
        for (var block : document.body()) {
            pending.add(block);
            if (block instanceof DocumentBlock.FullTrace(_, var instance, var trace)
                    && (needsExplanation(trace)
                            || trace.trace().length() > TraceOverview.MIN_FOLDED_STEPS)) {
                // The explanation needs the compiler, which the trace must not wait for.
                console.print(new ReportDocument(pending, List.of(), List.of()));
                console.out().flush();
                pending.clear();
                // The overview runs the model while the explanation is compiled.
                Supplier<Optional<Explanation>> explain =
                        () ->
                                needsExplanation(trace)
                                        ? explainer.explainClaim(
                                                instance, trace.trace(), claimName(trace))
                                        : Optional.empty();
                var explanation =
                        CompletableFuture.supplyAsync(explain, Thread.ofPlatform().daemon()::start);
                var subject =
                        new TraceOverview.Subject(
                                instance,
                                trace.trace(),
                                trace.claimName(),
                                trace.loopStartIndex(),
                                trace.stall());
                console.print(
                        new OverviewText(console.outStyle())
                                .formatLines(subject, Optional.empty()));
                console.out().flush();
                explanation.join().ifPresent(it -> printExplanation(claimName(trace), it));
            }
            if (block instanceof DocumentBlock.FullTrace(_, var instance, var trace)) {
                pending.addAll(rejectedStep(instance, trace.withinBounds()));
            }
        }
        console.print(new ReportDocument(pending, document.warnings(), document.conclusion()));
    }

    /// For a seeded bug, names the first step that the corrected model rejects, if there is one.
    public List<DocumentBlock> rejectedStep(Instance instance, Trace trace) {
        if (!console.processEnvironment().explainsViolations()) {
            return List.of();
        }
        return Correction.of(model, instance, trace)
                .filter(it -> it.rejectedIndex().isPresent())
                .map(it ->
                        List.<DocumentBlock>of(
                                DocumentBlock.Text.of(it.describe()),
                                new DocumentBlock.VerticalGap()))
                .orElse(List.of());
    }

    /// The report itself explains refinements and histories, which the checker decides.
    private boolean needsExplanation(TitledTrace trace) {
        return console.processEnvironment().explainsViolations()
                && trace.verdictLabel().equals("violated")
                && trace.claimName().isPresent()
                && model.model()
                        .claim(claimName(trace))
                        .filter(it -> !it.is(Refinement.class) && !it.is(Linearizable.class))
                        .isPresent();
    }

    private static String claimName(TitledTrace trace) {
        return trace.claimName().orElseThrow();
    }

    private void printExplanation(String claimName, Explanation explanation) {
        var lines = new ExplanationText(console.outStyle()).formatLines(claimName, explanation);
        if (!lines.isEmpty()) {
            console.print(lines);
            console.print("");
        }
    }

    private void reportFailure(Throwable failure) {
        if (console.processEnvironment().isDebugEnabled()) {
            console.printErr("The claim cannot be explained: " + failure);
        }
    }
}
