package dev.ironwright.prover.validation;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.AggregateAxioms;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.ModuloAxioms;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.Cases;
import dev.ironwright.prover.system.ConnectionSteps;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicModel;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.Samples.SampledSize;
import dev.ironwright.prover.validation.StateSampler.Transition;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Ranks;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// Evaluates the formulas of a proof in sampled states, without a solver, and compares them with
/// the compiled model: assumptions, initial states, claims, enabledness, successors, exceptions and
/// whole obligations. Also evaluates the axioms about sizes on real sets.
public final class TranslationValidator {
    private static final int SMALL_SAMPLE_COUNT = 24;
    private static final int LARGE_SAMPLE_COUNT = 6;
    private static final int AXIOM_CHECK_COUNT = 8;

    /// The most successors of one action for which a whole obligation is compared.
    private static final int MAX_OBLIGATION_SUCCESSORS = 30;

    private final SymbolicModel model;
    private final TransitionSystem system;
    private final List<SymbolicClaim> claims;
    private final Samples samples;
    private final SymbolicState current;
    private final SymbolicState next;
    private final ConnectionSteps connections;
    private final Aggregates aggregates = new Aggregates();
    private final Map<String, Formula> formulasByName = new LinkedHashMap<>();
    private final Map<String, Cases<SymbolicState>> successorsByStep = new HashMap<>();
    private final Map<String, Term> channelFormulas = new HashMap<>();
    private int comparisonCount;

    /// A translated formula.
    ///
    /// @param isApproximate whether it ignores an order that Java observes
    /// @param hasUnknownOrder whether it orders packets that are sent for the elements of a set
    private record Formula(Term term, boolean isApproximate, boolean hasUnknownOrder) {}

    /// Creates a validator.
    ///
    /// @param rolesByPath the roles of host ids, which must be true of all reached states
    public TranslationValidator(
            SymbolicModel model,
            List<SymbolicClaim> claims,
            Samples samples,
            Map<String, Role> rolesByPath) {
        this.model = model;
        this.claims = claims;
        this.samples = samples;
        system = model.system();
        connections = new ConnectionSteps(system);
        current = system.arbitraryState("", rolesByPath);
        next = system.arbitraryState(Samples.SUCCESSOR_PREFIX, Map.of());
    }

    /// Returns the number of comparisons.
    ///
    /// @throws IllegalStateException if a formula disagrees with the compiled model
    public int validate() {
        var smallComparisons = new ArrayList<Comparison>();
        for (var size : samples.sampledSizes()) {
            var sampler = size.sampler();
            var initialState = sampler.reachedStates().getFirst();
            new Comparison(size, initialState, initialState).compareInitialState();
            for (int i = 0;
                    i < (size.isLarge() ? LARGE_SAMPLE_COUNT : samples.shareOf(SMALL_SAMPLE_COUNT));
                    i++) {
                var state = Samples.withFewPackets(i == 0 ? initialState : sampler.mixedState());
                if (connections.canBreak()) {
                    state = sampler.normalize(state); // The checker discards some markers at once.
                }
                var comparison = new Comparison(size, state, state);
                try {
                    comparison.compareClaims();
                    comparison.compareSteps();
                } catch (StateSampler.OverflowException _) {
                    continue;
                }
                if (!size.isLarge()) {
                    smallComparisons.add(comparison);
                }
            }
        }
        var formulas = formulasByName.values().stream().map(Formula::term).toList();
        var axioms =
                Values.concat(
                        AggregateAxioms.of(
                                aggregates,
                                formulas,
                                model.universes(),
                                AggregateAxioms.Selection.ALL),
                        ModuloAxioms.of(formulas));
        Samples.thinned(smallComparisons, AXIOM_CHECK_COUNT).forEach(it -> it.checkAxioms(axioms));
        return comparisonCount;
    }

    private Cases<SymbolicState> successorsOf(String stepName) {
        return successorsByStep.computeIfAbsent(
                stepName, _ -> system.successorsOf(current, stepName));
    }

    /// Translates a formula once. Sets alternate between those of goals and of premises.
    private Formula formula(String name, Supplier<Term> translation) {
        var formula = formulasByName.get(name);
        if (formula == null) {
            int approximationCount = Translation.approximationCount();
            var term = Failures.attempt(translation).result();
            formula =
                    new Formula(
                            aggregates.eliminate(term, formulasByName.size() % 2 == 0),
                            Translation.approximationCount() != approximationCount,
                            hasUnknownOrder(term));
            formulasByName.put(name, formula);
        }
        return formula;
    }

    private Term isNextInOrder(SymbolicState successor) {
        return Terms.and(
                system.areEqual(successor, next), QueueContents.areEqual(system, successor, next));
    }

