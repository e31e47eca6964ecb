package dev.ironwright.samples.ironrsl;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The Paxos learner of a replica, which counts the votes of the highest ballot it has seen.
///
/// @param unexecutedLearnerState the votes received for each unexecuted slot
public record Learner(Ballot maxBallotSeen, Map<Long, LearnerTuple> unexecutedLearnerState) {

    /// A proposed batch and the acceptors known to have voted for it.
    public record LearnerTuple(
            Set<HostId> received2bMessageSenders, RequestBatch candidateLearnedValue) {

        public LearnerTuple {
            // Stored states list the senders in order of arrival.
            received2bMessageSenders = ImmutableSet.copyOf(received2bMessageSenders);
        }

        LearnerTuple addSender(HostId sender) {
            var senders = new LinkedHashSet<>(received2bMessageSenders);
            senders.add(sender);
            return new LearnerTuple(senders, candidateLearnedValue);
        }
    }

    public Learner {
        unexecutedLearnerState = Persistent.copyOf(unexecutedLearnerState);
    }

    static Learner initial() {
        return new Learner(new Ballot(0, 0), Map.of());
    }

    public Optional<LearnerTuple> learnerTupleAt(long opn) {
        return Optional.ofNullable(unexecutedLearnerState.get(opn));
    }

    boolean hasVote(HostId sender, Message2b vote) {
        return vote.bal().equals(maxBallotSeen)
                && learnerTupleAt(vote.opn())
                        .filter(it -> it.received2bMessageSenders().contains(sender))
                        .isPresent();
    }

    /// Records a vote. A higher ballot discards all earlier votes.
    Learner process2b(HostId sender, Message2b vote) {
        var tuples = Persistent.copyOf(unexecutedLearnerState);
        if (maxBallotSeen.isBefore(vote.bal())) tuples = tuples.minusAll(tuples.keySet());
        var before =
                Optional.ofNullable(tuples.get(vote.opn()))
                        .orElseGet(() -> new LearnerTuple(Set.of(), vote.val()));
        return new Learner(vote.bal(), tuples.plus(vote.opn(), before.addSender(sender)));
    }

    Learner forgetDecision(long opn) {
        return new Learner(maxBallotSeen, Persistent.copyOf(unexecutedLearnerState).minus(opn));
    }

    Learner forgetOperationsBefore(long opn) {
        return new Learner(maxBallotSeen, Persistent.entriesFrom(opn, unexecutedLearnerState));
    }

    /// Limits the size of the batches before `opn` by dropping the oldest, which a state transfer
    /// then replaces. 0 means no limit.
    Learner evictSlotsOverByteLimit(long opn, long maxBytes) {
        if (maxBytes == 0) return this;
        return oldestSlotToKeep(opn, maxBytes).map(this::forgetOperationsBefore).orElse(this);
    }

    /// Returns the newest slot at which the batches before `opn` exceed the limit.
    @Opaque
    private Optional<Long> oldestSlotToKeep(long opn, long maxBytes) {
        long total = 0;
        for (var slot : Persistent.copyOf(unexecutedLearnerState).descendingMap().entrySet()) {
            if (slot.getKey() < opn) total += slot.getValue().candidateLearnedValue().bytes();
            if (total > maxBytes) return Optional.of(slot.getKey());
        }
        return Optional.empty();
    }
}
