package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.or;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Settles;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.solver.ObligationSolver.Premise;
import dev.ironwright.prover.value.Failures;

import java.util.List;

/// Proves one liveness claim by the rule for its kind.
///
/// @param facts the lemmas and assumptions that the claim names
/// @param isOnCycle whether the claim rests on itself through its lemmas
public record LivenessProof(
        Queries queries, SymbolicFairness fairness, List<EventualFact> facts, boolean isOnCycle) {

    /// Attempts the proof.
    ///
    /// @param exampleLinks for a chain, its links at one size
    public LivenessResult attempt(List<String> exampleLinks) {
        var claim = queries.claim();
        assert !isOnCycle || claim.type().is(Timed.class);
        if (!isComposed()
                && queries.refutes("the claim has no tuple", Effort.QUICK, () -> Terms.TRUE)) {
            return LivenessResult.Proved.vacuous(
                    claim, "its @When condition is false, or it ranges over nothing");
        }
        var failure = or(claim.fails(queries.state()), fairness.fails(queries.state()));
        if (!queries.refutes("the conditions run without errors", Effort.FULL, () -> failure)) {
            return new LivenessResult.Open(
                    "a condition or a rank may throw",
                    "Add a guard, or a lemma that excludes such a state.",
                    queries.formulasOf(List.of(), failure),
                    false);
        }
        return Failures.ignored(() -> {
            if (claim.type().is(Timed.class)) {
                return new TimedProof(queries, fairness, facts, isOnCycle).prove();
            }
            if (claim.type().is(Chain.class)) {
                assert facts.isEmpty();
                return new ChainProof(queries, fairness, exampleLinks).prove();
            }
            return isComposed()
                    ? new ComposedProof(queries, fairness, facts).prove()
                    : new SuffixProof(queries, fairness, facts).prove();
        });
    }

    /// Like [#attempt], but also shows that the claim is an [EventualFact].
    public LivenessResult attemptAsLemma(List<String> exampleLinks) {
        var result = attempt(exampleLinks);
        if (result instanceof LivenessResult.Open
                || isComposed()
                || queries.claim().type().is(Recurs.class)
                || queries.claim().type().is(EventuallyAlways.class)) {
            return result;
        }
        return Failures.ignored(new ComposedProof(queries, fairness, List.of())::proveGoalStable)
                .orElse(result);
    }

    /// Returns true if the proof is stated instead of guessed.
    private boolean isComposed() {
        var type = queries.claim().type();
        return type.is(Settles.class)
                || type.is(Chooses.class)
                || HelpfulStep.isDeclaredBy(type)
                || facts.stream().anyMatch(it -> !it.isAssumed());
    }

    /// Returns a proof with a remark if a short query shows that it is vacuous.
    ///
    /// @param assumptions those of the claim and of all its lemmas
    public LivenessResult.Proved notingVacuity(
            LivenessResult.Proved proof, List<EventualFact> assumptions) {
        var claim = queries.claim();
        var state = queries.state();
        var premises = Values.map(assumptions, it -> new Premise(it.name(), it.holdsIn(state)));
        boolean hasWork =
                claim.type().is(Timed.class) ? claim.type().is(Deadline.class) : isComposed();
        if (hasWork) {
            var isPending = Failures.ignored(() -> claim.isPending(state));
            if (queries.excludes(
                    "its goal can be pending", List.of(new Premise("pending", isPending)))) {
                return proof.withRemark(
                        Remark.vacuous("there is no state in which " + claim.describePending()));
            }
        }
        return !assumptions.isEmpty()
                        && queries.excludes("its assumptions are consistent", premises)
                ? proof.withRemark(Remark.vacuous("its assumptions cannot hold together"))
                : proof;
    }
}
