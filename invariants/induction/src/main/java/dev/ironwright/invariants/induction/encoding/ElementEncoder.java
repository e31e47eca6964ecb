package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.domain.ElementReads;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Records;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;

/// Encodes the violation of a claim about split shared variables, as a decision diagram over
/// only the elements that the claim reads.
final class ElementEncoder {
    /// The cost of an evaluation, relative to one that does not detect reads.
    private static final int EVALUATION_COST = 10;

    private final StateSpace space;
    private final ElementReads reads;
    private final ClaimType claimType;
    private final ClaimVariables variables;

    ElementEncoder(StateSpace space, ClaimType claimType, ClaimVariables variables) {
        this.space = space;
        this.claimType = claimType;
        this.variables = variables;
        reads = space.elementReads().orElseThrow();
    }

    /// Returns whether a claim is encoded by this class. Others enumerate all elements.
    static boolean appliesTo(StateSpace space, ClaimType claimType) {
        return space.elementReads().isPresent()
                && claimType.witness().isEmpty()
                && claimType.components().stream()
                        .anyMatch(Component.SharedVariables.class::isInstance)
                && claimType.components().stream()
                        .noneMatch(it ->
                                it instanceof Component.AllHosts
                                        || it instanceof Component.AllPackets
                                        || it instanceof Component.Inboxes
                                        || it instanceof Component.Abstraction);
    }

    /// Estimates the mean cost of [#violationOf].
    double estimateCost() {
        if (variables.variableRanges().stream().anyMatch(it -> it.size() == 0)) {
            return 0;
        }
        return EVALUATION_COST
                * ElementReads.mean(random -> {
                    var components =
                            variables.componentValues(
                                    variables.variableRanges().stream()
                                            .map(it -> it.values().get(random.nextInt(it.size())))
                                            .toArray());
                    return reads.estimateLeaves(
                            firstFacts(components), claimCall(components), random);
                });
    }

    Formula violationOf(Object[] variableValues) {
        var components = variables.componentValues(variableValues);
        return violationOf(firstFacts(components), claimCall(components));
    }

    private Formula violationOf(ImmutableIntArray facts, ElementReads.Call call) {
        int slot = reads.nextSlot(facts, call);
        if (slot < 0) {
            return Formula.of(
                    variables
                            .evaluateOrElse(
                                    () -> call.run(reads.sharedValue(facts), it -> it), false)
                            .equals(false));
        }
        var factsByCondition = new LinkedHashMap<Formula, BitSet>();
        space.factIdsOf(slot)
                .forEach(factId ->
                        factsByCondition
                                .computeIfAbsent(
                                        violationOf(ElementReads.extend(facts, factId), call),
                                        _ -> new BitSet())
                                .set(factId));
        return factsByCondition.size() == 1
                ? factsByCondition.firstEntry().getKey()
                : Formula.or(
                        factsByCondition.entrySet().stream()
                                .map(it ->
                                        Formula.and(Formula.anyFactOf(it.getValue()), it.getKey()))
                                .toList());
    }

    private ImmutableIntArray firstFacts(Object[] components) {
        var unsplitPart =
                Arrays.stream(components)
                        .filter(SharedPart.class::isInstance)
                        .findFirst()
                        .orElseThrow();
        return ImmutableIntArray.of(space.factIdOf(space.sharedSlot(), unsplitPart));
    }

    private ElementReads.Call claimCall(Object[] components) {
        return (shared, convert) -> {
            var claim =
                    Records.construct(
                            (Class<?>) convert.apply(claimType.record()),
                            Arrays.stream(components)
                                    .map(it ->
                                            it instanceof SharedPart ? shared : convert.apply(it))
                                    .toArray());
            return claim instanceof Constraint constraint
                    ? constraint.holds()
                    : ((Invariant) claim).holds();
        };
    }
}
