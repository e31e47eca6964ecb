package dev.ironwright.invariants.induction.solver;

import com.google.common.base.Suppliers;

import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.ClaimEncoder;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.DomainViolation;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// An instance prepared for induction: its domains, transitions and claims, and a solver for them.
public final class InductionProblem {
    private static final int MAX_DERIVED_DOMAIN_SIZE = 10_000;
    private static final int MAX_SINGLE_DOMAIN_SIZE = 60_000;
    private static final int REDUCED_DOMAIN_SIZE = 3_000;
    private static final int MAX_OUT_OF_DOMAIN_STEPS = 200;

    /// Running an action costs about as much as evaluating a claim this many times.
    private static final int CLAIM_EVALUATIONS_PER_STEP = 10;

    private final StateSpace space;
    private final TransitionSet transitions;
    private final ObservedValues observedValues;
    private final Map<String, ClaimEncoder> encodersByClaim = new LinkedHashMap<>();
    private final Map<String, Formula> violationsByClaim = new HashMap<>();
    private final Map<String, String> unsupportedReasons = new LinkedHashMap<>();
    private final Supplier<StepSolver> solver;

    /// Prepares an instance, restricting only domains with more than `limits.values()` values.
    ///
    /// @throws InductionException if the instance is too large
    public InductionProblem(
            Instance instance, ObservedValues observedValues, InductionLimits limits) {
        this.observedValues = observedValues;
        space = new StateSpace(instance, observedValues, limits.maxValuesPerType());
        int largestDomainSize =
                IntStream.range(0, space.slotCount()).map(space::domainSize).max().orElse(0);
        int maxDomainSize =
                space.slotCount() == 1 ? MAX_SINGLE_DOMAIN_SIZE : MAX_DERIVED_DOMAIN_SIZE;
        if (largestDomainSize > maxDomainSize
                && limits.maxValuesPerType() > maxDomainSize
                && !space.derivedDomains().isEmpty()) {
            throw new InductionException(
                    "the domains are too large for induction. " + space.sizeReductionAdvice());
        }
        transitions = new TransitionSet(space, limits.maxBindings() / CLAIM_EVALUATIONS_PER_STEP);
        if (space.hasOnlyReachableStates()) {
            throw new InductionException(
                    "the state has too many values for induction. " + space.sizeReductionAdvice());
        }
        solver = Suppliers.memoize(() -> new StepSolver(space, transitions));
        for (var claim : instance.model().claims()) {
            if (claim.is(Invariant.class)
                    || claim.is(Witnessed.class)
                    || claim.is(Constraint.class)) {
                try {
                    encodersByClaim.put(
                            claim.name(), new ClaimEncoder(space, claim, limits.maxBindings()));
                } catch (InductionException e) {
                    unsupportedReasons.put(claim.name(), String.valueOf(e.getMessage()));
                }
            }
        }
    }

    /// Prepares an instance with the largest domains for which the most claims can be encoded.
    /// The shared variables are split if they have too many values as a whole.
    ///
    /// @throws InductionException if the instance is too large even for the observed values
    public static InductionProblem withLargestDomains(
            Instance instance, ObservedValues observedValues, InductionLimits limits) {
        if (observedValues.isLayoutFixed()) {
            return withCurrentLayout(instance, observedValues, limits);
        }
        var split = trySplitting(instance, observedValues, limits);
        var problem = split.orElse(null);
        if (problem == null || !problem.unsupportedReasons.isEmpty()) {
            observedValues.keepSharedVariablesWhole();
            try {
                var whole = withCurrentLayout(instance, observedValues, limits);
                problem =
                        split.filter(it ->
                                        it.unsupportedReasons.size()
                                                <= whole.unsupportedReasons.size())
                                .orElse(whole);
            } catch (InductionException e) {
                problem = split.orElseThrow(() -> e);
            }
        }
        observedValues.fixLayout(problem.space);
        return problem;
    }

    /// Returns the problem with split shared variables, unless they are small or cannot be split.
    private static Optional<InductionProblem> trySplitting(
            Instance instance, ObservedValues observedValues, InductionLimits limits) {
        try {
            if (!observedValues.splitSharedVariables(instance)) {
                return Optional.empty();
            }
            var space = new StateSpace(instance, observedValues, limits.maxValuesPerType());
            double valueCount =
                    space.partSlots().mapToDouble(space::domainSize).reduce(1, (a, b) -> a * b);
            boolean isLarge =
                    valueCount > MAX_DERIVED_DOMAIN_SIZE
                            || space.hostCount() == 0
                                    && space.derivedDomains().stream()
                                            .anyMatch(FieldDomain::isRestricted);
            return isLarge
                    ? Optional.of(withCurrentLayout(instance, observedValues, limits))
                    : Optional.empty();
        } catch (InductionException _) {
            return Optional.empty();
        }
    }

