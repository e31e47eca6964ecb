package dev.ironwright.prover;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Waivers;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.validation.ConcreteSteps;
import dev.ironwright.prover.validation.SolverCounterexample;
import dev.ironwright.prover.value.Failures;

import java.util.Optional;
import java.util.function.Supplier;

/// Finds the loop invariant, or the conjunct of a claim, that is to blame for an open obligation.
record FailedChecks(TranslatedModel translated) {
    /// Returns the first conjunct that is false in a counterexample that the compiled model confirms.
    Optional<String> falseIn(OpenObligation obligation, SolverCounterexample counterexample) {
        return claimOf(obligation)
                .filter(it -> counterexample.violatedClaim().isPresent() && hasSeveralConjuncts(it))
                .flatMap(claim -> {
                    Supplier<Boolean> holds =
                            () ->
                                    ConcreteSteps.satisfy(
                                            translated.model().system(), counterexample, claim);
                    return Waivers.firstFailing(
                            () -> announceConjuncts(claim), () -> claim.byConjunct(holds));
                })
                .map(Waivers.Check::clause);
    }

    /// Returns the first check that a few short queries do not prove.
    ///
    /// @param state the state of the failure's premises
    Optional<String> unprovedIn(Obligations.Failure failure, SymbolicState state) {
        var claim = claimOf(failure.obligation());
        if (failure.loops().isEmpty() && claim.filter(this::hasSeveralConjuncts).isEmpty()) {
            return Optional.empty();
        }
        Supplier<Term> violation =
                () ->
                        claim.map(it -> violationOf(it, failure, state))
                                .orElseGet(() -> errorOf(failure.obligation(), state));
        // The conjuncts come first, so that they are tried while all loop invariants are assumed.
        Runnable announcement =
                () -> {
                    claim.ifPresent(FailedChecks::announceConjuncts);
                    Failures.attempt(violation);
                };
        return Waivers.firstFailing(
                        announcement,
                        () -> failure.retry().test(Failures.attempt(violation).result()))
                .map(Waivers.Check::clause);
    }

    private Optional<SymbolicClaim> claimOf(OpenObligation obligation) {
        return translated.claims().stream()
                .filter(it -> obligation.claimName().equals(Optional.of(it.name())))
                .findFirst();
    }

    private boolean hasSeveralConjuncts(SymbolicClaim claim) {
        return Waivers.announcedBy(() -> announceConjuncts(claim)).size() > 1;
    }

    private static void announceConjuncts(SymbolicClaim claim) {
        var _ = claim.byConjunct(() -> true);
    }

    private Term errorOf(OpenObligation obligation, SymbolicState state) {
        var model = translated.model();
        return obligation
                .actionName()
                .map(it -> model.stepFails(state, it))
                .orElseGet(model::initializationFails);
    }

    /// The step is translated again, because its loops have checks too.
    private Term violationOf(
            SymbolicClaim claim, Obligations.Failure failure, SymbolicState state) {
        var system = translated.model().system();
        var plan = translated.plans().of(claim.type());
        var step = failure.obligation().actionName();
        if (step.isEmpty()) {
            return system.anyInitialState(
                    it -> Terms.not(claim.byConjunct(() -> claim.holdsInitially(it))));
        }
        if (!system.stepNames().contains(step.get())) {
            var violation = Terms.not(claim.byConjunct(() -> claim.holdsIn(state)));
            return plan.filter(ProofPlans.Plan::isByInduction).isPresent()
                    ? Terms.withFirstWitness(violation)
                    : violation;
        }
        var lemmasAfter =
                Values.filter(
                        translated.claims(),
                        it ->
                                plan.isPresent()
                                        && !claim.isStateInvariant()
                                        && failure.premises().contains(it));
        return system.successorsOf(state, step.get())
                .anyMatch(next ->
                        Terms.and(
                                Terms.not(claim.byConjunct(() -> claim.holdsForStep(state, next))),
                                Terms.and(Values.map(lemmasAfter, it -> it.holdsIn(next)))));
    }
}
