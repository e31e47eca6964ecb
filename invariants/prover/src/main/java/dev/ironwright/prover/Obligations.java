package dev.ironwright.prover;

import com.google.common.base.Suppliers;

import dev.ironwright.invariants.Mentions;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.prover.contract.ContractScope;
import dev.ironwright.prover.liveness.Queries;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.Answer;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.solver.ObligationSolver.Premise;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.system.Cases;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.ProofSubject;
import dev.ironwright.prover.system.Property;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicModel;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.UnknownCalls;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.lang.model.element.Element;

/// Generates proof obligations, has them solved, and caches the results by their premises.
///
/// The caller decides which claims may be assumed; see [ProofSearch]. This class keeps these rules:
///
/// 1. **Only "unsatisfiable" discharges an obligation.** Every other answer leaves it open, so
///    a cached failure or an omitted premise can lose a proof, but cannot produce one.
/// 2. **A discharge records all that it assumed.** A lemma or a guess may be dropped later, and
///    the discharge must then stop counting.
/// 3. **Nothing assumes its own conclusion.** The initial states get no invariant as a premise,
///    and a claim is not among the lemmas that imply it. A step may assume its claim, but only
///    in the state before it.
/// 4. **All cached formulas are about one [#state].** Its hosts have the guessed roles, so a
///    change of those replaces the state and empties the caches.
/// 5. **The last attempt has every premise.** The lookup of an earlier discharge, and the query of
///    a [Failure], use only that attempt.
///
/// Only [#dischargedCount] may be called from another thread.
final class Obligations {

    /// The state invariants that an obligation may assume, and the effort to spend with them.
    record Attempt(List<? extends Property> premises, Effort effort) {}

    private record FailedAttempt(String obligationName, Set<Property> premises, Effort effort) {}

    private record TranslatedPremise(Term formula, Set<String> functions) {}

    /// An obligation that stays open.
    ///
    /// @param answer the solver's last answer
    /// @param query the premises of the last attempt, and the negated goal
    /// @param hasContracts whether the attempts also assumed contracts, which the query lacks
    /// @param retry tests briefly whether the same premises exclude another goal
    record Failure(
            OpenObligation obligation,
            Answer answer,
            List<Term> query,
            Set<Property> premises,
            boolean hasContracts,
            Predicate<Term> retry) {
        List<String> loops() {
            return Chosen.loopsIn(query);
        }

        boolean callsOpaqueCode() {
            return Chosen.withFacts(query).stream()
                    .anyMatch(formula ->
                            formula.anySubterm(it ->
                                    UnknownCalls.callOf(it.name())
                                            .filter(call -> call.callee().key() instanceof Element)
                                            .isPresent()));
        }
    }

    private final TranslatedModel translated;
    private final SymbolicModel model;
    private final TransitionSystem system;
    private final ObligationSolver solver;

    private final Consumer<String> progressListener;
    private final Discharges discharges = new Discharges();
    private final Map<FailedAttempt, Answer> failedAttempts = new HashMap<>();
    private final Map<Property, TranslatedPremise> premiseFormulas = new HashMap<>();
    private final Map<Property, TranslatedPremise> unorderedFormulas = new HashMap<>();
    private final Map<String, Cases<SymbolicState>> successorsByStep = new HashMap<>();
    private final Map<String, Cases<SymbolicStep>> stepsByName = new HashMap<>();

    private List<GuessedInvariant> guesses = List.of();
    private SymbolicState state;
    private SymbolicState unorderedState;

    Obligations(
            TranslatedModel translated,
            ObligationSolver solver,
            Consumer<String> progressListener) {
        this.translated = translated;

        model = translated.model();
        this.solver = solver;
        this.progressListener = progressListener;
        system = model.system();
        state = system.arbitraryState("", Map.of());
        unorderedState = withoutOrder(Map.of());
    }

    private SymbolicState withoutOrder(Map<String, Role> roles) {
        return state.network().isOrdered()
                ? system.withoutOrder().arbitraryState("", roles)
                : state;
    }

    int dischargedCount() {
        return discharges.count();
    }

    /// Returns the state before a step, in terms of which the obligations are stated.
    SymbolicState state() {
        return state;
    }

    /// Lists the discharged obligations that concern and assume only the guesses and these claims.
    List<QueryFolder.Entry> indexFor(List<SymbolicClaim> claims) {
        return discharges.indexFor(subjectsWith(claims));
    }

