package dev.ironwright.invariants.induction.solver;

import com.google.common.base.Suppliers;

import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.ClaimEncoder;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.Escape;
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
    private static final int COST_OF_A_STEP = 10;

    private final StateSpace space;
    private final TransitionSet transitions;
    private final ObservedValues observedValues;
    private final Map<String, ClaimEncoder> encoders = new LinkedHashMap<>();
    private final Map<String, Formula> violations = new HashMap<>();
    private final Map<String, String> unsupportedReasons = new LinkedHashMap<>();
    private final Supplier<StepSolver> solver;

    /// Prepares an instance, restricting only domains with more than `limits.values()` values.
    ///
    /// @throws InductionException if the instance is too large
    public InductionProblem(
            Instance instance, ObservedValues observedValues, InductionLimits limits) {
        this.observedValues = observedValues;
        space = new StateSpace(instance, observedValues, limits.values());
        int largestDomainSize = IntStream.range(0, space.slots()).map(space::size).max().orElse(0);
        int maxDomainSize = space.slots() == 1 ? MAX_SINGLE_DOMAIN_SIZE : MAX_DERIVED_DOMAIN_SIZE;
        if (largestDomainSize > maxDomainSize
                && limits.values() > maxDomainSize
                && !space.derived().isEmpty()) {
            throw new InductionException(
                    "the domains are too large for induction. " + space.advice());
        }
        transitions = new TransitionSet(space, limits.tuples() / COST_OF_A_STEP);
        if (space.hasOnlyReachableStates()) {
            throw new InductionException(
                    "the state has too many values for induction. " + space.advice());
        }
        solver = Suppliers.memoize(() -> new StepSolver(space, transitions));
        for (var claim : instance.model().claims()) {
            if (claim.is(Invariant.class)
                    || claim.is(Witnessed.class)
                    || claim.is(Constraint.class)) {
                try {
                    encoders.put(claim.name(), new ClaimEncoder(space, claim, limits.tuples()));
                } catch (InductionException e) {
                    unsupportedReasons.put(claim.name(), String.valueOf(e.getMessage()));
                }
            }
        }
    }

    /// Prepares an instance with the largest domains for which the most claims can be encoded.
    ///
    /// @throws InductionException if the instance is too large even for the observed values
    public static InductionProblem fitting(
            Instance instance, ObservedValues observedValues, InductionLimits limits) {
        InductionProblem best = null;
        InductionException failure = null;
        for (int valueLimit :
                new int[] {limits.values(), Math.min(limits.values(), REDUCED_DOMAIN_SIZE), 0}) {
            try {
                var problem =
                        new InductionProblem(
                                instance, observedValues, limits.withValues(valueLimit));
                if (best == null
                        || problem.unsupportedReasons.size() < best.unsupportedReasons.size()) {
                    best = problem;
                }
                // Domains that the model declares in full are restricted only if the steps require
                // it.
                if (best.unsupportedReasons.isEmpty() || best.space.derived().isEmpty()) {
                    break;
                }
            } catch (InductionException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (best == null) {
            throw Objects.requireNonNull(failure);
        }
        return best;
    }

    public StateSpace space() {
        return space;
    }

    public TransitionSet moves() {
        return transitions;
    }

    public StepSolver solver() {
        return solver.get();
    }

    /// Returns the condition that a state violates a claim, or nothing if it is unsupported.
    public Optional<Formula> violation(String claim) {
        var encoder = encoders.get(claim);
        if (encoder != null && !unsupportedReasons.containsKey(claim)) {
            try {
                violations.computeIfAbsent(claim, _ -> encoder.violation());
            } catch (InductionException e) {
                unsupportedReasons.put(claim, String.valueOf(e.getMessage()));
            }
        }
        return Optional.ofNullable(violations.get(claim));
    }

    /// Returns the reason why a claim has no [#violation].
    public String refusal(String claim) {
        return unsupportedReasons.getOrDefault(
                claim, "claim " + claim + " does not apply to these bounds");
    }

    /// Returns the violations of the supported constraints. Ignoring the others only adds states.
    public List<Formula> constraints() {
        return space.instance().model().claims().stream()
                .filter(claim -> claim.is(Constraint.class))
                .flatMap(claim -> violation(claim.name()).stream())
                .toList();
    }

    /// Returns the condition that a packet with a given message class is in flight twice.
    public Formula secondCopy(Class<?> messageClass) {
        var copies = new BitSet();
        space.packets()
                .filter(fact -> space.packet(fact).message().getClass() == messageClass)
                .forEach(fact -> copies.set(fact + 1));
        return Formula.any(copies);
    }

    /// Returns the query for a step of any action that satisfies a goal.
    public Query step(List<Formula> assumedFalse, Formula goal) {
        return new Query(
                assumedFalse,
                goal,
                Optional.of(Set.copyOf(TransitionSet.actions(space.instance()))));
    }

    /// Returns whether larger derived domains would contain the result of an escaping step.
    public boolean isWidenable(Escape escape) {
        return !escape.values().isEmpty() && escape.values().stream().allMatch(space::isDeclared);
    }

    /// Records the values by which steps leave the derived domains under a hypothesis. Problems
    /// that are prepared afterwards include them.
    ///
    /// @return whether there were any
    public boolean widen(List<Formula> hypothesis) {
        var assumedFalse = new ArrayList<>(hypothesis);
        boolean widened = false;
        for (int i = 0; i < MAX_OUT_OF_DOMAIN_STEPS; i++) {
            if (!(solver().solve(step(assumedFalse, Formula.ESCAPES))
                    instanceof SolverResult.Found(var solverStep))) {
                break;
            }
            var actions = Set.copyOf(TransitionSet.actions(space.instance()));
            for (var step : transitions.from(solverStep.before(), actions).toList()) {
                if (step.escape().isPresent()) {
                    assumedFalse.add(inputCondition(step));
                    if (isWidenable(step.escape().get())) {
                        step.escape().get().values().forEach(observedValues::widen);
                        widened = true;
                    }
                }
            }
        }
        return widened;
    }

    private Formula inputCondition(FactStep step) {
        var move = step.move().orElseThrow();
        var conjuncts = new ArrayList<>(List.of(move.guard()));
        if (move.escape().isEmpty()) {
            conjuncts.add(Formula.fact(step.before().nextSetBit(space.first(space.ghostSlot()))));
        }
        move.before().forEach(fact -> conjuncts.add(Formula.fact(fact)));
        if (move.label().received() >= 0) {
            conjuncts.add(Formula.fact(move.label().received()));
        }
        return Formula.and(conjuncts);
    }
}
