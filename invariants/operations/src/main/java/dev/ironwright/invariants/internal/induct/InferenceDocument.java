package dev.ironwright.invariants.internal.induct;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Builds the report of an inference: the lemmas, their dependencies, and what was shown.
public record InferenceDocument(InferenceResult result) {

    private static final int MAX_LISTED = 5;

    public Document full() {
        var out = new DocumentBuilder();
        if (result.outcome() instanceof InferenceOutcome.Inductive inductiveResult) {
            if (!inductiveResult.lemmas().isEmpty()) {
                out.heading(
                        "Add these lemmas to " + result.instance().model().type().getSimpleName());
            }
            for (var lemma : inductiveResult.lemmas()) {
                out.gap();
                out.code(lemma.source());
            }
            InductionDocument.dependencies(inductiveResult.needs(), out);
        }
        return buildWithVerdict(out);
    }

    /// Returns the report without the lemmas.
    public Document summary() {
        return buildWithVerdict(new DocumentBuilder());
    }

    /// Describes one lemma: its source, its dependencies and the counterexample that it excludes.
    public Document lemma(InferenceOutcome.InferredLemma lemma) {
        var out = new DocumentBuilder();
        out.code(lemma.source());
        if (result.outcome() instanceof InferenceOutcome.Inductive inductiveResult) {
            out.items("Needs", inductiveResult.needs().getOrDefault(lemma.name(), List.of()));
            out.items(
                    "Needed by",
                    List.copyOf(
                            Maps.filterValues(
                                            inductiveResult.needs(),
                                            it -> it.contains(lemma.name()))
                                    .keySet()));
        }
        lemma.excludes()
                .ifPresent(counterexample ->
                        addCounterexample("Without this lemma, ", counterexample, out));
        return out.build();
    }

    private Document buildWithVerdict(DocumentBuilder out) {
        var time = Words.duration(result.elapsed());
        var subject = Words.list(result.properties());
        return out.build(
                List.of(
                        switch (result.outcome()) {
                            case InferenceOutcome.Inductive inductiveResult ->
                                    describeInductive(inductiveResult, out);
                            case InferenceOutcome.Violated violated -> {
                                addViolation(violated, out);
                                yield Sentence.bad(
                                        "violated",
                                        ": %s is false in a reachable state, so no lemma can help; %s"
                                                .formatted(violated.property(), time));
                            }
                            case InferenceOutcome.NoInvariant(
                                            var counterexample,
                                            var reachability,
                                            var unsafeInstances) -> {
                                addCounterexample(
                                        "No lemma excludes the state from which ",
                                        counterexample,
                                        out);
                                addAdvice(reachability, out);
                                unsafeInstances.stream()
                                        .limit(MAX_LISTED)
                                        .forEach(each -> addExploration(each, out));
                                yield Sentence.bad(
                                        "not inductive",
                                        ": no lemmas of the supported form were found for %s%s; %s"
                                                .formatted(
                                                        subject,
                                                        otherBoundsRemark(unsafeInstances),
                                                        time));
                            }
                            case InferenceOutcome.Unknown(var reason, var counterexample) -> {
                                counterexample.ifPresent(it ->
                                        addCounterexample(
                                                "No simple lemma excludes the state from which ",
                                                it,
                                                out));
                                out.warn(reason);
                                yield Sentence.careful(
                                        "unknown", ": no inductive invariant was found; " + time);
                            }
                        }));
    }

    /// Returns a remark for the verdict if a property is violated at other bounds.
    private String otherBoundsRemark(List<InferenceOutcome.Exploration> explorations) {
        return explorations.stream()
                .filter(it -> !Collections.disjoint(it.violated(), result.properties()))
                .findFirst()
                .map(it -> " (but violated at " + bounds(it.instance()) + ")")
                .orElse("");
    }

    private void addViolation(InferenceOutcome.Violated violated, DocumentBuilder out) {
        var instance = result.instance();
        var verdict = new Verdict.Violated(violated.property(), violated.tuple(), violated.trace());
        out.add(
                new DocumentBlock.Steps(
                        "This is a bug, as this trace from an initial state shows",
                        instance,
                        TitledTrace.of(instance, verdict).orElseThrow()));
        out.text(Severity.BAD, 1, "false: " + ModelWords.tuple(violated.tuple(), instance));
    }

