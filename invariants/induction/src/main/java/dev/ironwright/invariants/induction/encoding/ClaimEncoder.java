package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.Collections2;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// Encodes the condition that a state violates an invariant or a constraint. An evaluation that
/// throws counts as a violation.
///
/// Collections of hosts and packets are enumerated only if [SearchEncoder] does not apply.
public final class ClaimEncoder {
    /// The cost of evaluating a claim on a set of packets, relative to one on single packets.
    private static final int SUBSET_EVALUATION_COST = 4;

    private final StateSpace stateSpace;
    private final ClaimType claimType;
    private final ClaimVariables claimVariables;

    /// The candidates of a recognized [WitnessSearch], which are tried one at a time.
    private final Optional<VariableRange> witnessRange;

    private final Optional<ElementEncoder> elementEncoder;
    private final long maxEvaluations;

    /// The result for a claim that is too large to enumerate. Only encoding it shows whether
    /// it is supported.
    private Optional<Formula> precomputedViolation = Optional.empty();

    /// @param maxEvaluations the maximum number of evaluations
    /// @throws InductionException if the claim is unsupported or too large
    public ClaimEncoder(StateSpace stateSpace, ClaimType claimType, long maxEvaluations) {
        this.stateSpace = stateSpace;
        this.claimType = claimType;
        claimVariables = new ClaimVariables(stateSpace, claimType);
        witnessRange =
                claimType
                        .witness()
                        .filter(_ -> !claimVariables.readsCandidates())
                        .map(witness -> ClaimVariables.rangeOf(stateSpace, witness));
        this.maxEvaluations = maxEvaluations;
        elementEncoder =
                ElementEncoder.appliesTo(stateSpace, claimType)
                        ? Optional.of(new ElementEncoder(stateSpace, claimType, claimVariables))
                        : Optional.empty();
        try {
            requireEnumerable();
        } catch (InductionException e) {
            precomputedViolation = Optional.of(encodeSearches(true).orElseThrow(() -> e));
        }
    }

    private Optional<Formula> encodeSearches(boolean allowsIteration) {
        return claimVariables.readsCollections() && witnessRange.isEmpty()
                ? SearchEncoder.encodeViolation(
                        stateSpace, claimType, maxEvaluations, allowsIteration)
                : Optional.empty();
    }