    private Set<ProofSubject> subjectsWith(List<? extends Property> properties) {
        var subjects = new HashSet<ProofSubject>(Values.concat(guesses, properties));
        subjects.add(model);
        return subjects;
    }

    /// Returns the contracts on which these proved invariants rest, through any premises. Every
    /// claim also rests on the absence of errors, without which a step's formula means nothing.
    Set<Class<?>> contractsUnder(List<? extends Property> properties) {
        return translated.contracts().isEmpty()
                ? Set.of()
                : discharges.contractsUnder(subjectsWith(properties));
    }

    /// A guess gets no contracts, because every claim would then rest on them.
    private ContractScope contractsFor(ProofSubject subject) {
        return switch (subject) {
            case SymbolicClaim claim -> translated.contractsFor(claim.type());
            case SymbolicModel _ -> translated.contractsFor(translated.plans().actionPlan());
            case Property _ -> new ContractScope(List.of());
        };
    }

    /// Sets the generated invariants, which every obligation about a step assumes.
    void assumeGuesses(List<GuessedInvariant> newGuesses) {
        // A formula about the old state would read the wrong roles. The discharges can stay,
        // because each has the guessed roles among its premises.
        if (!GuessedInvariant.rolesByPath(newGuesses)
                .equals(GuessedInvariant.rolesByPath(guesses))) {
            state = system.arbitraryState("", GuessedInvariant.rolesByPath(newGuesses));
            unorderedState = withoutOrder(GuessedInvariant.rolesByPath(newGuesses));
            premiseFormulas.clear();
            unorderedFormulas.clear();
            successorsByStep.clear();
            stepsByName.clear();
        }
        guesses = List.copyOf(newGuesses);
    }

    /// Shows that a property holds initially and that every step preserves it. Returns the
    /// obligations that stay open, and attempts each only when the stream reaches it.
    Stream<Failure> inductionFailures(Property property, List<Attempt> attempts) {
        return inductionFailures(property, _ -> attempts, _ -> List.of());
    }

    /// Like the other overload, with attempts by the name of the step, and with lemmas that are
    /// also assumed after it. Their proofs must not use the property, and every attempt must have
    /// them as premises.
    Stream<Failure> inductionFailures(
            Property property,
            Function<String, List<Attempt>> attempts,
            Function<String, List<SymbolicClaim>> lemmasAfter) {
        var steps = new ArrayList<Optional<String>>();
        steps.add(Optional.empty());
        system.stepNames().forEach(name -> steps.add(Optional.of(name)));
        if (!property.isStateInvariant()) {
            steps.add(Optional.of(EnvironmentSteps.STUTTERING));
        }
        var name = Optional.of(property.name());
        return steps.stream()
                .map(step -> {
                    var obligation = new OpenObligation(name, step);
                    var stepAttempts = attempts.apply(step.orElse(""));
                    var after = lemmasAfter.apply(step.orElse(""));
                    assert after.isEmpty() || !property.isStateInvariant()
                            : "invariants that assume each other after a step prove anything";
                    assert stepAttempts.stream().allMatch(it -> it.premises.containsAll(after))
                            : "the discharge would not record a lemma that it assumes";

                    var goal =
                            Suppliers.memoize(() ->
                                    Failures.attempt(() -> violationOf(property, step, List.of()))
                                            .result());
                    return proveByPaths(property, obligation, stepAttempts.getLast(), goal)
                            ? Optional.<Failure>empty()
                            : prove(
                                    property,
                                    obligation,
                                    stepAttempts,
                                    after.isEmpty()
                                            ? goal
                                            : () -> violationOf(property, step, after));
                })
                .flatMap(Optional::stream);
    }

    /// Returns true if the goal of a step is large, and is refuted path by path. Merely reading such
    /// a goal would exhaust the limits of the usual tactics.
    private boolean proveByPaths(
            Property property, OpenObligation obligation, Attempt attempt, Supplier<Term> goal) {
        if (attempt.effort != Effort.FULL
                || comparesSizes(attempt)
                || obligation.actionName().isEmpty()) {
            return false;
        }
        var key = new Discharges.Key(property, obligation.description());
        var premises = withGuesses(attempt.premises);
        return !discharges.contains(key, premises)
                && withContracts(contractsFor(property)).isLarge(goal.get())
                && discharge(key, premises, Effort.BY_PATHS, goal) == Answer.UNSAT;
    }

    private boolean comparesSizes(Attempt attempt) {
        return attempt.premises.stream()
                .filter(Property::isStateInvariant)
                .anyMatch(
                        it -> translationOf(it).formula.anySubterm(term -> term.is(Operator.SIZE)));
    }