    private void addCounterexample(
            String captionPrefix, InferenceOutcome.Breach counterexample, DocumentBuilder out) {
        var title =
                "breaks %s by %s from a state that may be unreachable"
                        .formatted(counterexample.claim(), counterexample.action());
        var bounds =
                counterexample.instance().bounds().equals(result.instance().bounds())
                        ? ""
                        : ", at " + bounds(counterexample.instance());
        out.add(
                new DocumentBlock.Steps(
                        captionPrefix
                                + counterexample.action()
                                + " breaks "
                                + counterexample.claim()
                                + bounds,
                        counterexample.instance(),
                        new TitledTrace(
                                counterexample.trace(),
                                "not-inductive",
                                title,
                                counterexample.escape().orElse(""))));
        counterexample
                .lemma()
                .ifPresent(text ->
                        out.text(
                                "%s was tried as a lemma: %s"
                                        .formatted(counterexample.claim(), text)));
        counterexample
                .escape()
                .ifPresent(escapeDescription ->
                        out.text("The step leaves the domains: " + escapeDescription + "."));
    }

    private static void addAdvice(Reach reachability, DocumentBuilder out) {
        switch (reachability) {
            case Reach.Unreachable(long states) ->
                    out.text(
                            "The properties hold in all %s."
                                    .formatted(Words.count(states, "reachable state")));
            case Reach.Unknown(var reason) ->
                    out.text("No violation was found, but " + reason + ".");
            case Reach.Reachable _ -> {}
        }
        out.text(
                "A lemma compares up to three hosts, packets, variables or elements of their"
                    + " collections. It cannot require that a host or packet exists, count hosts or"
                    + " packets, or depend on their order. Add a helper method for a missing term,"
                    + " or write an invariant that excludes this state and name it with"
                    + " --property.");
    }

    private static String bounds(Instance instance) {
        var settings = ModelWords.settings(ModelWords.bounds(instance));
        return settings.isEmpty() ? "the only instance" : settings;
    }

    private Sentence describeInductive(
            InferenceOutcome.Inductive inductiveResult, DocumentBuilder out) {
        var evidence = inductiveResult.evidence();
        out.heading("Evidence");
        out.items("Inductive at", abridgedBounds(evidence.inductive()));
        evidence.refuted()
                .ifPresent(it ->
                        out.warn(
                                "the lemmas are not inductive at "
                                        + bounds(it)
                                        + ", and no others were found for these bounds"));
        out.text(
                "Learned from %s of %s"
                        .formatted(
                                Words.count(
                                        evidence.learned().stream()
                                                .mapToLong(InferenceOutcome.Exploration::states)
                                                .sum(),
                                        "state"),
                                Words.count(evidence.learned().size(), "instance")));
        evidence.validated().forEach(each -> addExploration(each, out));
        if (evidence.validated().isEmpty()) {
            out.text("No further bounds were explored");
        }
        result.confirmation()
                .filter(InductionReport::isInductive)
                .ifPresent(report -> {
                    out.text(
                            Severity.GOOD,
                            1,
                            "induct confirms the printed lemmas at " + bounds(result.instance()));
                    InductionDocument.refinements(report, out);
                });
        result.unconfirmed()
                .ifPresent(reason ->
                        out.warn(
                                "induct did not confirm the printed lemmas: "
                                        + reason.replaceFirst("\\.$", "")));
        out.items("Never in flight twice, by the lemmas", inductiveResult.singleCopies());
        InductionDocument.domains(inductiveResult.domains(), out);
        if (!evidence.minimal()) {
            out.warn("the search for unnecessary lemmas did not finish");
        }
        return Sentence.good(
                "inductive",
                " within the bounds%s, not proved for all sizes: %s with %s%s, %s"
                        .formatted(
                                InductionDocument.qualifier(inductiveResult.domains()),
                                Words.list(result.properties()),
                                Words.count(inductiveResult.lemmas().size(), "lemma"),
                                otherBoundsRemark(evidence.validated()),
                                Words.duration(result.elapsed())));
    }

    private static List<String> abridgedBounds(List<Instance> instances) {
        var boundsTexts = new ArrayList<String>();
        instances.stream().limit(MAX_LISTED).forEach(each -> boundsTexts.add(bounds(each)));
        if (instances.size() > MAX_LISTED) {
            boundsTexts.add(Words.count(instances.size() - MAX_LISTED, "more instance"));
        }
        return boundsTexts;
    }

    private static void addExploration(InferenceOutcome.Exploration each, DocumentBuilder out) {
        if (each.violated().isEmpty()) {
            out.text(
                    "True in %s%s at %s, which was not used for learning"
                            .formatted(
                                    each.complete() ? "all " : "a sample of ",
                                    Words.count(each.states(), "state"),
                                    bounds(each.instance())));
        } else {
            out.warn(
                    "a reachable state at %s violates %s. Run check with these bounds to see a trace"
                            .formatted(bounds(each.instance()), Words.list(each.violated())));
        }
    }
}