    /// The checker discards these markers within other steps, so successors are compared without them.
    private GlobalState withoutDiscardedMarkers(GlobalState state) {
        var roles = Values.map(connections.discardingRoles(), it -> Role.nameOf(it.stateClass()));
        var packets =
                Values.filter(
                        state.network(),
                        it ->
                                !(it.message() instanceof ConnectionReset
                                        && roles.contains(it.destination().role())));
        return new GlobalState(
                state.hosts(), packets, state.shared(), state.ghost(), state.environment());
    }

    private boolean hasUnknownOrder(Term formula) {
        return current.network().isOrdered()
                && formula.anySubterm(it -> it.name().startsWith(Ranks.UNKNOWN_ORDER));
    }

    /// Translates a comparison of channels once. Its aggregates occur in no proof, so they get no
    /// axioms.
    private Term channelFormula(String name, Supplier<Term> translation) {
        return channelFormulas.computeIfAbsent(
                name,
                _ -> {
                    try {
                        return Failures.ignored(translation);
                    } catch (UnsupportedConstructException _) {
                        return Terms.TRUE; // Then no formula of the proof has this order either.
                    }
                });
    }

    /// The comparisons for concrete values of the current and the next state.
    private final class Comparison {
        private final SampledSize size;
        private final GlobalState state;
        private final GlobalState nextState;
        private final RealCalls calls;

        Comparison(SampledSize size, GlobalState state, GlobalState nextState) {
            this.size = size;
            this.state = state;
            this.nextState = nextState;
            calls =
                    samples.interpret(
                            size,
                            aggregates,
                            Map.of("", state, Samples.SUCCESSOR_PREFIX, nextState));
        }

        /// The first comparison also shows that the assumptions are satisfiable.
        void compareInitialState() {
            requireTrue("the assumptions hold", () -> Terms.and(model.assumptions()));
            requireTrue("the state is initial", () -> system.isInitial(current));
            compareChannels(
                    "the initial channels are in order",
                    () ->
                            system.isInitial(
                                    current, it -> QueueContents.areEqual(system, it, current)));
            for (var claim : claims) {
                if (claim.type().is(Refinement.class)) {
                    compareClaim(
                            claim.name() + " holds initially",
                            claim,
                            new Trace(state, List.of()),
                            () -> claim.holdsInitially(current));
                }
            }
        }

        void compareClaims() {
            for (var claim : claims) {
                if (claim.isStateInvariant()) {
                    compareClaim(
                            claim.name() + " holds",
                            claim,
                            new Trace(state, List.of()),
                            () -> claim.holdsIn(current));
                }
            }
        }

        private void compareClaim(
                String name, SymbolicClaim claim, Trace trace, Supplier<Term> translation) {
            boolean holds = size.sampler().satisfies(claim.type(), trace);
            if (holds || !mayFailInOpaqueCode(claim, trace)) {
                compare(name, holds, false, translation);
            }
        }

        /// The translation cannot show such a failure. [Samples] reports it if the state is reached.
        private boolean mayFailInOpaqueCode(SymbolicClaim claim, Trace trace) {
            return !system.opaqueNames().isEmpty()
                    && size.sampler().errorOf(claim.type(), trace).isPresent();
        }

        void compareSteps() {
            var transitions = size.sampler().transitionsFrom(state);
            if (transitions.isEmpty()) {
                if (!system.opaqueNames().isEmpty()) {
                    return; // The state may be unreachable. Samples has the errors of reached ones.
                }
                requireTrue(
                        "a step fails",
                        () ->
                                Terms.or(
                                        Values.map(
                                                system.stepNames(),
                                                stepName -> model.stepFails(current, stepName))));
                return;
            }
            var stepNames = system.stepNames();
            for (var transition : transitions.get()) {
                if (!stepNames.contains(transition.stepName())) {
                    throw mismatch("\"" + transition.stepName() + " is a step\"", true);
                }
            }
            for (var stepName : stepNames) {
                var stepTransitions =
                        Values.filter(
                                transitions.get(),
                                transition -> transition.stepName().equals(stepName));
                compare(
                        stepName + " is enabled",
                        !stepTransitions.isEmpty(),
                        true,
                        () -> successorsOf(stepName).anyMatch(_ -> Terms.TRUE));
                if (!stepTransitions.isEmpty()) {
                    var transition = size.sampler().choose(stepTransitions);
                    new Comparison(
                                    size,
                                    state,
                                    withoutDiscardedMarkers(transition.successor().get()))
                            .compareTransition(transition);
                }
                if (!stepTransitions.isEmpty()
                        && !claims.isEmpty()
                        && stepTransitions.size() <= MAX_OBLIGATION_SUCCESSORS) {
                    compareObligation(stepName, stepTransitions, size.sampler().choose(claims));
                }
            }
        }