    private ObligationSolver withContracts(ContractScope contracts) {
        return solver.assuming(contracts::axiomsFor);
    }

    boolean proveInductive(Property property, List<Attempt> attempts) {
        return inductionFailures(property, attempts).findFirst().isEmpty();
    }

    private Term violationOf(
            Property property, Optional<String> step, List<SymbolicClaim> lemmasAfter) {
        if (step.isEmpty()) {
            return system.anyInitialState(initial -> Terms.not(property.holdsInitially(initial)));
        }
        if (step.get().equals(EnvironmentSteps.STUTTERING)) {
            return Terms.not(property.holdsIn(state));
        }
        var successors =
                successorsByStep.computeIfAbsent(
                        step.get(), name -> system.successorsOf(state, name));
        // The premise is cached, so it must not depend on the variables of the step.
        var premise = property.isStateInvariant() ? translationOf(property).formula : Terms.TRUE;
        return successors.anyMatch(next -> {
            var holds = property.holdsForStep(state, next);
            boolean isUnaffected = property.isStateInvariant() && holds.isRenamingOf(premise);
            return isUnaffected
                    ? Terms.FALSE
                    : Terms.and(
                            Terms.not(holds),
                            Terms.and(Values.map(lemmasAfter, it -> it.holdsIn(next))));
        });
    }

    /// Shows that a state invariant follows from other invariants in the same state.
    boolean proveImplied(SymbolicClaim claim, List<SymbolicClaim> premises) {
        assert claim.isStateInvariant() && !premises.contains(claim)
                : "a claim would be implied by itself";

        var key = new Discharges.Key(claim, claim.name() + " follows");
        return discharge(
                        key,
                        withGuesses(premises),
                        Effort.FULL,
                        () -> claim.hasLeastViolation(state))
                == Answer.UNSAT;
    }

    /// Shows that a state invariant follows from its declared lemmas. Returns the obligation if it stays open.
    Optional<Failure> implicationFailure(
            SymbolicClaim claim, List<SymbolicClaim> lemmas, boolean isByInduction) {
        assert !lemmas.contains(claim) : "a claim would be implied by itself";

        var obligation =
                new OpenObligation(
                        Optional.of(claim.name()), Optional.of(OpenObligation.IMPLICATION));
        return prove(
                        claim,
                        obligation,
                        List.of(new Attempt(lemmas, Effort.FULL)),
                        () -> {
                            // An earlier integer may have another witness, so induction gets none.
                            return isByInduction
                                    ? Terms.withFirstWitness(Terms.not(claim.holdsIn(state)))
                                    : claim.contradictsLemmasIn(state);
                        })
                .filter(failure -> failure.answer == Answer.SAT || !proveImplied(claim, lemmas));
    }

    /// Shows that no initializer fails. Returns the obligation if it stays open.
    Optional<Failure> proveSetupErrorFree() {
        var obligation = new OpenObligation(Optional.empty(), Optional.empty());
        return prove(
                model,
                obligation,
                List.of(new Attempt(List.of(), Effort.FULL)),
                model::initializationFails);
    }

    /// Shows that no step fails. Returns the open obligations as [#inductionFailures] does.
    Stream<Failure> stepFailures(List<Attempt> attempts) {
        return system.stepNames().stream()
                .map(step ->
                        prove(
                                model,
                                new OpenObligation(Optional.empty(), Optional.of(step)),
                                attempts,
                                () -> model.stepFails(state, step)))
                .flatMap(Optional::stream);
    }

    /// Returns the state of liveness proofs, which forgets the order of packets.
    SymbolicState unorderedState() {
        return unorderedState;
    }

    /// Returns the guesses and these claims as the premises of a liveness proof, which cannot use
    /// a claim about the order of packets.
    Queries.Invariants asInvariants(List<SymbolicClaim> claims) {
        var premises = withGuesses(Values.filter(claims, it -> !it.type().readsOrder()));
        Function<Property, TranslatedPremise> translation =
                state.equals(unorderedState)
                        ? this::translationOf
                        : it ->
                                unorderedFormulas.computeIfAbsent(
                                        it, _ -> translate(it, unorderedState));
        return new Queries.Invariants(
                unorderedState,
                formulasOf(premises, translation),
                formula ->
                        formulasOf(
                                withoutUnrelatedGuesses(premises, formula, translation),
                                translation),
                name ->
                        stepsByName.computeIfAbsent(
                                name, _ -> system.stepsFrom(unorderedState, name)));
    }

