package dev.ironwright.reports.document;

import static dev.ironwright.reports.TextFormat.formatCount;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.BrokenClaim;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Why;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTrees;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Explains a safety violation: which claims are false, for which arguments, and why.
public record ViolationDetails(Instance instance, DocumentBuilder out) {

    private static final int MAX_BRIEF_FAILURES = 5;

    /// Adds the first few failing tuples of each claim, unless the verdict already covers them.
    void addBriefDetails(Verdict.Violated violation) {
        addTiming(violation);
        violation
                .beside()
                .ifPresent(specificationRun ->
                        addRefinementTable(specificationRun, violation.trace()));
        var brokenClaims = new StateClaims(instance).broken(violation.trace());
        boolean needsNoDetails =
                brokenClaims.size() == 1
                        && brokenClaims.getFirst().count() == 1
                        && brokenClaims.getFirst().tuples().getFirst().why() instanceof Why.Plainly;
        if (!needsNoDetails) {
            brokenClaims.forEach(brokenClaim -> addBrokenClaim(brokenClaim, false));
        }
    }

    /// Adds every recorded tuple with its values, starting with those of the named claim.
    public void addFullDetails(Verdict.Violated violation, String firstClaimName) {
        addTiming(violation);
        violation
                .beside()
                .filter(_ -> violation.property().equals(firstClaimName))
                .ifPresent(specificationRun ->
                        addRefinementTable(specificationRun, violation.trace()));
        new StateClaims(instance)
                .broken(violation.trace()).stream()
                        .sorted(
                                Comparator.comparing(brokenClaim ->
                                        !brokenClaim.property().equals(firstClaimName)))
                        .forEach(brokenClaim -> addBrokenClaim(brokenClaim, true));
    }

    /// Adds the time limits that the trace keeps, and the deadline that it misses.
    private void addTiming(Verdict.Violated violation) {
        var assumptions = instance.model().claim(violation.property()).map(ClaimType::timeLimits);
        for (var assumption : assumptions.orElse(List.of())) {
            var bounds = Collections.nCopies(assumption.components().size(), instance.bounds());
            var limits = (Timely) Records.construct(assumption.record(), bounds.toArray());
            out.addHeading("The execution keeps the time limits");
            out.addText(
                    Severity.GOOD,
                    1,
                    "%s: %sthe period is %s, and the delay is %s."
                            .formatted(
                                    assumption.name(),
                                    limits.start() > 0
                                            ? "from tick " + limits.start() + " on, "
                                            : "",
                                    formatCount(limits.period(), "tick"),
                                    formatCount(limits.delay(), "tick")));
        }
        var all = instance.model().claim(violation.property()).map(ClaimType::assumptions);
        for (var assumption :
                Values.filter(all.orElse(List.of()), it -> it.is(LimitedSkew.class))) {
            var bounds = Collections.nCopies(assumption.components().size(), instance.bounds());
            var limit = (LimitedSkew) Records.construct(assumption.record(), bounds.toArray());
            var skew = formatCount(limit.skew(), "tick");
            out.addText(Severity.GOOD, 1, assumption.name() + ": the skew is " + skew + ".");
        }
        if (violation.tuple() instanceof Deadline deadline) {
            var host = deadline.clock();
            out.addText(
                    Severity.BAD,
                    1,
                    "The work is due at tick %s, but is still pending when the clock of %s reads %s."
                            .formatted(deadline.due(), host, deadline.time().clock(host)));
        }
        if (violation.tuple() instanceof Timed) {
            boolean limitsDelivery = instance.setup().fairness().contains(new Fairness.Delivery());
            out.addDetail(
                    "Only fair steps have a limit."
                            + (limitsDelivery
                                    ? ""
                                    : " Without fairDelivery in the setup, the delay applies to no"
                                            + " packet."));
        }
    }

    private void addBrokenClaim(BrokenClaim brokenClaim, boolean showsAllDetails) {
        out.addHeading(
                "%s is false for %s at the end of the trace"
                        .formatted(
                                brokenClaim.property(), formatCount(brokenClaim.count(), "tuple")));
        var shownFailures =
                showsAllDetails
                        ? brokenClaim.tuples()
                        : brokenClaim.tuples().stream().limit(MAX_BRIEF_FAILURES).toList();
        for (var failure : shownFailures) {
            var argumentTexts = CallFormatter.of(instance).formatArguments(failure.tuple());
            if (showsAllDetails
                    && !argumentTexts.isEmpty()
                    && !(failure.why() instanceof Why.NoOrder)) {
                out.addCode(String.join("\n", argumentTexts));
            } else {
                out.addText(ModelDescriptions.formatClaimInstance(failure.tuple(), instance));
            }
            addExplanation(failure.why());
        }
        if (brokenClaim.count() > shownFailures.size()) {
            out.addText(
                    "and " + formatCount(brokenClaim.count() - shownFailures.size(), "more tuple"));
        }
    }

