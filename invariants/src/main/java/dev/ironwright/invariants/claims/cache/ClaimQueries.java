package dev.ironwright.invariants.claims.cache;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.AbstractionFunction;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.invariants.claims.refinement.RefinementChecker;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/// Creates the queries with which a search over sets evaluates one claim: one for each
/// assignment of hosts to its components. A packet component is assigned the host that sent
/// the packet.
public final class ClaimQueries {
    private final Tables transitionTables;
    private final ClaimEvaluator evaluator;
    private final @Nullable RefinementChecker refinementTable;
    private final @Nullable ObservedPart witnessSource;
    private final List<List<ComponentChoice>> choicesByComponent = new ArrayList<>();

    /// The reads of the claim itself, and of each abstraction function that it uses.
    private final ClaimInputs claimInputs;

    private final Map<AbstractionFunction, ClaimInputs> inputsByAbstraction = new LinkedHashMap<>();

    /// The index of each component's part in the shape of [#claimInputs].
    private final ImmutableIntArray templateIndices;

    /// What a state-dependent component is assigned to.
    private sealed interface ComponentChoice {
        record StatePartChoice(ObservedPart observedPart) implements ComponentChoice {}

        record PacketSenderChoice(Class<?> messageType, int hostIndex) implements ComponentChoice {}
    }

    /// @param refinementTable the table of the claim, if it is a refinement
    public ClaimQueries(
            Tables transitionTables,
            CacheContext cacheContext,
            PreparedClaim claim,
            @Nullable RefinementChecker refinementTable) {
        assert Thread.holdsLock(transitionTables);
        this.transitionTables = transitionTables;
        this.refinementTable = refinementTable;
        evaluator = claim.evaluator();
        witnessSource = claim.witnessSource().orElse(null);
        if (refinementTable == null) {
            for (int componentIndex : evaluator.stateComponentIndices()) {
                choicesByComponent.add(
                        choicesOf(
                                cacheContext, claim.claimType().components().get(componentIndex)));
            }
        } else {
            registerAbstraction(
                    cacheContext, cacheContext.observedParts().abstractionOf(claim.claimType()));
        }
        var templateParts = new ArrayList<ObservedPart>();
        for (var componentChoices : choicesByComponent) {
            // Reads of a packet are not tracked, like those of a constant environment.
            var observedPart =
                    !componentChoices.isEmpty()
                                    && componentChoices.getFirst()
                                            instanceof
                                            ComponentChoice.StatePartChoice(var firstPart)
                            ? firstPart
                            : new ObservedPart.GlobalVariables(transitionTables, -1);
            templateParts.add(observedPart);
            if (observedPart instanceof ObservedPart.AbstractState(var abstraction)) {
                registerAbstraction(cacheContext, abstraction);
            }
        }
        templateIndices = ImmutableIntArray.copyOf(IntStream.range(0, templateParts.size()));
        claim.witnessSource().ifPresent(templateParts::add);
        claimInputs = new ClaimInputs(transitionTables, cacheContext, templateParts);
    }

    private void registerAbstraction(CacheContext cacheContext, AbstractionFunction abstraction) {
        inputsByAbstraction.put(
                abstraction,
                new ClaimInputs(transitionTables, cacheContext, abstraction.observedParts()));
    }

    private List<ComponentChoice> choicesOf(CacheContext cacheContext, Component component) {
        return component instanceof Component.Packets(var messageType)
                ? IntStream.range(0, transitionTables.hosts())
                        .<ComponentChoice>mapToObj(hostIndex ->
                                new ComponentChoice.PacketSenderChoice(messageType, hostIndex))
                        .toList()
                : cacheContext.observedParts().partsOf(component).stream()
                        .<ComponentChoice>map(ComponentChoice.StatePartChoice::new)
                        .toList();
    }

    public List<ClaimQuery> allQueries() {
        return Lists.cartesianProduct(choicesByComponent).stream()
                .<ClaimQuery>map(it -> new AssignmentQuery(List.copyOf(it)))
                .toList();
    }

    private int currentVersion() {
        int versionSum = claimInputs.inputsVersion();
        for (var abstractionInputs : inputsByAbstraction.values()) {
            versionSum += abstractionInputs.inputsVersion();
        }
        return versionSum;
    }

    private final class AssignmentQuery implements ClaimQuery {
        private final List<ComponentChoice> assignment;

        /// The version of the inputs that the search knows.
        private int reportedVersion;

        AssignmentQuery(List<ComponentChoice> assignment) {
            this.assignment = assignment;
        }

        @Override
        public int version() {
            return currentVersion();
        }

        @Override
        public List<Input> inputs() {
            reportedVersion = version();
            return inputs(true);
        }

        @Override
        public List<Input> completeInputs() {
            return inputs(false);
        }