    /// Returns true if a short query shows that a claim holds in every state, or for every pair of
    /// states, whatever the protocol does.
    boolean isTautology(SymbolicClaim claim) {
        // No state has a packet that the protocol never sends, which is a fact about the protocol.
        if (!sendsAllMessagesOf(claim.type())) {
            return false;
        }
        // The state of the obligations has the guessed roles, which are facts about the protocol.
        var before = system.arbitraryState("", Map.of());
        Supplier<Term> holds =
                () ->
                        claim.isStateInvariant()
                                ? claim.holdsIn(before)
                                : Terms.and(
                                        claim.holdsInitially(before),
                                        claim.holdsForStep(
                                                before, system.arbitraryState("next.", Map.of())));
        var violation = Terms.not(Failures.attempt(holds).result());
        return solver.unrecorded()
                .refute(
                        claim.name() + " is a tautology",
                        formulasOf(Set.of()),
                        violation,
                        Effort.QUICK)
                .isProved();
    }

    private boolean sendsAllMessagesOf(ClaimType claim) {
        return claim.components().stream()
                .allMatch(it ->
                        it instanceof Component.Abstraction(var _, var refinement)
                                ? sendsAllMessagesOf(refinement)
                                : Mentions.messageType(it).map(this::sendsAllOf).orElse(true));
    }

    private boolean sendsAllOf(Class<?> messageType) {
        return messageType.isSealed()
                ? Stream.of(messageType.getPermittedSubclasses()).allMatch(this::sendsAllOf)
                : system.messageClasses().contains(messageType);
    }

    /// Checks proved invariants against vacuity. They hold initially, so they must be consistent.
    void requireConsistent(List<? extends Property> invariants) {
        var contracts = new ContractScope(translated.contracts());
        if (withContracts(contracts)
                .findsContradiction(
                        "premises are consistent", formulasOf(withGuesses(invariants)))) {
            throw new IllegalStateException(
                    "the premises of the proof contradict each other, so nothing is proved");
        }
    }

    /// Makes the attempts in order. An obligation about the initial states assumes no invariant.
    private Optional<Failure> prove(
            ProofSubject subject,
            OpenObligation obligation,
            List<Attempt> attempts,
            Supplier<Term> violation) {
        var key = new Discharges.Key(subject, obligation.description());
        var goal = Suppliers.memoize(() -> Failures.attempt(violation).result());
        // The initial states are the base case of the induction, so no invariant is known there.
        Function<Attempt, Set<Property>> premisesOf =
                it -> obligation.actionName().isEmpty() ? Set.of() : withGuesses(it.premises);
        var allPremises = premisesOf.apply(attempts.getLast());
        assert attempts.stream().map(premisesOf).allMatch(allPremises::containsAll)
                : "a counterexample could violate a premise that only an earlier attempt has";
        var answer = discharges.contains(key, allPremises) ? Answer.UNSAT : Answer.UNKNOWN;
        for (int i = 0; i < attempts.size() && answer != Answer.UNSAT; i++) {
            answer =
                    discharge(key, premisesOf.apply(attempts.get(i)), attempts.get(i).effort, goal);
        }
        if (answer == Answer.UNSAT) {
            return Optional.empty();
        }
        var query = new ArrayList<>(ObligationSolver.formulasOf(formulasOf(allPremises)));
        query.add(goal.get());
        // A step that throws has no successor to show, and has an obligation of its own.
        obligation
                .actionName()
                .filter(step ->
                        obligation.claimName().isPresent() && system.stepNames().contains(step))
                .ifPresent(step -> query.add(Terms.not(model.stepFails(state, step))));
        boolean hasContracts = !contractsFor(subject).axiomsFor(Chosen.withFacts(query)).isEmpty();
        var explainer = withContracts(contractsFor(subject)).unrecorded();
        Predicate<Term> retry =
                it ->
                        explainer
                                .refute(key.name(), formulasOf(allPremises), it, Effort.LOW)
                                .isProved();
        return Optional.of(
                new Failure(obligation, answer, query, allPremises, hasContracts, retry));
    }

