package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/// Encodes the condition that a state violates an invariant or a constraint. An evaluation that
/// throws counts as a violation.
///
/// The result is a decision diagram with one level for each quantified variable. Values that leave
/// the same remaining condition share an edge, so the formula is far smaller than the truth table.
public final class ClaimEncoder {
    /// The cost of evaluating a claim on a set of packets, relative to one on single packets.
    private static final int SUBSET_EVALUATION_COST = 4;

    private final StateSpace stateSpace;
    private final ClaimType claimType;
    private final ClaimVariables claimVariables;
    private final Optional<VariableRange> witnessRange;
    private final Object[] variableValues;
    private final int[] factOfSlot;

    /// @param maxEvaluations the maximum number of evaluations
    /// @throws InductionException if the claim is unsupported or too large
    public ClaimEncoder(StateSpace stateSpace, ClaimType claimType, long maxEvaluations) {
        this.stateSpace = stateSpace;
        this.claimType = claimType;
        claimVariables = new ClaimVariables(stateSpace, claimType);
        witnessRange =
                claimType.witness().map(witness -> ClaimVariables.rangeOf(stateSpace, witness));
        variableValues = new Object[claimVariables.variableRanges().size()];
        factOfSlot = new int[stateSpace.slotCount()];
        Arrays.fill(factOfSlot, -1);
        double evaluationCost =
                claimVariables.countAssignments()
                        * witnessRange.map(VariableRange::size).orElse(1)
                        * subsetCost();
        if (evaluationCost > maxEvaluations) {
            throw new InductionException(
                    ("claim %s has %,.0f combinations of values, but induction supports at most"
                                    + " %,d. %s")
                            .formatted(
                                    claimType.name(),
                                    evaluationCost,
                                    maxEvaluations,
                                    stateSpace.sizeReductionAdvice()));
        }
    }

    private double subsetCost() {
        if (claimVariables.packetGroupVariables().isEmpty()) {
            return 1;
        }
        var packetGroupChoices =
                claimVariables.packetGroupVariables().stream()
                        .map(i -> claimVariables.variableRanges().get(i).values())
                        .toList();
        int maxPacketCount =
                Lists.cartesianProduct(packetGroupChoices).stream()
                        .mapToInt(packetGroups -> unionOfPacketFacts(packetGroups).length())
                        .max()
                        .orElse(0);
        if (maxPacketCount > PacketGroup.MAX_ENUMERATED_PACKETS) {
            throw new InductionException(
                    ("claim %s reads a set of %d possible packets, but induction can enumerate the"
                                    + " subsets of at most %d. Choose smaller bounds, reject"
                                    + " impossible messages in their constructors, or use one"
                                    + " Packet<…> component for each member of a quorum.")
                            .formatted(
                                    claimType.name(),
                                    maxPacketCount,
                                    PacketGroup.MAX_ENUMERATED_PACKETS));
        }
        return Math.scalb((double) SUBSET_EVALUATION_COST, maxPacketCount);
    }

    private static ImmutableIntArray unionOfPacketFacts(List<Object> packetGroups) {
        return ImmutableIntArray.copyOf(
                packetGroups.stream()
                        .flatMapToInt(it -> ((PacketGroup) it).packetFactIds().stream())
                        .distinct());
    }

    public Formula encodeViolation() {
        return encodeViolation(0);
    }

    private Formula encodeViolation(int variableIndex) {
        if (variableIndex == variableValues.length) {
            if (witnessRange.isPresent()) {
                return noWitnessCondition(witnessRange.get());
            }
            return claimVariables.packetGroupVariables().isEmpty()
                    ? Formula.of(!claimHolds(variableValues))
                    : encodeViolatingSubsets();
        }
        var variableRange = claimVariables.variableRanges().get(variableIndex);
        var valuesByCondition = new LinkedHashMap<Formula, BitSet>();
        for (int valueIndex = 0; valueIndex < variableRange.size(); valueIndex++) {
            int factId = variableRange.factIdAt(valueIndex);
            int slot = factId < 0 ? -1 : stateSpace.slotOf(factId);
            int boundFactId = slot < 0 ? -1 : factOfSlot[slot];
            if (boundFactId >= 0 && boundFactId != factId) {
                continue; // A variable cannot have two values at once.
            }
            variableValues[variableIndex] = variableRange.values().get(valueIndex);
            bindSlot(slot, factId);
            var remainingCondition = encodeViolation(variableIndex + 1);
            bindSlot(slot, boundFactId);
            if (!remainingCondition.isFalse()) {
                valuesByCondition
                        .computeIfAbsent(remainingCondition, _ -> new BitSet())
                        .set(valueIndex);
            }
        }
        return valuesByCondition.isEmpty()
                ? Formula.FALSE
                : variableRange.exists(valuesByCondition);
    }

