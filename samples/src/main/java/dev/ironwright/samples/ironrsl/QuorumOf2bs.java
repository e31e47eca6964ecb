package dev.ironwright.samples.ironrsl;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;

import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// A quorum of identical votes (2b messages), which means that their batch is chosen.
public record QuorumOf2bs(Message2b vote, Set<HostId> voters) {

    private static final Comparator<QuorumOf2bs> BY_BALLOT =
            Comparator.comparing(quorum -> quorum.vote().bal());

    public QuorumOf2bs {
        voters = ImmutableSortedSet.copyOf(voters);
    }

    /// All quorums among these votes.
    static Stream<QuorumOf2bs> findQuorums(Packets<Message2b> sent, int quorumSize) {
        var toVoterSet = mapping(Packet<Message2b>::source, toCollection(TreeSet::new));
        return sent.stream().collect(groupingBy(Packet::message, toVoterSet)).entrySet().stream()
                .filter(entry -> entry.getValue().size() >= quorumSize)
                .map(entry -> new QuorumOf2bs(entry.getKey(), entry.getValue()));
    }

    /// The oldest quorum for a slot.
    public static Optional<QuorumOf2bs> earliestQuorum(
            Packets<Message2b> sent, int quorumSize, long opn) {
        return findQuorums(sent, quorumSize)
                .filter(quorum -> quorum.vote().opn() == opn)
                .min(BY_BALLOT);
    }

    /// The batches that are chosen for the slots from 0 on, as far as there is no gap.
    static List<RequestBatch> chosenBatchPrefix(Packets<Message2b> sent, int quorumSize) {
        var earliestQuorumBySlot = new HashMap<Long, QuorumOf2bs>();
        findQuorums(sent, quorumSize)
                .forEach(each ->
                        earliestQuorumBySlot.merge(
                                each.vote().opn(), each, BinaryOperator.minBy(BY_BALLOT)));
        var batches = new ArrayList<RequestBatch>();
        for (var next = earliestQuorumBySlot.get(0L);
                next != null;
                next = earliestQuorumBySlot.get((long) batches.size())) {
            batches.add(next.vote().val());
        }
        return batches;
    }
}
