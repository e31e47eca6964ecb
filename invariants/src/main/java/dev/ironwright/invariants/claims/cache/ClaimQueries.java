package dev.ironwright.invariants.claims.cache;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.Abstraction;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.invariants.claims.refinement.RefinementTable;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Creates the queries with which symbolic search evaluates one claim: one for each
/// assignment of hosts to its components. A packet component is assigned the host that sent
/// the packet.
public final class ClaimQueries {
    private final Tables tables;
    private final ClaimEvaluator evaluator;
    private final @Nullable RefinementTable refinement;
    private final @Nullable ObservedPart candidates;
    private final List<List<Choice>> choices = new ArrayList<>();

    /// The reads of the claim itself, and of each abstraction function that it uses.
    private final ClaimInputs claimInputs;

    private final Map<Abstraction, ClaimInputs> abstractions = new LinkedHashMap<>();

    /// The index of each component's part in the shape of [#claimInputs].
    private final ImmutableIntArray templateIndices;

    /// What a state-dependent component is assigned to.
    private sealed interface Choice {
        record Part(ObservedPart part) implements Choice {}

        record Sender(Class<?> message, int host) implements Choice {}
    }

    /// @param refinement the table of the claim, if it is a refinement
    public ClaimQueries(
            Tables tables,
            CacheContext context,
            PreparedClaim claim,
            @Nullable RefinementTable refinement) {
        assert Thread.holdsLock(tables);
        this.tables = tables;
        this.refinement = refinement;
        evaluator = claim.evaluator();
        candidates = claim.candidates().orElse(null);
        if (refinement == null) {
            for (int component : evaluator.stateComponents()) {
                choices.add(choicesOf(context, claim.type().components().get(component)));
            }
        } else {
            registerAbstraction(context, context.parts().abstraction(claim.type()));
        }
        var templateParts = new ArrayList<ObservedPart>();
        for (var each : choices) {
            // Reads of a packet are not tracked, like those of a constant environment.
            var part =
                    !each.isEmpty() && each.getFirst() instanceof Choice.Part(var first)
                            ? first
                            : new ObservedPart.Variables(tables, -1);
            templateParts.add(part);
            if (part instanceof ObservedPart.Abstract(var abstraction)) {
                registerAbstraction(context, abstraction);
            }
        }
        templateIndices = ImmutableIntArray.copyOf(IntStream.range(0, templateParts.size()));
        claim.candidates().ifPresent(templateParts::add);
        claimInputs = new ClaimInputs(tables, context, templateParts);
    }

    private void registerAbstraction(CacheContext context, Abstraction abstraction) {
        abstractions.put(abstraction, new ClaimInputs(tables, context, abstraction.parts()));
    }

    private List<Choice> choicesOf(CacheContext context, Component component) {
        return component instanceof Component.Packets(var message)
                ? IntStream.range(0, tables.hosts())
                        .<Choice>mapToObj(host -> new Choice.Sender(message, host))
                        .toList()
                : context.parts().of(component).stream().<Choice>map(Choice.Part::new).toList();
    }

    public List<ClaimQuery> all() {
        return Lists.cartesianProduct(choices).stream()
                .<ClaimQuery>map(it -> new Query(List.copyOf(it)))
                .toList();
    }

    private int currentVersion() {
        int sum = claimInputs.version();
        for (var each : abstractions.values()) {
            sum += each.version();
        }
        return sum;
    }

    private final class Query implements ClaimQuery {
        private final List<Choice> assignment;

        /// The version of the inputs that the search knows.
        private int reportedVersion;

        Query(List<Choice> assignment) {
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
            int packets = 0;
            for (int i = 0; i < assignment.size(); i++) {
                switch (assignment.get(i)) {
                    case Choice.Part(var part) ->
                            claimInputs.addInputs(i, part, false, onlyFieldsRead, inputs);
                    case Choice.Sender(var message, int host) ->
                            inputs.add(new Input.EachPacket(message, host, packets++));
                }
            }
            if (candidates != null) {
                claimInputs.addInputs(assignment.size(), candidates, false, onlyFieldsRead, inputs);
            }
            abstractions.forEach((abstraction, abstractionInputs) -> {
                var parts = abstraction.parts();
                for (int i = 0; i < parts.size(); i++) {
                    abstractionInputs.addInputs(i, parts.get(i), false, onlyFieldsRead, inputs);
                    if (refinement != null) {
                        abstractionInputs.addInputs(i, parts.get(i), true, onlyFieldsRead, inputs);
                    }
                }
            });
            return inputs;
        }

        @Override
        public boolean fails(int[] before, int[] state, List<Packet<?>> packets) {
            if (isNarrowed() && !trackReads(before, state, packets, false)) {
                return false;
            }
            if (refinement != null) {
                return !refinement.allows(before, state);
            }
            return evaluator
                    .firstFailure(values(before, state, packets), witnesses(before, state))
                    .isPresent();
        }

        @Override
        public void extendInputs(int[] before, int[] state, List<Packet<?>> packets) {
            var _ = trackReads(before, state, packets, true);
        }

        /// Records the reads of an evaluation. Returns false if the inputs are outdated, so that
        /// the arguments may combine values that never occur together.
        private boolean trackReads(
                int[] before, int[] state, List<Packet<?>> packets, boolean isReachable) {
            for (var each : abstractions.entrySet()) {
                for (var vector : refinement == null ? List.of(state) : List.of(state, before)) {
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
            if (refinement == null) {
                claimInputs.track(
                        isReachable,
                        tracker ->
                                tracker.fails(
                                        evaluator,
                                        templateIndices,
                                        values(before, state, packets),
                                        witnesses(before, state)));
            }
            return version() == reportedVersion;
        }

        private List<?> witnesses(int[] before, int[] state) {
            return candidates == null
                    ? List.of()
                    : (List<?>) candidates.valueIn(before, state, tables);
        }

        private List<List<?>> values(int[] before, int[] state, List<Packet<?>> packets) {
            var values = new ArrayList<List<?>>(assignment.size());
            int packet = 0;
            for (var choice : assignment) {
                values.add(
                        List.of(
                                choice instanceof Choice.Part(var part)
                                        ? part.valueIn(before, state, tables)
                                        : packets.get(packet++)));
            }
            return values;
        }

        @Override
        public boolean narrow() {
            boolean anyInputsNarrowed = claimInputs.narrow();
            for (var each : abstractions.values()) {
                anyInputsNarrowed |= each.narrow();
            }
            return anyInputsNarrowed;
        }

        @Override
        public boolean isNarrowed() {
            return claimInputs.isNarrowed()
                    || !abstractions.isEmpty()
                            && abstractions.values().stream().anyMatch(ClaimInputs::isNarrowed);
        }

        @Override
        public void widen() {
            claimInputs.widen();
            abstractions.values().forEach(ClaimInputs::widen);
        }
    }
}