        private void compareTransition(Transition transition) {
            var stepName = transition.stepName();
            requireTrue(
                    stepName + " leads to the next state",
                    () ->
                            successorsOf(stepName)
                                    .anyMatch(it ->
                                            system.areEqual(
                                                    connections.withoutDiscardedMarkers(it),
                                                    next)));
            compareChannels(
                    stepName + " leads to the next channels",
                    () ->
                            successorsOf(stepName)
                                    .anyMatch(it ->
                                            isNextInOrder(
                                                    connections.withoutDiscardedMarkers(it))));
            for (var claim : claims) {
                if (!claim.isStateInvariant()) {
                    compareClaim(
                            claim.name() + " allows the step",
                            claim,
                            transition.traceFrom(state),
                            () -> claim.holdsForStep(current, next));
                }
            }
        }

        private void compareChannels(String name, Supplier<Term> translation) {
            if (current.network().isOrdered()) {
                var formula = channelFormula(name, translation);
                if (!evaluate(formula)
                        && !hasUnknownOrder(formula)
                        && !ChosenOrders.mayDifferFromJava(calls.interpretation())) {
                    throw mismatch("\"" + name + "\"", true);
                }
            }
        }

        private void compareObligation(
                String stepName, List<Transition> transitions, SymbolicClaim claim) {
            if (!connections.discardingRoles().isEmpty() && claim.type().readsPackets()) {
                return; // The claim may see a marker that the checker has already discarded.
            }
            var violations =
                    transitions.stream()
                            .map(it -> it.traceFrom(state))
                            .filter(it -> !size.sampler().satisfies(claim.type(), it))
                            .toList();
            boolean isViolated = !violations.isEmpty();
            if (isViolated && violations.stream().allMatch(it -> mayFailInOpaqueCode(claim, it))) {
                return;
            }
            compare(
                    stepName + " violates " + claim.name(),
                    isViolated,
                    true,
                    () ->
                            successorsOf(stepName)
                                    .anyMatch(successor ->
                                            Terms.not(claim.holdsForStep(current, successor))));
        }

        void checkAxioms(List<Term> axioms) {
            for (var axiom : axioms) {
                if (!evaluate(axiom)) {
                    throw mismatch("the axiom " + SmtLib.canonicalText(axiom), true);
                }
            }
        }

        private void requireTrue(String name, Supplier<Term> translation) {
            compare(name, true, true, translation);
        }

        /// Compares a formula with the compiled model. It may differ only by having the value that
        /// makes a proof harder, and only for a known reason: it ignores an order, or it counts an
        /// exception that Java avoids by stopping early. [ChosenOrders] may cause either difference.
        private void compare(
                String name,
                boolean javaValue,
                boolean conservativeValue,
                Supplier<Term> translation) {
            var formula = formula(name, translation);
            if (evaluate(formula.term) == javaValue) {
                return;
            }
            boolean isKnownImprecision =
                    javaValue != conservativeValue
                            && (formula.isApproximate
                                    || evaluate(
                                                    formula(
                                                                    name + ", ignoring exceptions",
                                                                    () ->
                                                                            Failures.ignored(
                                                                                    translation))
                                                            .term)
                                            == javaValue);
            if (!isKnownImprecision
                    && !formula.hasUnknownOrder
                    && !ChosenOrders.mayDifferFromJava(calls.interpretation())) {
                Translation.nullEscape()
                        .ifPresent(explanation -> {
                            throw explanation;
                        });
                rejectOpaqueNulls();
                throw mismatch("\"" + name + "\"", javaValue);
            }
        }

        /// The translation assumes that there is no such null, which may explain a mismatch.
        private void rejectOpaqueNulls() {
            var lines = model.system().evaluator().opaqueCode().hazards().nulls();
            if (!lines.isEmpty()) {
                throw new UnsupportedConstructException(
                        "an opaque value that may contain null (%s)"
                                .formatted(String.join(", ", lines)),
                        "Return an Optional.");
            }
        }

        private boolean evaluate(Term formula) {
            Translation.checkDeadline();
            comparisonCount++;
            boolean value = calls.interpretation().satisfies(formula);
            Function<String, Term> factOf =
                    function -> Chosen.of(function).map(it -> it.fact(false)).orElse(Terms.TRUE);
            if (!calls.satisfiesFacts(factOf) && !calls.lacksValue()) {
                throw mismatch("the fact about a loop", true);
            }
            return value;
        }

        private IllegalStateException mismatch(String subject, boolean javaValue) {
            return new IllegalStateException(
                    "the translation disagrees with the compiled model, so nothing is proved: %s should be %s for %s in %s%s"
                            .formatted(
                                    subject,
                                    javaValue,
                                    size.size().description(),
                                    state,
                                    state.equals(nextState) ? "" : ", followed by " + nextState));
        }
    }
}