    private static InductionProblem withCurrentLayout(
            Instance instance, ObservedValues observedValues, InductionLimits limits) {
        InductionProblem bestProblem = null;
        InductionException firstFailure = null;
        for (int valueLimit :
                new int[] {
                    limits.maxValuesPerType(),
                    Math.min(limits.maxValuesPerType(), REDUCED_DOMAIN_SIZE),
                    0
                }) {
            try {
                var problem =
                        new InductionProblem(
                                instance, observedValues, limits.withMaxValuesPerType(valueLimit));
                if (bestProblem == null
                        || problem.unsupportedReasons.size()
                                < bestProblem.unsupportedReasons.size()) {
                    bestProblem = problem;
                }
                // Domains that the model declares in full are restricted only if the steps require
                // it.
                if (bestProblem.unsupportedReasons.isEmpty()
                        || bestProblem.space.derivedDomains().isEmpty()) {
                    break;
                }
            } catch (InductionException e) {
                firstFailure = firstFailure == null ? e : firstFailure;
            }
        }
        if (bestProblem == null) {
            throw Objects.requireNonNull(firstFailure);
        }
        return bestProblem;
    }

    public StateSpace space() {
        return space;
    }

    public TransitionSet transitions() {
        return transitions;
    }

    public StepSolver solver() {
        return solver.get();
    }

    /// Returns the condition that a state violates a claim, or nothing if it is unsupported.
    public Optional<Formula> violationFormula(String claimName) {
        var encoder = encodersByClaim.get(claimName);
        if (encoder != null && !unsupportedReasons.containsKey(claimName)) {
            try {
                violationsByClaim.computeIfAbsent(claimName, _ -> encoder.encodeViolation());
            } catch (InductionException e) {
                unsupportedReasons.put(claimName, String.valueOf(e.getMessage()));
            }
        }
        return Optional.ofNullable(violationsByClaim.get(claimName));
    }

    /// Returns the reason why a claim has no [#violationFormula].
    public String unsupportedReason(String claimName) {
        return unsupportedReasons.getOrDefault(
                claimName, "claim " + claimName + " does not apply to these bounds");
    }

    /// Returns the violations of the supported constraints. Ignoring the others only adds states.
    public List<Formula> constraintViolations() {
        return space.instance().model().claims().stream()
                .filter(claim -> claim.is(Constraint.class))
                .flatMap(claim -> violationFormula(claim.name()).stream())
                .toList();
    }

    /// Returns the condition that a packet with a given message class is in flight twice.
    public Formula secondCopyFormula(Class<?> messageClass) {
        var secondCopyFacts = new BitSet();
        space.packetFactIds()
                .filter(factId -> space.packetOfFact(factId).message().getClass() == messageClass)
                .forEach(factId -> secondCopyFacts.set(factId + 1));
        return Formula.anyFactOf(secondCopyFacts);
    }

    /// Returns the query for a step of any action that satisfies a goal.
    public SolverQuery stepQuery(List<Formula> excludedFormulas, Formula goal) {
        return new SolverQuery(
                excludedFormulas,
                goal,
                Optional.of(Set.copyOf(TransitionSet.actionNames(space.instance()))));
    }

    /// Returns whether larger derived domains would contain the result of an escaping step.
    public boolean isWidenable(DomainViolation domainViolation) {
        return !domainViolation.outOfDomainValues().isEmpty()
                && domainViolation.outOfDomainValues().stream().allMatch(space::isInDeclaredDomain);
    }

    /// Records the values by which steps leave the derived domains under a hypothesis. Problems
    /// that are prepared afterwards include them.
    ///
    /// @return whether there were any
    public boolean widenDomains(List<Formula> hypothesis) {
        var excludedFormulas = new ArrayList<>(hypothesis);
        boolean hasWidened = false;
        for (int i = 0; i < MAX_OUT_OF_DOMAIN_STEPS; i++) {
            if (!(solver().solve(stepQuery(excludedFormulas, Formula.LEAVES_DOMAINS))
                    instanceof SolverResult.Satisfiable(var solverStep))) {
                break;
            }
            var actionNames = Set.copyOf(TransitionSet.actionNames(space.instance()));
            for (var step : transitions.stepsFrom(solverStep.stateBefore(), actionNames).toList()) {
                if (step.domainViolation().isPresent()) {
                    excludedFormulas.add(inputCondition(step));
                    if (isWidenable(step.domainViolation().get())) {
                        step.domainViolation()
                                .get()
                                .outOfDomainValues()
                                .forEach(observedValues::addToDomains);
                        hasWidened = true;
                    }
                }
            }
        }
        return hasWidened;
    }

    private Formula inputCondition(FactStep step) {
        var transition = step.transition().orElseThrow();
        var conjuncts = new ArrayList<>(List.of(transition.guard()));
        if (transition.domainViolation().isEmpty()) {
            conjuncts.add(
                    Formula.ofFact(
                            step.stateBefore().nextSetBit(space.firstFactId(space.ghostSlot()))));
        }
        transition.factsBefore().forEach(factId -> conjuncts.add(Formula.ofFact(factId)));
        if (transition.signature().receivedFactId() >= 0) {
            conjuncts.add(Formula.ofFact(transition.signature().receivedFactId()));
        }
        return Formula.and(conjuncts);
    }
}
