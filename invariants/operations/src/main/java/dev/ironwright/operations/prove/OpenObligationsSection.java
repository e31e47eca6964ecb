package dev.ironwright.operations.prove;

import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.prover.OpenObligation;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.solver.Answer;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.TitledTrace;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The part of a proof's report that lists the open obligations and shows their counterexamples.
record OpenObligationsSection(
        List<ProofFindings.Failure> failures, Sources sources, DocumentBuilder out) {
    private static final int MAX_SHOWN_COUNTEREXAMPLES = 3;
    private static final int MAX_SHOWN_CALLS = 5;

    void addList() {
        if (!failures.isEmpty()) {
            out.addHeading("Open obligations");
        }
        for (var failure : failures) {
            out.addText(
                    Severity.BAD, 1, failure.obligation().description() + ": " + statusOf(failure));
            addFailedCheck(failure, 2);
        }
    }

    void addFailedCheck(ProofFindings.Failure failure, int indent) {
        failure.failedCheck()
                .ifPresent(it -> out.addText(Severity.BAD, indent, "Not proved that " + it + "."));
    }

    static String statusOf(ProofFindings.Failure failure) {
        return switch (failure.answer()) {
            case SAT ->
                    failure.isConfirmed()
                            ? "has a counterexample, confirmed by the compiled model"
                            : "has a counterexample, not confirmed";
            case RESOURCE_LIMIT -> "the solver reached its resource limit";
            case UNKNOWN -> "the solver cannot decide it";
            case UNSAT -> throw new IllegalArgumentException("not open: " + failure);
        };
    }

    /// Shows the first few counterexamples, starting with those in which a step breaks a claim.
    void addCounterexamples() {
        var explained =
                failures.stream()
                        .filter(it -> it.counterexample().isPresent())
                        .sorted(Comparator.comparing(it -> !it.breaksClaim()))
                        .toList();
        explained.stream().limit(MAX_SHOWN_COUNTEREXAMPLES).forEach(this::addCounterexample);
        if (explained.size() > MAX_SHOWN_COUNTEREXAMPLES) {
            out.addText(
                    "To see the counterexamples of another claim, "
                            + Advice.SHOW_OTHER_CLAIM.text()
                            + ".");
        }
    }

    void addCounterexample(ProofFindings.Failure failure) {
        var counterexample = failure.counterexample().orElseThrow();
        var instance = counterexample.size().instance();
        var action = failure.obligation().actionName().orElseThrow();
        var claim = failure.obligation().claimName();
        String effect;
        if (failure.breaksClaim()) {
            effect = "breaks " + claim.orElseThrow();
        } else if (counterexample.isConfirmed()) {
            effect = "fails";
        } else {
            effect = claim.map(name -> "might break " + name).orElse("might fail");
        }
        var origin = " from a state that may be unreachable";
        var caption = action + " " + effect + ProofDocument.boundsPhrase(instance) + "," + origin;
        var title = effect + " in " + action + origin;
        if (failure.obligation().isImplication()) {
            title = "in which the lemmas of " + claim.orElseThrow() + " hold";
            caption =
                    "A state "
                            + title
                            + ProofDocument.boundsPhrase(instance)
                            + ", which may be unreachable";
        }
        var detail =
                counterexample
                        .violatedClaim()
                        .map(CallFormatter.of(instance)::formatCall)
                        .orElse("");
        var trace = new TitledTrace(counterexample.trace(), "not-inductive", title, detail);
        out.addGap();
        out.add(
                new DocumentBlock.FullTrace(
                        caption, instance, claim.map(trace::about).orElse(trace)));
        counterexample
                .violatedClaim()
                .ifPresent(it ->
                        out.addText(
                                Severity.BAD,
                                1,
                                "false: " + ModelDescriptions.formatClaimInstance(it, instance)));
        counterexample.error().ifPresent(it -> out.add(new DocumentBlock.ModelError(it, sources)));
        if (!counterexample.hiddenLemmas().isEmpty()) {
            out.addItems(
                    "Invariants that exclude this state, but are not in the claim's @Proof",
                    counterexample.hiddenLemmas());
        }
        if (!counterexample.isConfirmed()) {
            out.addText("The compiled model does not confirm this counterexample.");
        }
        for (var call : counterexample.unrealCalls().stream().limit(MAX_SHOWN_CALLS).toList()) {
            var arguments = String.join(", ", Values.map(call.arguments(), ValueText::of));
            out.addText(
                    "The solver assumes that %s(%s) returns %s. The real result differs."
                            .formatted(call.name(), arguments, ValueText.of(call.result())));
        }
        out.addGap();
    }

    /// Shows the lemmas that an induction check suggests for the open obligations.
    void addSuggestedLemmas(InductionReport induction) {
        var obligations = failures.stream().map(ProofFindings.Failure::obligation).toList();
        var lemmas = new HashSet<String>();
        for (var result : induction.consecutionResults()) {
            var obligation =
                    new OpenObligation(
                            Optional.of(result.invariantName()), Optional.of(result.actionName()));
            if (obligations.contains(obligation)
                    && result.outcome() instanceof ObligationOutcome.Broken(var counterexample)
                    && !counterexample.suggestedLemma().isEmpty()
                    && lemmas.add(counterexample.suggestedLemma())) {
                out.addText(
                        "This invariant holds in the states explored%s. It excludes some counterexamples to \"%s\", though perhaps not the one shown:"
                                .formatted(
                                        ProofDocument.boundsPhrase(induction.instance()),
                                        obligation.description()));
                out.addCode(counterexample.suggestedLemma());
                out.addGap();
            }
        }
    }

    /// Returns the next step after a failure for which no step is known to break a claim.
    static String adviceFor(ProofFindings.Failure failure) {
        if (!failure.loops().isEmpty() && !failure.isConfirmed()) {
            return "The solver knows the variables of a loop (%s) only from the assert statements at the start of its body. Even true ones may be too weak: assert all that the next iteration and the code after the loop need. Otherwise a lemma%s is missing, or a longer run has a bug."
                    .formatted(
                            String.join(", ", failure.loops()),
                            failure.dependsOnOpaqueCode() ? " or a Contract" : "");
        }
        if (failure.dependsOnOpaqueCode() && !failure.isConfirmed()) {
            return "The solver knows the results of opaque code only from contracts. If the claim"
                    + " depends on them, add a Contract, weaken its requires(), or prove that by"
                    + " a lemma. Otherwise add a lemma that excludes the step.";
        }
        var action = failure.obligation().actionName();
        if (action.isEmpty()) {
            return "This may be false at other bounds, and lemmas cannot help. Search at the bounds"
                    + " that you suspect"
                    + Advice.SEARCH_AT_BOUNDS.text()
                    + ".";
        }
        if (action.get().equals(EnvironmentSteps.STUTTERING)) {
            return "Make the claim allow a step that changes nothing.";
        }
        if (failure.counterexample().isPresent()) {
            return failure.counterexample().get().isConfirmed()
                    ? "The step fails in the state shown. Add a lemma that excludes this state, or"
                            + " a guard to the action. If the claims have @Proof annotations, name"
                            + " that lemma in a @Proof of the action."
                    : "The translation is less precise than the model in the state shown: it"
                            + " ignores opaque code, the order of collections, early exits from"
                            + " streams, and refinements by several steps. Avoid those, or exclude"
                            + " the state by a lemma. If the code uses none, please report a bug.";
        }
        return failure.answer() == Answer.SAT
                ? "It reports a counterexample, but no small one was found"
                        + Advice.SEED_CANNOT_HELP.text()
                        + ". Search at the large bounds that you suspect"
                        + Advice.SEARCH_AT_BOUNDS.text()
                        + ". If the claim depends on counting, see \"Sizes of sets\" in"
                        + " the manual's proof reference."
                : "It gave up, and no small counterexample was found. Split the claim into smaller"
                        + " lemmas,"
                        + Advice.TRY_ANOTHER_SEED.text()
                        + " or search at the large bounds that you"
                        + " suspect"
                        + Advice.SEARCH_AT_BOUNDS.text()
                        + ".";
    }
}
