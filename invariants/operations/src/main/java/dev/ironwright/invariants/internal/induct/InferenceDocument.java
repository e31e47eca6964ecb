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
        if (result.outcome() instanceof InferenceOutcome.Inductive found) {
            if (!found.lemmas().isEmpty()) {
                out.heading(
                        "Add these lemmas to " + result.instance().model().type().getSimpleName());
            }
            for (var lemma : found.lemmas()) {
                out.gap();
                out.code(lemma.source());
            }
            InductionDocument.dependencies(found.needs(), out);
        }
        return finish(out);
    }

    /// Returns the report without the lemmas.
    public Document summary() {
        return finish(new DocumentBuilder());
    }

    /// Describes one lemma: its source, its dependencies and the counterexample that it excludes.
    public Document lemma(InferenceOutcome.InferredLemma lemma) {
        var out = new DocumentBuilder();
        out.code(lemma.source());
        if (result.outcome() instanceof InferenceOutcome.Inductive found) {
            out.items("Needs", found.needs().getOrDefault(lemma.name(), List.of()));
            out.items(
                    "Needed by",
                    List.copyOf(
                            Maps.filterValues(found.needs(), it -> it.contains(lemma.name()))
                                    .keySet()));
        }
        lemma.excludes().ifPresent(breach -> breach("Without this lemma, ", breach, out));
        return out.build();
    }

    private Document finish(DocumentBuilder out) {
        var time = Words.duration(result.elapsed());
        var subject = Words.list(result.properties());
        return out.build(
                List.of(
                        switch (result.outcome()) {
                            case InferenceOutcome.Inductive found -> inductive(found, out);
                            case InferenceOutcome.Violated violated -> {
                                violation(violated, out);
                                yield Sentence.bad(
                                        "violated",
                                        ": %s is false in a reachable state, so no lemma can help; %s"
                                                .formatted(violated.property(), time));
                            }
                            case InferenceOutcome.NoInvariant(
                                            var breach,
                                            var reach,
                                            var unsafe) -> {
                                breach("No lemma excludes the state from which ", breach, out);
                                advice(reach, out);
                                unsafe.stream()
                                        .limit(MAX_LISTED)
                                        .forEach(each -> exploration(each, out));
                                yield Sentence.bad(
                                        "not inductive",
                                        ": no lemmas of the supported form were found for %s%s; %s"
                                                .formatted(
                                                        subject, otherBoundsRemark(unsafe), time));
                            }
                            case InferenceOutcome.Unknown(var why, var breach) -> {
                                breach.ifPresent(it ->
                                        breach(
                                                "No simple lemma excludes the state from which ",
                                                it,
                                                out));
                                out.warn(why);
                                yield Sentence.careful(
                                        "unknown", ": no inductive invariant was found; " + time);
                            }
                        }));
    }

    /// Returns a remark for the verdict if a property is violated at other bounds.
    private String otherBoundsRemark(List<InferenceOutcome.Exploration> explored) {
        return explored.stream()
                .filter(it -> !Collections.disjoint(it.violated(), result.properties()))
                .findFirst()
                .map(it -> " (but violated at " + bounds(it.instance()) + ")")
                .orElse("");
    }

    private void violation(InferenceOutcome.Violated violated, DocumentBuilder out) {
        var instance = result.instance();
        var verdict = new Verdict.Violated(violated.property(), violated.tuple(), violated.trace());
        out.add(
                new DocumentBlock.Steps(
                        "This is a bug, as this trace from an initial state shows",
                        instance,
                        TitledTrace.of(instance, verdict).orElseThrow()));
        out.text(Severity.BAD, 1, "false: " + ModelWords.tuple(violated.tuple(), instance));
    }

    private void breach(String lead, InferenceOutcome.Breach breach, DocumentBuilder out) {
        var title =
                "breaks %s by %s from a state that may be unreachable"
                        .formatted(breach.claim(), breach.action());
        var bounds =
                breach.instance().bounds().equals(result.instance().bounds())
                        ? ""
                        : ", at " + bounds(breach.instance());
        out.add(
                new DocumentBlock.Steps(
                        lead + breach.action() + " breaks " + breach.claim() + bounds,
                        breach.instance(),
                        new TitledTrace(
                                breach.trace(),
                                "not-inductive",
                                title,
                                breach.escape().orElse(""))));
        breach.lemma()
                .ifPresent(text ->
                        out.text("%s was tried as a lemma: %s".formatted(breach.claim(), text)));
        breach.escape().ifPresent(how -> out.text("The step leaves the domains: " + how + "."));
    }

    private static void advice(Reach reach, DocumentBuilder out) {
        switch (reach) {
            case Reach.Unreachable(long states) ->
                    out.text(
                            "The properties hold in all %s."
                                    .formatted(Words.count(states, "reachable state")));
            case Reach.Unknown(var why) -> out.text("No violation was found, but " + why + ".");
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

    private Sentence inductive(InferenceOutcome.Inductive found, DocumentBuilder out) {
        var evidence = found.evidence();
        out.heading("Evidence");
        out.items("Inductive at", abridged(evidence.inductive()));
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
        evidence.validated().forEach(each -> exploration(each, out));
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
                .ifPresent(why ->
                        out.warn(
                                "induct did not confirm the printed lemmas: "
                                        + why.replaceFirst("\\.$", "")));
        out.items("Never in flight twice, by the lemmas", found.singleCopies());
        InductionDocument.domains(found.domains(), out);
        if (!evidence.minimal()) {
            out.warn("the search for unnecessary lemmas did not finish");
        }
        return Sentence.good(
                "inductive",
                " within the bounds%s, not proved for all sizes: %s with %s%s, %s"
                        .formatted(
                                InductionDocument.qualifier(found.domains()),
                                Words.list(result.properties()),
                                Words.count(found.lemmas().size(), "lemma"),
                                otherBoundsRemark(evidence.validated()),
                                Words.duration(result.elapsed())));
    }

    private static List<String> abridged(List<Instance> all) {
        var listed = new ArrayList<String>();
        all.stream().limit(MAX_LISTED).forEach(each -> listed.add(bounds(each)));
        if (all.size() > MAX_LISTED) {
            listed.add(Words.count(all.size() - MAX_LISTED, "more instance"));
        }
        return listed;
    }

    private static void exploration(InferenceOutcome.Exploration each, DocumentBuilder out) {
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