    private void requireEnumerable() {
        double evaluationCost =
                claimVariables.countAssignments()
                        * witnessRange.map(VariableRange::size).orElse(1)
                        * elementEncoder.map(ElementEncoder::estimateCost).orElse(1.0)
                        * subsetCost();
        if (evaluationCost > maxEvaluations) {
            throw new InductionException(
                    String.format(
                            Locale.ROOT,
                            "claim %s has %,.0f combinations of values, but induction supports at"
                                    + " most %,d. %s",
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
                    ("claim %s reads a set of %s possible packets, but induction can enumerate the"
                                    + " subsets of at most %s. %s")
                            .formatted(
                                    claimType.name(),
                                    maxPacketCount,
                                    PacketGroup.MAX_ENUMERATED_PACKETS,
                                    claimVariables.readsCandidates()
                                            ? WitnessSearch.ADVICE
                                            : PacketGroup.ENUMERATION_ADVICE));
        }
        return Math.scalb((double) SUBSET_EVALUATION_COST, maxPacketCount);
    }

    /// Keeps the order of each group, even if the groups overlap.
    private ImmutableIntArray unionOfPacketFacts(List<Object> packetGroups) {
        return ImmutableIntArray.copyOf(
                packetGroups.stream()
                        .flatMapToInt(it -> ((PacketGroup) it).packetFactIds().stream())
                        .distinct()
                        .boxed()
                        .sorted(
                                Comparator.comparing(
                                        stateSpace::packetOfFact, PacketGroup.SEARCH_ORDER))
                        .toList());
    }

    public Formula encodeViolation() {
        return precomputedViolation
                .or(() -> encodeSearches(false))
                .orElseGet(() ->
                        AssignmentDiagram.exists(stateSpace, claimVariables, this::violationOf));
    }

    private Formula violationOf(Object[] variableValues) {
        if (elementEncoder.isPresent()) {
            return elementEncoder.get().violationOf(variableValues);
        }
        if (witnessRange.isPresent()) {
            return noWitnessCondition(variableValues, witnessRange.get());
        }
        return claimVariables.packetGroupVariables().isEmpty()
                ? Formula.of(!claimVariables.claimHolds(variableValues))
                : encodeViolatingSubsets(variableValues);
    }

    private Formula encodeViolatingSubsets(Object[] variableValues) {
        var packetFactIds =
                unionOfPacketFacts(
                        claimVariables.packetGroupVariables().stream()
                                .map(i -> variableValues[i])
                                .toList());
        boolean isOrderedNetwork = stateSpace.instance().setup().network().ordered();
        var violatingSubsets = new BitSet();
        for (int subsetMask = 0; subsetMask < 1 << packetFactIds.length(); subsetMask++) {
            var subset = PacketGroup.subset(packetFactIds, subsetMask);
            var orders = isOrderedNetwork ? ChannelOrders.of(stateSpace, subset) : List.of(subset);
            var results =
                    orders.stream()
                            .map(it ->
                                    claimVariables.claimHolds(assignmentWith(variableValues, it)))
                            .distinct()
                            .toList();
            if (results.size() > 1) {
                throw claimVariables.unsupportedClaimError(
                        "depends on the order of packets",
                        "Verify the claim " + Advice.WITH_SEARCH.text());
            }
            violatingSubsets.set(subsetMask, !results.getFirst());
        }
        return Formula.fromTruthTable(packetFactIds, violatingSubsets);
    }

    private Object[] assignmentWith(Object[] variableValues, List<Integer> packetFactIds) {
        var assignment = variableValues.clone();
        claimVariables
                .packetGroupVariables()
                .forEach(i ->
                        assignment[i] =
                                ((PacketGroup) variableValues[i]).selectFrom(packetFactIds));
        return assignment;
    }

    private Formula noWitnessCondition(Object[] variableValues, VariableRange candidateRange) {
        if (claimVariables.evaluateOrElse(
                () -> chooseWitness(variableValues, List.of()).isPresent(), true)) {
            throw claimVariables.unsupportedClaimError(
                    "fails or returns a witness when there is no candidate",
                    "Return Optional.empty() in that case");
        }
        var acceptedWitnesses = new BitSet();
        var failingCandidates = new BitSet();
        for (int valueIndex = 0; valueIndex < candidateRange.size(); valueIndex++) {
            var candidateWitness = candidateRange.values().get(valueIndex);
            var result =
                    claimVariables.evaluateOrElse(
                            () -> List.of(chooseWitness(variableValues, List.of(candidateWitness))),
                            List.<Optional<Object>>of());
            if (result.isEmpty()) {
                failingCandidates.set(valueIndex);
                continue;
            }
            var chosenWitness = result.getFirst();
            if (chosenWitness.isPresent()
                    && !(chosenWitness.get().equals(candidateWitness)
                            && acceptsWitness(variableValues, candidateWitness))) {
                throw claimVariables.unsupportedClaimError(
                        "can choose a witness that it does not accept",
                        "Return only candidates that satisfy accepts()");
            }
            acceptedWitnesses.set(valueIndex, chosenWitness.isPresent());
        }
        var noWitness = Formula.not(candidateRange.containsAnyOf(acceptedWitnesses));
        return failingCandidates.isEmpty()
                ? noWitness
                : Formula.or(
                        List.of(
                                noWitness,
                                failureCondition(
                                        candidateRange, acceptedWitnesses, failingCandidates)));
    }

    /// Returns the condition that a search throws at a candidate before it reaches a witness.
    private Formula failureCondition(
            VariableRange candidates, BitSet witnesses, BitSet failingCandidates) {
        // Candidates without a known order count as tried in the worst one.
        var sortedIndices =
                IntStream.concat(failingCandidates.stream(), witnesses.stream())
                        .boxed()
                        .sorted(
                                Comparator.comparing(
                                        candidates.values()::get, this::compareCandidates))
                        .toList();
        var earlierWitnesses = new BitSet();
        var failingByCondition = new LinkedHashMap<Formula, BitSet>();
        for (int index : sortedIndices) {
            if (witnesses.get(index)) {
                earlierWitnesses.set(index);
            } else {
                var isReached = Formula.not(candidates.containsAnyOf(earlierWitnesses));
                failingByCondition.computeIfAbsent(isReached, _ -> new BitSet()).set(index);
            }
        }
        return candidates.exists(failingByCondition);
    }

    /// Orders candidates as a search lists them. The packets of one ordered channel are tied.
    private int compareCandidates(Object first, Object second) {
        var instance = stateSpace.instance();
        if (first instanceof At<?> host) {
            return Integer.compare(
                    instance.indexOf(host.id()), instance.indexOf(((At<?>) second).id()));
        }
        var order =
                instance.setup().network().ordered()
                        ? PacketGroup.BY_CHANNEL
                        : PacketGroup.SEARCH_ORDER;
        return order.compare((Packet<?>) first, (Packet<?>) second);
    }

    @SuppressWarnings("unchecked")
    private Witnessed<Object> witnessedClaim(Object[] variableValues) {
        return (Witnessed<Object>) claimVariables.instantiateClaim(variableValues);
    }

    private Optional<Object> chooseWitness(Object[] variableValues, List<Object> candidates) {
        return witnessedClaim(variableValues).witness(candidates);
    }

    private boolean acceptsWitness(Object[] variableValues, Object candidateWitness) {
        return claimVariables.evaluateOrElse(
                () -> witnessedClaim(variableValues).accepts(candidateWitness), false);
    }

    /// The orders in which an ordered network may hold the packets of each channel.
    private static final class ChannelOrders {
        /// Larger sets are only reversed, because they have too many orders.
        private static final int MAX_PERMUTED_PACKETS = 4;

        private ChannelOrders() {}

        /// Returns the orders to try for the facts of some packets.
        static List<List<Integer>> of(StateSpace space, List<Integer> factIds) {
            var channels = new LinkedHashMap<List<HostId>, List<Integer>>();
            for (int factId : factIds) {
                var packet = space.packetOfFact(factId);
                channels.computeIfAbsent(
                                List.of(packet.source(), packet.destination()),
                                _ -> new ArrayList<>())
                        .add(factId);
            }
            if (channels.size() < factIds.size() && factIds.size() > MAX_PERMUTED_PACKETS) {
                return List.of(factIds, factIds.reversed());
            }
            var permutations =
                    channels.values().stream()
                            .map(it -> List.copyOf(Collections2.permutations(it)))
                            .toList();
            return Lists.transform(Lists.cartesianProduct(permutations), ChannelOrders::concat);
        }

        private static List<Integer> concat(Collection<List<Integer>> channels) {
            return channels.stream().flatMap(List::stream).toList();
        }
    }
}
