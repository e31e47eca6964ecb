package dev.ironwright.invariants.prover;

import com.google.common.base.Suppliers;

import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.solver.ObligationSolver;
import dev.ironwright.invariants.prover.solver.ObligationSolver.Effort;
import dev.ironwright.invariants.prover.system.GuessedInvariant;
import dev.ironwright.invariants.prover.system.Property;
import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.invariants.prover.system.SymbolicModel;
import dev.ironwright.invariants.prover.system.SymbolicState;
import dev.ironwright.invariants.prover.system.TransitionSystem;
import dev.ironwright.invariants.prover.value.Failures;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Generates proof obligations, has them solved, and caches the results by their premises.
final class Obligations {

    /// The state invariants that an obligation may assume, and the effort to spend with them.
    record Attempt(List<? extends Property> premises, Effort effort) {}

    private record FailedAttempt(String obligationName, Set<Property> premises, Effort effort) {}

    /// Identifies an obligation.
    ///
    /// @param subject the property, or the model for the absence of errors
    private record Key(Object subject, String name) {}

    private final SymbolicModel model;
    private final TransitionSystem system;
    private final ObligationSolver solver;
    private final boolean isBrief;
    private final Consumer<String> progressListener;
    private final Map<Key, Set<Property>> premisesByDischargedKey = new HashMap<>();
    private final Set<FailedAttempt> failedAttempts = new HashSet<>();
    private final Map<Property, Term> premiseFormulas = new HashMap<>();
    private final AtomicInteger dischargedCount = new AtomicInteger();
    private List<GuessedInvariant> guesses = List.of();
    private SymbolicState state;

    Obligations(
            SymbolicModel model,
            ObligationSolver solver,
            boolean isBrief,
            Consumer<String> progressListener) {
        this.isBrief = isBrief;
        this.model = model;
        this.solver = solver;
        this.progressListener = progressListener;
        system = model.system();
        state = system.arbitraryState("", Map.of());
    }

    int dischargedCount() {
        return dischargedCount.get();
    }

    /// Sets the generated invariants, which every obligation about a step assumes.
    void assumeGuesses(List<GuessedInvariant> newGuesses) {
        if (!newGuesses.equals(guesses)) {
            guesses = List.copyOf(newGuesses);
            state = system.arbitraryState("", GuessedInvariant.rolesByPath(guesses));
            premiseFormulas.clear();
        }
    }

    /// Shows that a property holds initially and that every step preserves it. Returns the first
    /// obligation that stays open, if any.
    Optional<OpenObligation> proveInductive(Property property, List<Attempt> attempts) {
        var name = Optional.of(property.name());
        var initiation = new OpenObligation(name, Optional.empty());
        if (!dischargeInitially(
                property,
                initiation,
                attempts,
                () ->
                        system.anyInitialState(initialState ->
                                Terms.not(property.holdsInitially(initialState))))) {
            return Optional.of(initiation);
        }
        for (var stepName : system.stepNames()) {
            var consecution = new OpenObligation(name, Optional.of(stepName));
            Supplier<Term> violation =
                    () ->
                            system.anySuccessor(
                                    state,
                                    stepName,
                                    successor ->
                                            Terms.not(property.holdsForStep(state, successor)));
            if (!discharge(new Key(property, consecution.description()), attempts, violation)) {
                return Optional.of(consecution);
            }
        }
        var stuttering = new OpenObligation(name, Optional.of("(stuttering)"));
        boolean allowsStuttering =
                property.isStateInvariant()
                        || discharge(
                                new Key(property, stuttering.description()),
                                attempts,
                                () -> Terms.not(property.holdsIn(state)));
        return allowsStuttering ? Optional.empty() : Optional.of(stuttering);
    }

    /// Shows that a state invariant follows from other invariants in the same state.
    boolean proveImplied(SymbolicClaim claim, List<SymbolicClaim> premises) {
        assert claim.isStateInvariant() && !premises.contains(claim);
        return discharge(
                new Key(claim, claim.name() + " follows"),
                List.of(new Attempt(premises, Effort.FULL)),
                () -> claim.hasLeastViolation(state));
    }

    /// Shows that no initializer fails. Returns the obligation if it stays open.
    Optional<OpenObligation> proveSetupErrorFree() {
        var obligation = new OpenObligation(Optional.empty(), Optional.empty());
        var key = new Key(model, obligation.description());
        return discharge(key, Set.of(), Effort.FULL, model::initializationFails)
                ? Optional.empty()
                : Optional.of(obligation);
    }

    /// Shows that no step fails. Returns the first that may, if any.
    Optional<OpenObligation> proveStepsErrorFree(List<Attempt> attempts) {
        for (var stepName : system.stepNames()) {
            var obligation = new OpenObligation(Optional.empty(), Optional.of(stepName));
            if (!discharge(
                    new Key(model, obligation.description()),
                    attempts,
                    () -> model.stepFails(state, stepName))) {
                return Optional.of(obligation);
            }
        }
        return Optional.empty();
    }

    /// Checks proved invariants against vacuity. They hold initially, so they must be consistent.
    void requireConsistent(List<? extends Property> invariants) {
        if (solver.findsContradiction(formulasOf(withGuesses(invariants)))) {
            throw new IllegalStateException(
                    "the premises of the proof contradict each other, so nothing is proved");
        }
    }

    private boolean dischargeInitially(
            Object subject,
            OpenObligation obligation,
            List<Attempt> attempts,
            Supplier<Term> violation) {
        var highestEffort = Collections.max(Values.map(attempts, Attempt::effort));
        return discharge(
                new Key(subject, obligation.description()), Set.of(), highestEffort, violation);
    }

    private boolean discharge(Key key, List<Attempt> attempts, Supplier<Term> violation) {
        var goal = Suppliers.memoize(violation::get);
        return isDischarged(key, withGuesses(attempts.getLast().premises))
                || attempts.stream()
                        .anyMatch(attempt ->
                                discharge(
                                        key, withGuesses(attempt.premises), attempt.effort, goal));
    }

    private boolean discharge(
            Key key, Set<Property> premises, Effort requestedEffort, Supplier<Term> violation) {
        var effort = isBrief ? Effort.LOW : requestedEffort;
        if (isDischarged(key, premises)) {
            return true;
        }
        var attempt = new FailedAttempt(key.name, premises, effort);
        if (failedAttempts.contains(attempt)) {
            return false;
        }
        progressListener.accept("trying to prove that " + key.name);
        if (!solver.refutes(
                key.name, formulasOf(premises), Failures.attempt(violation).result(), effort)) {
            failedAttempts.add(attempt);
            return false;
        }
        premisesByDischargedKey.put(key, premises);
        dischargedCount.set(premisesByDischargedKey.size());
        return true;
    }

    /// An earlier result is valid only if all of its premises are still available.
    private boolean isDischarged(Key key, Set<Property> availablePremises) {
        var usedPremises = premisesByDischargedKey.get(key);
        return usedPremises != null && availablePremises.containsAll(usedPremises);
    }

    private Set<Property> withGuesses(List<? extends Property> properties) {
        var premises = new LinkedHashSet<Property>(guesses);
        properties.stream().filter(Property::isStateInvariant).forEach(premises::add);
        return premises;
    }

    private List<Term> formulasOf(Set<Property> premises) {
        var formulas = new ArrayList<>(model.assumptions());
        premises.forEach(premise ->
                formulas.add(
                        premiseFormulas.computeIfAbsent(premise, _ -> premise.holdsIn(state))));
        return formulas;
    }
}
