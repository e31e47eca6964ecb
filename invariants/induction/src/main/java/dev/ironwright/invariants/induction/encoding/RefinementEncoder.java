package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Encodes the condition that a step violates a refinement: the specification cannot get from the
/// abstraction of the first state to that of the second.
public final class RefinementEncoder {
    private static final int MAX_ASSIGNMENTS = 100_000;

    private final ClaimHeader header;
    private final Map<Object, List<Formula>> statesByAbstraction = new LinkedHashMap<>();
    private final Map<Object, Refinement<?>> claims = new HashMap<>();
    private final Map<Object, Set<Object>> successors = new HashMap<>();
    private final Map<Record, Stepper> specificationSteppers = new HashMap<>();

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
        states.forEach((value, before) -> {
            var allowedNextStates =
                    reachable(value).stream()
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
        Object value =
                header.evaluate(
                        () -> {
                            var claim = (Refinement<?>) header.claim(values);
                            Object abstraction = Objects.requireNonNull(claim.abstraction());
                            claims.putIfAbsent(abstraction, claim);
                            return abstraction;
                        },
                        this);
        statesByAbstraction.computeIfAbsent(value, _ -> new ArrayList<>()).add(Formula.and(facts));
    }

    private Set<Object> reachable(Object from) {
        var claim = claims.get(from);
        if (claim == null) {
            return Set.of();
        }
        var reachedStates = new LinkedHashSet<>(List.of(from));
        for (int step = 0; step < claim.steps(); step++) {
            for (var value : List.copyOf(reachedStates)) {
                reachedStates.addAll(
                        successors.computeIfAbsent(
                                value,
                                _ -> header.evaluate(() -> successors(value, claim), Set.of())));
            }
        }
        return reachedStates;
    }

    private Set<Object> successors(Object value, Refinement<?> claim) {
        var boundedSpecification = claim.specification();
        var protocol = boundedSpecification.specification();
        var stepper =
                specificationSteppers.computeIfAbsent(
                        boundedSpecification.bounds(),
                        bounds ->
                                new Stepper(
                                        Model.of(protocol.getClass())
                                                .using(protocol)
                                                .within(bounds)));
        var state = new GlobalState(List.of(), List.of(), Optional.of(value), Optional.empty());
        return stepper.successors(state).stream()
                .filter(next -> next.step() instanceof Step.Shared)
                .map(next -> next.after().shared().orElseThrow())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
