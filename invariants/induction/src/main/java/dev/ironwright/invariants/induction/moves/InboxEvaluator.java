package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Determines how the result of an action depends on the packets in its host's inbox.
final class InboxEvaluator {
    private final PacketGroup packets;

    private InboxEvaluator(PacketGroup packets) {
        this.packets = packets;
    }

    /// Returns an evaluator if the action reads an inbox.
    @SuppressWarnings({"unchecked", "rawtypes"})
    static Optional<InboxEvaluator> of(
            StateSpace space, Instance.BoundAction action, int hostIndex) {
        if (!(action.action() instanceof ReadInbox inboxReader)) {
            return Optional.empty();
        }
        var messageType = action.type().message().orElseThrow();
        var hostId = space.instance().hosts().get(hostIndex);
        var packetGroup =
                PacketGroup.addressedTo(
                        space,
                        hostId,
                        it ->
                                messageType.isInstance(it)
                                        && (action.type().hasSharedComponent()
                                                || inboxReader.reads(it)));
        if (packetGroup.packetFactIds().length() > PacketGroup.MAX_ENUMERATED_PACKETS) {
            throw new InductionException(
                    ("action %s reads the inbox of %s, which has %d possible packets, but"
                                    + " induction can enumerate the subsets of at most %d. Choose"
                                    + " smaller bounds, reject impossible messages in their"
                                    + " constructors, or receive packets one at a time.")
                            .formatted(
                                    action.type().name(),
                                    hostId,
                                    packetGroup.packetFactIds().length(),
                                    PacketGroup.MAX_ENUMERATED_PACKETS));
        }
        return Optional.of(new InboxEvaluator(packetGroup));
    }

    /// Returns the number of evaluations that one call of [#guardsByResult] needs.
    double evaluationCount() {
        return Math.scalb(1.0, packets.packetFactIds().length());
    }

    /// Returns each result other than a skip, with the condition on the inbox that leads to it.
    Map<StepEvaluation, Formula> guardsByResult(Function<Object, StepEvaluation> step) {
        var packetIds = packets.packetFactIds();
        var subsetsByResult = new LinkedHashMap<StepEvaluation, BitSet>();
        for (int mask = 0; mask < 1 << packetIds.length(); mask++) {
            var result =
                    step.apply(
                            packets.toModelCollection(
                                    PacketGroup.subsetPredicate(packetIds, mask), false));
            if (!result.isSkip()) {
                subsetsByResult.computeIfAbsent(result, _ -> new BitSet()).set(mask);
            }
        }
        var guards = new LinkedHashMap<StepEvaluation, Formula>();
        subsetsByResult.forEach(
                (result, masks) -> guards.put(result, Formula.fromTruthTable(packetIds, masks)));
        return guards;
    }
}
