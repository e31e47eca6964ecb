package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.claims.refinement.AllowedSteps;
import dev.ironwright.invariants.claims.refinement.BoundedSpecification;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Encodes the condition that a step violates a refinement: the specification cannot get from the
/// abstraction of the first state to that of the second.
public final class RefinementEncoder {
    private static final int MAX_ASSIGNMENTS = 100_000;

    private final ClaimHeader header;
    private final Map<Object, List<Formula>> statesByAbstraction = new LinkedHashMap<>();
    private final Map<Source, List<Formula>> statesBySource = new LinkedHashMap<>();
    private final Map<SuccessorKey, Set<Object>> successors = new HashMap<>();
    private final Map<BoundedSpecification, Stepper> specificationSteppers = new HashMap<>();

    /// The results of the refinement's methods in the state before a step.
    ///
    /// @param allowedSteps empty if the refinement throws, so that only stuttering is allowed
    private record Source(Object abstractState, Optional<AllowedSteps> allowedSteps) {}

    private record SuccessorKey(BoundedSpecification specification, Object abstractState) {}

    private RefinementEncoder(StateSpace space, ClaimType type) {
        header = new ClaimHeader(space, type);
        if (!header.groups().isEmpty()) {
            throw header.unsupported("abstracts from a set of packets", "Verify it with check");
        }
        double assignmentCount =
                header.axes().stream().mapToDouble(Axis::size).reduce(1, (a, b) -> a * b);
        if (assignmentCount > MAX_ASSIGNMENTS) {
            throw new InductionException(
                    "refinement %s reads %,.0f combinations of values, but the limit is %,d. %s"
                            .formatted(
                                    type.name(), assignmentCount, MAX_ASSIGNMENTS, space.advice()));
        }
        for (var axis : header.axes()) {
            long slotCount = axis.facts().stream().map(space::slotOf).distinct().count();
            if (axis.facts().isEmpty()
                    ? axis.size() != 1
                    : slotCount != 1 || space.slotOf(axis.fact(0)) < 0) {
                throw header.unsupported(
                        "has several abstractions for one state", "Use Hosts<…> as its component");
            }
        }
    }

    /// Returns the condition that a step violates a refinement.
    ///
    /// @throws InductionException if the refinement is unsupported or too large
    public static Formula violation(StateSpace space, ClaimType type) {
        return new RefinementEncoder(space, type).encode();
    }

    private Formula encode() {
        var ranges =
                header.axes().stream()
                        .map(axis -> IntStream.range(0, axis.size()).boxed().toList())
                        .toList();
        Lists.cartesianProduct(ranges).forEach(this::addAssignment);
        var states = new LinkedHashMap<Object, Formula>();
        statesByAbstraction.forEach(
                (value, concreteStates) -> states.put(value, Formula.or(concreteStates)));
        var violations = new ArrayList<Formula>();
        statesBySource.forEach((source, concreteStates) -> {
            var before = Formula.or(concreteStates);
            var allowedNextStates =
                    reachable(source).stream()
                            .map(next -> states.getOrDefault(next, Formula.FALSE))
                            .toList();
            violations.add(
                    Formula.and(before, Formula.next(Formula.not(Formula.or(allowedNextStates)))));
        });
        return Formula.or(violations);
    }

    private void addAssignment(List<Integer> indices) {
        var values = new Object[indices.size()];
        var facts = new ArrayList<Formula>();
        for (int i = 0; i < values.length; i++) {
            var axis = header.axes().get(i);
            int fact = axis.fact(indices.get(i));
            values[i] = axis.values().get(indices.get(i));
            facts.add(fact < 0 ? Formula.TRUE : Formula.fact(fact));
        }
        // If the abstraction throws, every step to or from the state is a violation.
        Supplier<Refinement<?>> claim = () -> (Refinement<?>) header.claim(values);
        Object value =
                header.<Object>evaluate(
                        () -> Objects.requireNonNull(claim.get().abstraction()), this);
        Optional<AllowedSteps> allowedSteps =
                header.evaluate(() -> Optional.of(allowedSteps(claim.get())), Optional.empty());
        var state = Formula.and(facts);
        statesByAbstraction.computeIfAbsent(value, _ -> new ArrayList<>()).add(state);
        statesBySource
                .computeIfAbsent(new Source(value, allowedSteps), _ -> new ArrayList<>())
                .add(state);
    }

    private static AllowedSteps allowedSteps(Refinement<?> claim) {
        return new AllowedSteps(new BoundedSpecification(claim.specification()), claim.steps());
    }

    private Set<Object> reachable(Source source) {
        if (equals(source.abstractState)) {
            return Set.of();
        }
        var reachedStates = new LinkedHashSet<>(List.of(source.abstractState));
        if (source.allowedSteps.orElse(null)
                instanceof AllowedSteps(var specification, int maxSteps)) {
            boolean hasGrown = true;
            for (int step = 0; step < maxSteps && hasGrown; step++) {
                hasGrown = false;
                for (var value : List.copyOf(reachedStates)) {
                    hasGrown |=
                            reachedStates.addAll(
                                    successors.computeIfAbsent(
                                            new SuccessorKey(specification, value),
                                            _ ->
                                                    header.evaluate(
                                                            () -> successors(value, specification),
                                                            Set.of())));
                }
            }
        }
        return reachedStates;
    }

    private Set<Object> successors(Object value, BoundedSpecification specification) {
        var stepper =
                specificationSteppers.computeIfAbsent(
                        specification, BoundedSpecification::newStepper);
        var state = new GlobalState(List.of(), List.of(), Optional.of(value), Optional.empty());
        return stepper.successors(state).stream()
                .filter(next -> next.step() instanceof Step.Shared)
                .map(next -> next.after().shared().orElseThrow())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
