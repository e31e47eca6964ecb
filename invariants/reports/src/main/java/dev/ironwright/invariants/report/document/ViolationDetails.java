package dev.ironwright.invariants.report.document;

import static dev.ironwright.invariants.report.Words.count;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.BrokenClaim;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Why;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Explains a safety violation: which claims are false, for which arguments, and why.
public record ViolationDetails(Instance instance, DocumentBuilder out) {

    private static final int BRIEF_TUPLES = 5;

    /// Adds the first few failing tuples of each claim, unless the verdict already covers them.
    void brief(Verdict.Violated violated) {
        violated.beside().ifPresent(run -> refinement(run, violated.trace()));
        var broken = new StateClaims(instance).broken(violated.trace());
        boolean needsNoDetails =
                broken.size() == 1
                        && broken.getFirst().count() == 1
                        && broken.getFirst().tuples().getFirst().why() instanceof Why.Plainly;
        if (!needsNoDetails) {
            broken.forEach(claim -> claim(claim, false));
        }
    }

    /// Adds every recorded tuple with its values, starting with those of the named claim.
    public void full(Verdict.Violated violated, String first) {
        violated.beside()
                .filter(_ -> violated.property().equals(first))
                .ifPresent(run -> refinement(run, violated.trace()));
        new StateClaims(instance)
                .broken(violated.trace()).stream()
                        .sorted(Comparator.comparing(claim -> !claim.property().equals(first)))
                        .forEach(claim -> claim(claim, true));
    }

    private void claim(BrokenClaim claim, boolean full) {
        out.heading(
                "%s is false for %s at the end of the trace"
                        .formatted(claim.property(), count(claim.count(), "tuple")));
        var shown = full ? claim.tuples() : claim.tuples().stream().limit(BRIEF_TUPLES).toList();
        for (var failing : shown) {
            var values = Calls.of(instance).arguments(failing.tuple());
            if (full && !values.isEmpty() && !(failing.why() instanceof Why.NoOrder)) {
                out.code(String.join("\n", values));
            } else {
                out.text(ModelWords.tuple(failing.tuple(), instance));
            }
            cause(failing.why());
        }
        if (claim.count() > shown.size()) {
            out.text("and " + count(claim.count() - shown.size(), "more tuple"));
        }
    }

    private void cause(Why why) {
        switch (why) {
            case Why.Plainly() -> {}
            case Why.ByParts(var parts) -> parts.forEach(this::part);
            case Why.WrongWitness(var chosen, var other) ->
                    out.text(
                            Severity.BAD,
                            2,
                            "Wrong witness: the claim chose %s, but %s is a valid witness."
                                    .formatted(
                                            chosen.map(ValueText::of).orElse("none"),
                                            ValueText.of(other)));
            case Why.NoWitness(var chosen, var candidates) ->
                    out.text(
                            Severity.BAD,
                            2,
                            "No witness: the claim chose %s, and a search of %s found no valid witness."
                                    .formatted(
                                            chosen.map(ValueText::of).orElse("none"),
                                            count(candidates, "candidate")));
            case Why.NoOrder history -> history(history);
        }
    }

    private void part(Why.PartVerdict part) {
        switch (part.answer()) {
            case FALSE -> out.text(Severity.BAD, 2, "false: " + part.name());
            case TRUE -> out.text(Severity.GOOD, 2, "true: " + part.name());
            case SAYS_NOTHING -> out.detail("vacuously true: " + part.name());
            case NOT_ASKED -> out.detail("not evaluated: " + part.name());
        }
    }

    private void history(Why.NoOrder history) {
        var failingResponse = history.stuck();
        var possible = history.possible().stream().map(ValueText::of).collect(joining(" or "));
        out.add(new DocumentBlock.History(history));
        out.text(
                Severity.BAD,
                2,
                "No sequential order explains this history: client%d's %s returned %s, but %s."
                        .formatted(
                                failingResponse.client(),
                                ValueText.call(failingResponse.call()),
                                ValueText.of(failingResponse.result()),
                                possible.isEmpty()
                                        ? "no result is valid"
                                        : "could only return " + possible));
        var order =
                history.order().stream()
                        .map(it ->
                                "client%d's %s".formatted(it.client(), ValueText.call(it.call())))
                        .collect(joining(", then "));
        out.detail(
                order.isEmpty()
                        ? "No operation precedes it."
                        : "A valid order of the earlier operations: " + order + ".");
        out.detail("The state at that point is " + ValueText.of(history.state()) + ".");
    }

    private void refinement(AbstractRun run, Trace trace) {
        var states = run.states();
        var rows = new ArrayList<List<DocumentBlock.Text>>();
        for (int i = 0; i < states.size(); i++) {
            var step =
                    i == 0
                            ? "start"
                            : TraceEvent.of(trace.transitions().get(i - 1).step(), instance)
                                    .words();
            var mapped =
                    i == 0 ? "start" : i <= run.steps().size() ? calls(run.steps().get(i - 1)) : "";
            boolean unchanged = i > 0 && states.get(i).equals(states.get(i - 1));
            rows.add(
                    List.of(
                            DocumentBlock.Text.of(String.valueOf(TraceTree.number(i))),
                            DocumentBlock.Text.of(step),
                            i == states.size() - 1
                                    ? DocumentBlock.Text.of(Severity.BAD, "not allowed")
                                    : DocumentBlock.Text.of(mapped),
                            DocumentBlock.Text.of(unchanged ? "" : fields(states.get(i)))));
        }
        out.heading("The trace mapped to the specification");
        out.table(List.of("", "protocol", "specification", "abstract state"), rows);
        out.heading(
                run.beginsWrong()
                        ? "Closest initial states of the specification"
                        : "Steps that the specification allows instead, closest first");
        for (var attempt : run.nearest()) {
            var name = run.beginsWrong() ? fields(attempt.after()) : calls(attempt.actions());
            out.text(
                    name
                            + ": "
                            + attempt.differences().stream()
                                    .map(it ->
                                            "%s would be %s, not %s"
                                                    .formatted(
                                                            it.field().isEmpty()
                                                                    ? "the state"
                                                                    : it.field(),
                                                            it.allowed(),
                                                            it.found()))
                                    .collect(joining("; ")));
        }
    }

    private static String calls(List<Action<?>> actions) {
        return actions.isEmpty()
                ? "stutter"
                : actions.stream().map(ValueText::call).collect(joining(", then "));
    }

    private static String fields(Object state) {
        return ValueText.loosely(Trees.of(state));
    }
}
