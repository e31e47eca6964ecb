package dev.ironwright.invariants.internal.induct;

import static dev.ironwright.invariants.report.Words.count;

import com.google.common.collect.Multimaps;

import dev.ironwright.invariants.induction.InductionAnswer;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.RelevantPart;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.protocols.At;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Builds the report of an induction check: a matrix of invariants and actions, and the
/// counterexamples to induction.
public record InductionDocument(InductionReport result) {

    /// Reports a check that ended before it could start, for the given reason.
    public static Document undecided(String reason) {
        var out = new DocumentBuilder();
        out.warn(reason);
        return out.build(List.of(Sentence.careful("unknown", ": nothing was decided")));
    }

    public Document full() {
        var out = new DocumentBuilder();
        addMatrix(out);
        addOverview(out);
        result.matrix().forEach(consecution -> addCounterexample(consecution, out));
        for (var each : result.implications()) {
            if (each.answer() instanceof InductionAnswer.Broken(var example)) {
                addCounterexample(
                        "The invariants do not imply " + each.property(),
                        "violates " + each.property(),
                        example,
                        out);
            }
        }
        return out.build(List.of(verdict()));
    }

    /// Returns the report without the matrix and its counterexamples.
    public Document summary() {
        var out = new DocumentBuilder();
        addOverview(out);
        return out.build(List.of(verdict()));
    }

    /// Reports whether one action preserves one invariant.
    public Document cell(Consecution consecution) {
        var out = new DocumentBuilder();
        var status = status(consecution.answer());
        out.heading(consecution.invariant() + " after " + consecution.action());
        out.text(
                status.mood(),
                1,
                "%s (%s, %s)"
                        .formatted(
                                status.text(),
                                count(consecution.cases(), "transition"),
                                Words.duration(consecution.time())));
        if (consecution.answer() instanceof InductionAnswer.Unknown(var reason)) {
            out.text(reason);
        }
        addCounterexample(consecution, out);
        return out.build();
    }

    public static DocumentBlock.Text status(InductionAnswer answer) {
        return status(
                answer instanceof InductionAnswer.Broken, answer instanceof InductionAnswer.Holds);
    }

    private static DocumentBlock.Text status(boolean broken, boolean holds) {
        if (broken) {
            return DocumentBlock.Text.of(Severity.BAD, "BROKEN");
        }
        return holds
                ? DocumentBlock.Text.of(Severity.GOOD, "holds")
                : DocumentBlock.Text.of(Severity.CAUTION, "unknown");
    }

    /// Returns whether an invariant holds in the initial states.
    public DocumentBlock.Text initially(String invariant) {
        return result.initiation().stream()
                .filter(it -> it.invariant().equals(invariant))
                .findFirst()
                .map(it -> status(it.failure().isPresent(), it.undecided().isEmpty()))
                .orElse(DocumentBlock.Text.of(""));
    }

    private void addMatrix(DocumentBuilder out) {
        var actions = result.matrix().stream().map(Consecution::action).distinct().toList();
        var header = new ArrayList<>(List.of("", "initially"));
        header.addAll(actions);
        header.add("time");
        var rows = new ArrayList<List<DocumentBlock.Text>>();
        Multimaps.index(result.matrix(), Consecution::invariant)
                .asMap()
                .forEach((name, consecutions) -> {
                    var row =
                            new ArrayList<>(List.of(DocumentBlock.Text.of(name), initially(name)));
                    actions.forEach(_ -> row.add(DocumentBlock.Text.of("")));
                    consecutions.forEach(
                            it -> row.set(2 + actions.indexOf(it.action()), status(it.answer())));
                    var time =
                            consecutions.stream()
                                    .map(Consecution::time)
                                    .reduce(Duration.ZERO, Duration::plus);
                    row.add(DocumentBlock.Text.of(Words.duration(time)));
                    rows.add(row);
                });
        out.table(header, rows);
        out.gap();
    }

    private void addOverview(DocumentBuilder out) {
        for (var each : result.implications()) {
            var status = status(each.answer());
            out.text(
                    status.mood(),
                    1,
                    "implies %s: %s  %s"
                            .formatted(
                                    each.property(), status.text(), Words.duration(each.time())));
        }
        if (!result.sizes().isEmpty()) {
            out.text(
                    "About 10^%d type-correct states, reachable or not"
                            .formatted(result.states().toString().length() - 1));
            out.items(
                    "Domain sizes",
                    result.sizes().stream()
                            .map(it -> it.what() + ": " + count(it.values()))
                            .toList());
        }
        domains(result.domains(), out);
        result.copies().forEach(each -> out.text(each.words()));
        refinements(result, out);
        dependencies(result.needs(), out);
        result.undecided()
                .forEach((reason, what) ->
                        out.warn(
                                reason.replaceFirst("\\.$", "")
                                        + ". Undecided: "
                                        + String.join("; ", what)));
        for (var each : result.initiation()) {
            each.failure()
                    .ifPresent(failure ->
                            out.text(
                                    Severity.BAD,
                                    1,
                                    each.invariant()
                                            + " is false initially: "
                                            + Calls.of(result.instance()).text(failure.tuple())));
        }
    }

    private void addCounterexample(Consecution consecution, DocumentBuilder out) {
        if (consecution.answer() instanceof InductionAnswer.Broken(var example)) {
            addCounterexample(
                    consecution.action() + " breaks " + consecution.invariant(),
                    "breaks %s by %s".formatted(consecution.invariant(), consecution.action()),
                    example,
                    out);
        }
    }

