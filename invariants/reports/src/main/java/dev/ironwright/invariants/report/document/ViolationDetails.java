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

    private static final int MAX_BRIEF_FAILURES = 5;

    /// Adds the first few failing tuples of each claim, unless the verdict already covers them.
    void brief(Verdict.Violated violated) {
        violated.beside().ifPresent(run -> addRefinementTable(run, violated.trace()));
        var brokenClaims = new StateClaims(instance).broken(violated.trace());
        boolean needsNoDetails =
                brokenClaims.size() == 1
                        && brokenClaims.getFirst().count() == 1
                        && brokenClaims.getFirst().tuples().getFirst().why() instanceof Why.Plainly;
        if (!needsNoDetails) {
            brokenClaims.forEach(claim -> addBrokenClaim(claim, false));
        }
    }

    /// Adds every recorded tuple with its values, starting with those of the named claim.
    public void full(Verdict.Violated violated, String firstClaimName) {
        violated.beside()
                .filter(_ -> violated.property().equals(firstClaimName))
                .ifPresent(run -> addRefinementTable(run, violated.trace()));
        new StateClaims(instance)
                .broken(violated.trace()).stream()
                        .sorted(
                                Comparator.comparing(
                                        claim -> !claim.property().equals(firstClaimName)))
                        .forEach(claim -> addBrokenClaim(claim, true));
    }

    private void addBrokenClaim(BrokenClaim claim, boolean full) {
        out.heading(
                "%s is false for %s at the end of the trace"
                        .formatted(claim.property(), count(claim.count(), "tuple")));
        var shownFailures =
                full ? claim.tuples() : claim.tuples().stream().limit(MAX_BRIEF_FAILURES).toList();
        for (var failure : shownFailures) {
            var values = Calls.of(instance).arguments(failure.tuple());
            if (full && !values.isEmpty() && !(failure.why() instanceof Why.NoOrder)) {
                out.code(String.join("\n", values));
            } else {
                out.text(ModelWords.tuple(failure.tuple(), instance));
            }
            addExplanation(failure.why());
        }
        if (claim.count() > shownFailures.size()) {
            out.text("and " + count(claim.count() - shownFailures.size(), "more tuple"));
        }
    }

    private void addExplanation(Why explanation) {
        switch (explanation) {
            case Why.Plainly() -> {}
            case Why.ByParts(var parts) -> parts.forEach(this::addConjunctResult);
            case Why.WrongWitness(var chosenWitness, var validWitness) ->
                    out.text(
                            Severity.BAD,
                            2,
                            "Wrong witness: the claim chose %s, but %s is a valid witness."
                                    .formatted(
                                            chosenWitness.map(ValueText::of).orElse("none"),
                                            ValueText.of(validWitness)));
            case Why.NoWitness(var chosenWitness, var candidates) ->
                    out.text(
                            Severity.BAD,
                            2,
                            "No witness: the claim chose %s, and a search of %s found no valid witness."
                                    .formatted(
                                            chosenWitness.map(ValueText::of).orElse("none"),
                                            count(candidates, "candidate")));
            case Why.NoOrder history -> addHistory(history);
        }
    }

    private void addConjunctResult(Why.PartVerdict part) {
        switch (part.answer()) {
            case FALSE -> out.text(Severity.BAD, 2, "false: " + part.name());
            case TRUE -> out.text(Severity.GOOD, 2, "true: " + part.name());
            case SAYS_NOTHING -> out.detail("vacuously true: " + part.name());
            case NOT_ASKED -> out.detail("not evaluated: " + part.name());
        }
    }

    private void addHistory(Why.NoOrder history) {
        var failingResponse = history.stuck();
        var possibleResults =
                history.possible().stream().map(ValueText::of).collect(joining(" or "));
        out.add(new DocumentBlock.History(history));
        out.text(
                Severity.BAD,
                2,
                "No sequential order explains this history: client%d's %s returned %s, but %s."
                        .formatted(
                                failingResponse.client(),
                                ValueText.call(failingResponse.call()),
                                ValueText.of(failingResponse.result()),
                                possibleResults.isEmpty()
                                        ? "no result is valid"
                                        : "could only return " + possibleResults));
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

    private void addRefinementTable(AbstractRun run, Trace trace) {
        var states = run.states();
        var rows = new ArrayList<List<DocumentBlock.Text>>();
        for (int i = 0; i < states.size(); i++) {
            var step =
                    i == 0
                            ? "start"
                            : TraceEvent.of(trace.transitions().get(i - 1).step(), instance)
                                    .words();
            var specificationStep =
                    i == 0
                            ? "start"
                            : i <= run.steps().size()
                                    ? describeActions(run.steps().get(i - 1))
                                    : "";
            boolean unchanged = i > 0 && states.get(i).equals(states.get(i - 1));
            rows.add(
                    List.of(
                            DocumentBlock.Text.of(String.valueOf(TraceTree.number(i))),
                            DocumentBlock.Text.of(step),
                            i == states.size() - 1
                                    ? DocumentBlock.Text.of(Severity.BAD, "not allowed")
                                    : DocumentBlock.Text.of(specificationStep),
                            DocumentBlock.Text.of(unchanged ? "" : describeState(states.get(i)))));
        }
        out.heading("The trace mapped to the specification");
        out.table(List.of("", "protocol", "specification", "abstract state"), rows);
        out.heading(
                run.beginsWrong()
                        ? "Closest initial states of the specification"
                        : "Steps that the specification allows instead, closest first");
        for (var allowedStep : run.nearest()) {
            var name =
                    run.beginsWrong()
                            ? describeState(allowedStep.after())
                            : describeActions(allowedStep.actions());
            out.text(
                    name
                            + ": "
                            + allowedStep.differences().stream()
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

    private static String describeActions(List<Action<?>> actions) {
        return actions.isEmpty()
                ? "stutter"
                : actions.stream().map(ValueText::call).collect(joining(", then "));
    }

    private static String describeState(Object state) {
        return ValueText.loosely(Trees.of(state));
    }
}