    private Answer discharge(
            Discharges.Key key,
            Set<Property> premises,
            Effort requestedEffort,
            Supplier<Term> violation) {
        assert premises.isEmpty() || premises.containsAll(guesses)
                : "the discharge would outlive the guessed roles of its state";
        var effort = requestedEffort;

        if (key.subject() instanceof GuessedInvariant && translated.isDraft()) {
            effort = Effort.QUICK;
        }
        if (discharges.contains(key, premises)) {
            return Answer.UNSAT;
        }
        var attempt = new FailedAttempt(key.name(), premises, effort);
        // Full effort includes the cheap tactics, and its answer is the more informative one.
        var earlierAnswer =
                failedAttempts.get(new FailedAttempt(key.name(), premises, Effort.FULL));
        earlierAnswer = earlierAnswer != null ? earlierAnswer : failedAttempts.get(attempt);
        if (earlierAnswer != null) {
            return earlierAnswer;
        }
        progressListener.accept("trying to prove that " + key.name());
        var goal = Failures.attempt(violation).result();
        var relevantPremises = withoutUnrelatedGuesses(premises, goal, this::translationOf);
        var contracts = contractsFor(key.subject());

        var result =
                withContracts(contracts)
                        .refute(key.name(), formulasOf(relevantPremises), goal, effort);
        if (result.isProved()) {
            // The state itself depends on the guessed roles, so they count as used even if the
            // query omits them. Dropping any other unrelated guess leaves the discharge valid.

            var used = new LinkedHashSet<>(premises);
            used.removeIf(it ->
                    !relevantPremises.contains(it) && ((GuessedInvariant) it).role().isEmpty());
            assert used.containsAll(relevantPremises) : "a premise of the query is not recorded";
            discharges.put(
                    key, new Discharges.Discharge(used, contracts.used(), result.queryFiles()));
        } else {
            failedAttempts.put(attempt, result.answer());
        }
        return result.answer();
    }

    /// Selects the guesses about the fields in these premises, or in the steps that affect a claim.
    Predicate<GuessedInvariant> guessesRelatedTo(
            List<SymbolicClaim> claims, List<SymbolicClaim> premises) {
        var functions = new HashSet<String>();
        premises.forEach(it -> functions.addAll(translationOf(it).functions));
        for (var step : system.stepNames()) {
            claims.forEach(it ->
                    functions.addAll(
                            stateFunctionsIn(violationOf(it, Optional.of(step), List.of()))));
        }
        return guess ->
                translationOf(guess).functions.isEmpty()
                        || !Collections.disjoint(functions, translationOf(guess).functions);
    }

    /// Omits the guesses about fields that occur neither in the goal nor in an assumed claim.
    private static Set<Property> withoutUnrelatedGuesses(
            Set<Property> premises, Term goal, Function<Property, TranslatedPremise> translation) {
        var functions = stateFunctionsIn(goal);
        premises.stream()
                .filter(it -> !(it instanceof GuessedInvariant))
                .forEach(it -> functions.addAll(translation.apply(it).functions));
        var related = new LinkedHashSet<>(premises);
        related.removeIf(it ->
                it instanceof GuessedInvariant
                        && Collections.disjoint(functions, translation.apply(it).functions));
        return related;
    }

    private static Set<String> stateFunctionsIn(Term formula) {
        var names = new HashSet<String>();
        Chosen.withFacts(List.of(formula))
                .forEach(part -> part.forEachSubterm(it -> names.add(it.name())));
        names.removeIf(it -> it.isEmpty() || it.startsWith(StatePaths.ofBound("")));
        return names;
    }

    private TranslatedPremise translationOf(Property premise) {
        return premiseFormulas.computeIfAbsent(premise, _ -> translate(premise, state));
    }

    private static TranslatedPremise translate(Property premise, SymbolicState subject) {
        var formula = premise.holdsIn(subject);
        return new TranslatedPremise(formula, stateFunctionsIn(formula));
    }

    private Set<Property> withGuesses(List<? extends Property> properties) {
        var premises = new LinkedHashSet<Property>(guesses);
        properties.stream().filter(Property::isStateInvariant).forEach(premises::add);
        return premises;
    }

    private List<Premise> formulasOf(Set<Property> premises) {
        return formulasOf(premises, this::translationOf);
    }

    private List<Premise> formulasOf(
            Set<Property> premises, Function<Property, TranslatedPremise> translation) {
        var formulas = new ArrayList<Premise>();
        model.assumptions().stream()
                .filter(it -> !it.isTrue())
                .forEach(it -> formulas.add(new Premise("on the bounds", it)));
        for (var premise : premises) {
            assert premise.isStateInvariant() : "a step invariant says nothing about one state";

            formulas.add(new Premise(premise.name(), translation.apply(premise).formula));
        }
        return formulas;
    }
}