    private void bindSlot(int slot, int factId) {
        if (slot >= 0) {
            factOfSlot[slot] = factId;
        }
    }

    private boolean claimHolds(Object[] assignment) {
        return claimVariables.evaluateOrElse(
                () -> {
                    var claim = claimVariables.instantiateClaim(assignment);
                    return claim instanceof Constraint constraint
                            ? constraint.holds()
                            : ((Invariant) claim).holds();
                },
                false);
    }

    private Formula encodeViolatingSubsets() {
        var packetFactIds =
                unionOfPacketFacts(
                        claimVariables.packetGroupVariables().stream()
                                .map(i -> variableValues[i])
                                .toList());
        boolean isOrderedNetwork = stateSpace.instance().setup().network().ordered();
        var violatingSubsets = new BitSet();
        for (int subsetMask = 0; subsetMask < 1 << packetFactIds.length(); subsetMask++) {
            var isInFlight = PacketGroup.subsetPredicate(packetFactIds, subsetMask);
            boolean claimHolds = claimHolds(assignmentWithSubset(isInFlight, false));
            if (isOrderedNetwork
                    && claimHolds != claimHolds(assignmentWithSubset(isInFlight, true))) {
                throw claimVariables.unsupportedClaimError(
                        "depends on the order of packets", "Verify the claim with check");
            }
            violatingSubsets.set(subsetMask, !claimHolds);
        }
        return Formula.fromTruthTable(packetFactIds, violatingSubsets);
    }

    private Object[] assignmentWithSubset(IntPredicate isInFlight, boolean reversesOrder) {
        var assignment = variableValues.clone();
        claimVariables
                .packetGroupVariables()
                .forEach(i ->
                        assignment[i] =
                                ((PacketGroup) variableValues[i])
                                        .toModelCollection(isInFlight, reversesOrder));
        return assignment;
    }

    private Formula noWitnessCondition(VariableRange candidateRange) {
        if (claimVariables.evaluateOrElse(() -> chooseWitness(List.of()).isPresent(), true)) {
            throw claimVariables.unsupportedClaimError(
                    "fails or returns a witness when there is no candidate",
                    "Return Optional.empty() in that case");
        }
        var acceptedWitnesses = new BitSet();
        for (int valueIndex = 0; valueIndex < candidateRange.size(); valueIndex++) {
            var candidateWitness = candidateRange.values().get(valueIndex);
            var chosenWitness =
                    claimVariables.evaluateOrElse(
                            () -> chooseWitness(List.of(candidateWitness)), Optional.empty());
            if (chosenWitness.isPresent()
                    && !(chosenWitness.get().equals(candidateWitness)
                            && acceptsWitness(candidateWitness))) {
                throw claimVariables.unsupportedClaimError(
                        "can choose a witness that it does not accept",
                        "Return only candidates that satisfy accepts()");
            }
            acceptedWitnesses.set(valueIndex, chosenWitness.isPresent());
        }
        return Formula.not(candidateRange.containsAnyOf(acceptedWitnesses));
    }

    @SuppressWarnings("unchecked")
    private Witnessed<Object> witnessedClaim() {
        return (Witnessed<Object>) claimVariables.instantiateClaim(variableValues);
    }

    private Optional<Object> chooseWitness(List<Object> candidates) {
        return witnessedClaim().witness(candidates);
    }

    private boolean acceptsWitness(Object candidateWitness) {
        return claimVariables.evaluateOrElse(
                () -> witnessedClaim().accepts(candidateWitness), false);
    }
}