        private List<Input> inputs(boolean onlyFieldsRead) {
            var inputs = new ArrayList<Input>();
            int packetCount = 0;
            for (int i = 0; i < assignment.size(); i++) {
                switch (assignment.get(i)) {
                    case ComponentChoice.StatePartChoice(var observedPart) ->
                            claimInputs.addInputs(i, observedPart, false, onlyFieldsRead, inputs);
                    case ComponentChoice.PacketSenderChoice(var messageType, int hostIndex) ->
                            inputs.add(new Input.EachPacket(messageType, hostIndex, packetCount++));
                }
            }
            if (witnessSource != null) {
                claimInputs.addInputs(
                        assignment.size(), witnessSource, false, onlyFieldsRead, inputs);
            }
            inputsByAbstraction.forEach((abstraction, abstractionInputs) -> {
                var abstractionParts = abstraction.observedParts();
                for (int i = 0; i < abstractionParts.size(); i++) {
                    abstractionInputs.addInputs(
                            i, abstractionParts.get(i), false, onlyFieldsRead, inputs);
                    if (refinementTable != null) {
                        abstractionInputs.addInputs(
                                i, abstractionParts.get(i), true, onlyFieldsRead, inputs);
                    }
                }
            });
            return inputs;
        }

        @Override
        public boolean fails(int[] stateBefore, int[] stateVector, List<Packet<?>> packets) {
            var copyFails = new AtomicBoolean();
            if (isNarrowed() && !trackReads(stateBefore, stateVector, packets, false, copyFails)) {
                return false;
            }
            if (refinementTable != null) {
                return !refinementTable.allowsStep(stateBefore, stateVector);
            }
            boolean fails =
                    evaluator
                            .firstFailure(
                                    componentValues(stateBefore, stateVector, packets),
                                    witnesses(stateBefore, stateVector))
                            .isPresent();
            if (fails != copyFails.get() && claimInputs.isNarrowed()) {
                claimInputs.track(true, tracker -> tracker.abandonTrackingUnless(false));
                return false; // The search starts over with entire values.
            }
            return fails;
        }

        @Override
        public void extendInputs(int[] before, int[] state, List<Packet<?>> packets) {
            var _ = trackReads(before, state, packets, true, new AtomicBoolean());
        }

        /// Evaluates an instrumented copy of the claim to record which fields it reads.
        /// Returns true if the caller already knows of all those fields. Otherwise, the caller
        /// may have filled in the other fields with values that never occur together, so it
        /// must not use the result.
        ///
        /// @param copyFails set to true if the instrumented claim fails
        private boolean trackReads(
                int[] before,
                int[] state,
                List<Packet<?>> packets,
                boolean isReachable,
                AtomicBoolean copyFails) {
            for (var each : inputsByAbstraction.entrySet()) {
                for (var vector :
                        refinementTable == null ? List.of(state) : List.of(state, before)) {
                    each.getValue()
                            .track(
                                    isReachable,
                                    tracker ->
                                            tracker.recordAbstractionReads(each.getKey(), vector));
                    if (!isReachable && version() != reportedVersion) {
                        return false;
                    }
                }
            }
            if (refinementTable == null) {
                claimInputs.track(
                        isReachable,
                        tracker ->
                                copyFails.set(
                                        tracker.instrumentedClaimFails(
                                                evaluator,
                                                templateIndices,
                                                componentValues(before, state, packets),
                                                witnesses(before, state))));
            }
            return version() == reportedVersion;
        }

        private List<?> witnesses(int[] before, int[] state) {
            return witnessSource == null
                    ? List.of()
                    : (List<?>) witnessSource.valueInState(before, state, transitionTables);
        }

        private List<List<?>> componentValues(
                int[] stateBefore, int[] stateVector, List<Packet<?>> packets) {
            var componentValues = new ArrayList<List<?>>(assignment.size());
            int packetIndex = 0;
            for (var choice : assignment) {
                componentValues.add(
                        List.of(
                                choice instanceof ComponentChoice.StatePartChoice(var observedPart)
                                        ? observedPart.valueInState(
                                                stateBefore, stateVector, transitionTables)
                                        : packets.get(packetIndex++)));
            }
            return componentValues;
        }

        @Override
        public boolean narrow() {
            boolean anyInputsNarrowed = claimInputs.narrowToFieldsRead();
            for (var abstractionInputs : inputsByAbstraction.values()) {
                anyInputsNarrowed |= abstractionInputs.narrowToFieldsRead();
            }
            return anyInputsNarrowed;
        }

        @Override
        public boolean isNarrowed() {
            return claimInputs.isNarrowed()
                    || !inputsByAbstraction.isEmpty()
                            && inputsByAbstraction.values().stream()
                                    .anyMatch(ClaimInputs::isNarrowed);
        }

        @Override
        public void widen() {
            claimInputs.stopTrackingReads();
            inputsByAbstraction.values().forEach(ClaimInputs::stopTrackingReads);
        }
    }
}