    private void addExplanation(Why explanation) {
        switch (explanation) {
            case Why.Plainly() -> {}
            case Why.ByParts(var conjunctResults) ->
                    conjunctResults.forEach(this::addConjunctResult);
            case Why.WrongWitness(var chosenWitness, var validWitness) ->
                    out.addText(
                            Severity.BAD,
                            2,
                            "Wrong witness: the claim chose %s, but %s is a valid witness."
                                    .formatted(
                                            chosenWitness.map(ValueText::of).orElse("none"),
                                            ValueText.of(validWitness)));
            case Why.NoWitness(var chosenWitness, var candidateCount) ->
                    out.addText(
                            Severity.BAD,
                            2,
                            "No witness: the claim chose %s, and a search of %s found no valid witness."
                                    .formatted(
                                            chosenWitness.map(ValueText::of).orElse("none"),
                                            formatCount(candidateCount, "candidate")));
            case Why.NoOrder history -> addHistory(history);
        }
    }

    private void addConjunctResult(Why.PartVerdict conjunctResult) {
        switch (conjunctResult.answer()) {
            case FALSE -> out.addText(Severity.BAD, 2, "false: " + conjunctResult.name());
            case TRUE -> out.addText(Severity.GOOD, 2, "true: " + conjunctResult.name());
            case SAYS_NOTHING -> out.addDetail("vacuously true: " + conjunctResult.name());
            case NOT_ASKED -> out.addDetail("not evaluated: " + conjunctResult.name());
        }
    }

    private void addHistory(Why.NoOrder history) {
        var failingResponse = history.stuck();
        var possibleResults =
                history.possible().stream().map(ValueText::of).collect(joining(" or "));
        out.add(new DocumentBlock.HistoryTimeline(history));
        out.addText(
                Severity.BAD,
                2,
                "No sequential order explains this history: client%s's %s returned %s, but %s."
                        .formatted(
                                failingResponse.client(),
                                ValueText.formatAsCall(failingResponse.call()),
                                ValueText.of(failingResponse.result()),
                                possibleResults.isEmpty()
                                        ? "no result is valid"
                                        : "could only return " + possibleResults));
        var validOrderText =
                history.order().stream()
                        .map(it ->
                                "client%s's %s"
                                        .formatted(it.client(), ValueText.formatAsCall(it.call())))
                        .collect(joining(", then "));
        out.addDetail(
                validOrderText.isEmpty()
                        ? "No operation precedes it."
                        : "A valid order of the earlier operations: " + validOrderText + ".");
        out.addDetail("The state at that point is " + ValueText.of(history.state()) + ".");
    }

    private void addRefinementTable(AbstractRun specificationRun, Trace trace) {
        var abstractStates = specificationRun.states();
        var tableRows = new ArrayList<List<DocumentBlock.Text>>();
        for (int i = 0; i < abstractStates.size(); i++) {
            var protocolStepText =
                    i == 0
                            ? "start"
                            : TraceEvent.of(trace.transitions().get(i - 1).step(), instance)
                                    .describe();
            var specificationStep =
                    i == 0
                            ? "start"
                            : i <= specificationRun.steps().size()
                                    ? describeActions(specificationRun.steps().get(i - 1))
                                    : "";
            boolean isStateUnchanged =
                    i > 0 && abstractStates.get(i).equals(abstractStates.get(i - 1));
            tableRows.add(
                    List.of(
                            DocumentBlock.Text.of(String.valueOf(TraceTree.displayNumber(i))),
                            DocumentBlock.Text.of(protocolStepText),
                            i == abstractStates.size() - 1
                                    ? DocumentBlock.Text.of(Severity.BAD, "not allowed")
                                    : DocumentBlock.Text.of(specificationStep),
                            DocumentBlock.Text.of(
                                    isStateUnchanged ? "" : describeState(abstractStates.get(i)))));
        }
        out.addHeading("The trace mapped to the specification");
        out.addTable(List.of("", "protocol", "specification", "abstract state"), tableRows);
        out.addHeading(
                specificationRun.beginsWrong()
                        ? "Closest initial states of the specification"
                        : "Steps that the specification allows instead, closest first");
        for (var allowedStep : specificationRun.nearest()) {
            var stepLabel =
                    specificationRun.beginsWrong()
                            ? describeState(allowedStep.after())
                            : describeActions(allowedStep.actions());
            out.addText(
                    stepLabel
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
                : actions.stream().map(ValueText::formatAsCall).collect(joining(", then "));
    }

    private static String describeState(Object state) {
        return ValueText.formatFieldsOnly(ValueTrees.of(state));
    }
}