    private void addCounterexample(
            String caption, String title, Counterexample example, DocumentBuilder out) {
        var instance = result.instance();
        var reachabilityText =
                switch (example.reach()) {
                    case Reach.Reachable _ -> " from a reachable state";
                    case Reach.Unreachable _ -> " from an unreachable state";
                    case Reach.Unknown _ -> " from a state that may be unreachable";
                };
        var detail =
                example.tuple().map(Calls.of(instance)::text).or(example::explanation).orElse("");
        out.add(
                new DocumentBlock.Steps(
                        caption + "," + reachabilityText,
                        instance,
                        new TitledTrace(
                                example.trace(),
                                "not-inductive",
                                title + reachabilityText,
                                detail)));
        example.tuple()
                .ifPresent(it ->
                        out.text(Severity.BAD, 1, "false: " + ModelWords.tuple(it, instance)));
        example.explanation().ifPresent(out::text);
        if (!example.pattern().isEmpty()) {
            out.text("Relevant parts of the state:");
        }
        example.pattern().forEach(part -> out.detail(describeRelevantPart(part)));
        switch (example.reach()) {
            case Reach.Reachable(var trace) -> {
                out.add(
                        new DocumentBlock.Steps(
                                "This is a bug, as this trace from an initial state shows",
                                instance,
                                new TitledTrace(trace, "violated", title, detail)));
                return;
            }
            case Reach.Unreachable(long states) ->
                    out.text(
                            "The state is unreachable within the bounds (%s explored)."
                                            .formatted(count(states, "state"))
                                    + " Strengthen the invariants to exclude it.");
            case Reach.Unknown(var reason) -> out.text("Reachability is unknown: " + reason + ".");
        }
        if (example.skeleton().isEmpty()) {
            out.text(example.advice());
        } else {
            out.text("Suggested invariant, which holds in all explored states:");
            out.code(example.skeleton());
        }
        out.gap();
    }

    private static String describeRelevantPart(RelevantPart part) {
        return switch (part) {
            case RelevantPart.Part(var what, var value, var irrelevantFields) ->
                    what
                            + " = "
                            + ValueText.of(value instanceof At<?> at ? at.state() : value)
                            + describeIrrelevantFields(irrelevantFields);
            case RelevantPart.Present(var packet, var irrelevantFields) ->
                    "in the network: "
                            + ValueText.of(packet)
                            + describeIrrelevantFields(irrelevantFields);
            case RelevantPart.Missing(long candidates) ->
                    "absent: " + count(candidates, "candidate") + " that would satisfy the claim";
        };
    }

    private static String describeIrrelevantFields(Set<String> fields) {
        return fields.isEmpty()
                ? ""
                : ", for any value of " + Words.list(fields.stream().sorted().toList());
    }

    private Sentence verdict() {
        var statistics =
                count(result.problems(), "solver call") + ", " + Words.duration(result.elapsed());
        if (result.isRefuted()) {
            return Sentence.bad("not inductive", ": " + statistics);
        }
        var assumptionNote = result.assumptions().isEmpty() ? "" : ", under the listed assumptions";
        return result.isInductive()
                ? Sentence.good(
                        "inductive",
                        " within the bounds"
                                + qualifier(result.domains())
                                + assumptionNote
                                + ": "
                                + statistics)
                : Sentence.careful("unknown", ": not everything was decided; " + statistics);
    }

    static void domains(List<FieldDomain> domains, DocumentBuilder out) {
        out.items(
                "Domains derived from exploration",
                domains.stream()
                        .filter(it -> !it.restricted())
                        .map(it -> it.field() + ": " + it.values())
                        .toList());
        domains.stream()
                .filter(FieldDomain::restricted)
                .forEach(it ->
                        out.warn(
                                "the domain of %s is too large, so it has %s"
                                        .formatted(
                                                it.field(), it.values().replaceFirst("\\.$", ""))));
    }

    /// Returns the words that limit a verdict to the domains that were used.
    static String qualifier(List<FieldDomain> domains) {
        if (domains.stream().anyMatch(FieldDomain::restricted)) {
            return " and the restricted domains";
        }
        return domains.isEmpty() ? "" : " and the derived domains";
    }

    static void refinements(InductionReport report, DocumentBuilder out) {
        report.refinements()
                .forEach((name, answer) -> {
                    var hint = ". Add --property %s to induct ".formatted(name);
                    switch (answer) {
                        case InductionAnswer.Holds _ ->
                                out.text(
                                        Severity.GOOD,
                                        1,
                                        "refinement " + name + " follows from the invariants");
                        case InductionAnswer.Broken _ ->
                                out.text(
                                        Severity.CAUTION,
                                        1,
                                        "refinement "
                                                + name
                                                + " does not follow from these invariants"
                                                + hint
                                                + "to see why.");
                        case InductionAnswer.Unknown(var reason) ->
                                out.text(
                                        "refinement "
                                                + name
                                                + " was not checked: "
                                                + reason.replaceFirst("\\.$", "")
                                                + ".");
                    }
                });
    }

    static void dependencies(Map<String, List<String>> dependencies, DocumentBuilder out) {
        if (dependencies.values().stream()
                .anyMatch(requiredInvariants -> !requiredInvariants.isEmpty())) {
            out.heading("Dependencies");
            dependencies.forEach(
                    (name, requiredInvariants) -> out.items(name + " needs", requiredInvariants));
        }
    }
}
