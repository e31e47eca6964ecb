package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Formula;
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
    private static final int COST_OF_A_SUBSET = 4;

    private final StateSpace space;
    private final ClaimType type;
    private final ClaimHeader header;
    private final Optional<Axis> witnesses;
    private final Object[] values;
    private final int[] factOfSlot;

    /// @param limit the maximum number of evaluations
    /// @throws InductionException if the claim is unsupported or too large
    public ClaimEncoder(StateSpace space, ClaimType type, long limit) {
        this.space = space;
        this.type = type;
        header = new ClaimHeader(space, type);
        witnesses = type.witness().map(witness -> ClaimHeader.axis(space, witness));
        values = new Object[header.axes().size()];
        factOfSlot = new int[space.slots()];
        Arrays.fill(factOfSlot, -1);
        double cost =
                header.countAssignments() * witnesses.map(Axis::size).orElse(1) * subsetCost();
        if (cost > limit) {
            throw new InductionException(
                    ("claim %s has %,.0f combinations of values, but induction supports at most"
                                    + " %,d. %s")
                            .formatted(type.name(), cost, limit, space.advice()));
        }
    }

    private double subsetCost() {
        if (header.groups().isEmpty()) {
            return 1;
        }
        var choices = header.groups().stream().map(i -> header.axes().get(i).values()).toList();
        int maxPacketCount =
                Lists.cartesianProduct(choices).stream()
                        .mapToInt(groups -> union(groups).length())
                        .max()
                        .orElse(0);
        if (maxPacketCount > PacketGroup.MAX_PACKETS) {
            throw new InductionException(
                    ("claim %s reads a set of %d possible packets, but induction can enumerate the"
                                    + " subsets of at most %d. Choose smaller bounds, reject"
                                    + " impossible messages in their constructors, or use one"
                                    + " Packet<…> component for each member of a quorum.")
                            .formatted(type.name(), maxPacketCount, PacketGroup.MAX_PACKETS));
        }
        return Math.scalb((double) COST_OF_A_SUBSET, maxPacketCount);
    }

    private static ImmutableIntArray union(List<Object> groups) {
        return ImmutableIntArray.copyOf(
                groups.stream()
                        .flatMapToInt(it -> ((PacketGroup) it).packets().stream())
                        .distinct());
    }

    public Formula violation() {
        return violation(0);
    }

    private Formula violation(int depth) {
        if (depth == values.length) {
            if (witnesses.isPresent()) {
                return noWitnessCondition(witnesses.get());
            }
            return header.groups().isEmpty() ? Formula.of(!holds(values)) : violatingSubsets();
        }
        var axis = header.axes().get(depth);
        var valuesByCondition = new LinkedHashMap<Formula, BitSet>();
        for (int index = 0; index < axis.size(); index++) {
            int fact = axis.fact(index);
            int slot = fact < 0 ? -1 : space.slotOf(fact);
            int boundFact = slot < 0 ? -1 : factOfSlot[slot];
            if (boundFact >= 0 && boundFact != fact) {
                continue; // A variable cannot have two values at once.
            }
            values[depth] = axis.values().get(index);
            bind(slot, fact);
            var remainingCondition = violation(depth + 1);
            bind(slot, boundFact);
            if (!remainingCondition.isFalse()) {
                valuesByCondition.computeIfAbsent(remainingCondition, _ -> new BitSet()).set(index);
            }
        }
        return valuesByCondition.isEmpty() ? Formula.FALSE : axis.exists(valuesByCondition);
    }

    private void bind(int slot, int fact) {
        if (slot >= 0) {
            factOfSlot[slot] = fact;
        }
    }

    private boolean holds(Object[] assignment) {
        return header.evaluate(
                () -> {
                    var claim = header.claim(assignment);
                    return claim instanceof Constraint constraint
                            ? constraint.holds()
                            : ((Invariant) claim).holds();
                },
                false);
    }

    private Formula violatingSubsets() {
        var packets = union(header.groups().stream().map(i -> values[i]).toList());
        boolean isOrderedNetwork = space.instance().setup().network().ordered();
        var violatingSubsets = new BitSet();
        for (int subsetMask = 0; subsetMask < 1 << packets.length(); subsetMask++) {
            var isInFlight = PacketGroup.subset(packets, subsetMask);
            boolean holds = holds(withSubset(isInFlight, false));
            if (isOrderedNetwork && holds != holds(withSubset(isInFlight, true))) {
                throw header.unsupported(
                        "depends on the order of packets", "Verify the claim with check");
            }
            violatingSubsets.set(subsetMask, !holds);
        }
        return Formula.table(packets, violatingSubsets);
    }

    private Object[] withSubset(IntPredicate isInFlight, boolean reversed) {
        var assignment = values.clone();
        header.groups()
                .forEach(
                        i -> assignment[i] = ((PacketGroup) values[i]).among(isInFlight, reversed));
        return assignment;
    }

    private Formula noWitnessCondition(Axis candidates) {
        if (header.evaluate(() -> chooseWitness(List.of()).isPresent(), true)) {
            throw header.unsupported(
                    "fails or returns a witness when there is no candidate",
                    "Return Optional.empty() in that case");
        }
        var acceptedWitnesses = new BitSet();
        for (int index = 0; index < candidates.size(); index++) {
            var candidate = candidates.values().get(index);
            var chosenWitness =
                    header.evaluate(() -> chooseWitness(List.of(candidate)), Optional.empty());
            if (chosenWitness.isPresent()
                    && !(chosenWitness.get().equals(candidate) && accepts(candidate))) {
                throw header.unsupported(
                        "can choose a witness that it does not accept",
                        "Return only candidates that satisfy accepts()");
            }
            acceptedWitnesses.set(index, chosenWitness.isPresent());
        }
        return Formula.not(candidates.any(acceptedWitnesses));
    }

    @SuppressWarnings("unchecked")
    private Witnessed<Object> witnessedClaim() {
        return (Witnessed<Object>) header.claim(values);
    }

    private Optional<Object> chooseWitness(List<Object> candidates) {
        return witnessedClaim().witness(candidates);
    }

    private boolean accepts(Object candidate) {
        return header.evaluate(() -> witnessedClaim().accepts(candidate), false);
    }
}
