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
    public static Document undecided(String why) {
        var out = new DocumentBuilder();
        out.warn(why);
        return out.build(List.of(Sentence.careful("unknown", ": nothing was decided")));
    }

    public Document full() {
        var out = new DocumentBuilder();
        matrix(out);
        overview(out);
        result.matrix().forEach(cell -> counterexample(cell, out));
        for (var each : result.implications()) {
            if (each.answer() instanceof InductionAnswer.Broken(var found)) {
                counterexample(
                        "The invariants do not imply " + each.property(),
                        "violates " + each.property(),
                        found,
                        out);
            }
        }
        return out.build(List.of(verdict()));
    }

    /// Returns the report without the matrix and its counterexamples.
    public Document summary() {
        var out = new DocumentBuilder();
        overview(out);
        return out.build(List.of(verdict()));
    }

    /// Reports whether one action preserves one invariant.
    public Document cell(Consecution cell) {
        var out = new DocumentBuilder();
        var status = status(cell.answer());
        out.heading(cell.invariant() + " after " + cell.action());
        out.text(
                status.mood(),
                1,
                "%s (%s, %s)"
                        .formatted(
                                status.text(),
                                count(cell.cases(), "transition"),
                                Words.duration(cell.time())));
        if (cell.answer() instanceof InductionAnswer.Unknown(var why)) {
            out.text(why);
        }
        counterexample(cell, out);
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

    private void matrix(DocumentBuilder out) {
        var actions = result.matrix().stream().map(Consecution::action).distinct().toList();
        var header = new ArrayList<>(List.of("", "initially"));
        header.addAll(actions);
        header.add("time");
        var rows = new ArrayList<List<DocumentBlock.Text>>();
        Multimaps.index(result.matrix(), Consecution::invariant)
                .asMap()
                .forEach((name, cells) -> {
                    var row =
                            new ArrayList<>(List.of(DocumentBlock.Text.of(name), initially(name)));
                    actions.forEach(_ -> row.add(DocumentBlock.Text.of("")));
                    cells.forEach(
                            it -> row.set(2 + actions.indexOf(it.action()), status(it.answer())));
                    var time =
                            cells.stream()
                                    .map(Consecution::time)
                                    .reduce(Duration.ZERO, Duration::plus);
                    row.add(DocumentBlock.Text.of(Words.duration(time)));
                    rows.add(row);
                });
        out.table(header, rows);
        out.gap();
    }

    private void overview(DocumentBuilder out) {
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
                .forEach((why, what) ->
                        out.warn(
                                why.replaceFirst("\\.$", "")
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

    private void counterexample(Consecution cell, DocumentBuilder out) {
        if (cell.answer() instanceof InductionAnswer.Broken(var found)) {
            counterexample(
                    cell.action() + " breaks " + cell.invariant(),
                    "breaks %s by %s".formatted(cell.invariant(), cell.action()),
                    found,
                    out);
        }
    }

    private void counterexample(
            String caption, String title, Counterexample found, DocumentBuilder out) {
        var instance = result.instance();
        var from =
                switch (found.reach()) {
                    case Reach.Reachable _ -> " from a reachable state";
                    case Reach.Unreachable _ -> " from an unreachable state";
                    case Reach.Unknown _ -> " from a state that may be unreachable";
                };
        var detail = found.tuple().map(Calls.of(instance)::text).or(found::explanation).orElse("");
        out.add(
                new DocumentBlock.Steps(
                        caption + "," + from,
                        instance,
                        new TitledTrace(found.trace(), "not-inductive", title + from, detail)));
        found.tuple()
                .ifPresent(it ->
                        out.text(Severity.BAD, 1, "false: " + ModelWords.tuple(it, instance)));
        found.explanation().ifPresent(out::text);
        if (!found.pattern().isEmpty()) {
            out.text("Relevant parts of the state:");
        }
        found.pattern().forEach(part -> out.detail(relevant(part)));
        switch (found.reach()) {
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
            case Reach.Unknown(var why) -> out.text("Reachability is unknown: " + why + ".");
        }
        if (found.skeleton().isEmpty()) {
            out.text(found.advice());
        } else {
            out.text("Suggested invariant, which holds in all explored states:");
            out.code(found.skeleton());
        }
        out.gap();
    }

    private static String relevant(RelevantPart part) {
        return switch (part) {
            case RelevantPart.Part(var what, var value, var any) ->
                    what
                            + " = "
                            + ValueText.of(value instanceof At<?> at ? at.state() : value)
                            + forAny(any);
            case RelevantPart.Present(var packet, var any) ->
                    "in the network: " + ValueText.of(packet) + forAny(any);
            case RelevantPart.Missing(long candidates) ->
                    "absent: " + count(candidates, "candidate") + " that would satisfy the claim";
        };
    }

    private static String forAny(Set<String> fields) {
        return fields.isEmpty()
                ? ""
                : ", for any value of " + Words.list(fields.stream().sorted().toList());
    }

    private Sentence verdict() {
        var figures =
                count(result.problems(), "solver call") + ", " + Words.duration(result.elapsed());
        if (result.isRefuted()) {
            return Sentence.bad("not inductive", ": " + figures);
        }
        var assumed = result.assumptions().isEmpty() ? "" : ", under the listed assumptions";
        return result.isInductive()
                ? Sentence.good(
                        "inductive",
                        " within the bounds"
                                + qualifier(result.domains())
                                + assumed
                                + ": "
                                + figures)
                : Sentence.careful("unknown", ": not everything was decided; " + figures);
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
                        case InductionAnswer.Unknown(var why) ->
                                out.text(
                                        "refinement "
                                                + name
                                                + " was not checked: "
                                                + why.replaceFirst("\\.$", "")
                                                + ".");
                    }
                });
    }

    static void dependencies(Map<String, List<String>> needs, DocumentBuilder out) {
        if (needs.values().stream().anyMatch(others -> !others.isEmpty())) {
            out.heading("Dependencies");
            needs.forEach((name, others) -> out.items(name + " needs", others));
        }
    }
}
