package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.List;

/// Invariants stating that replicas decide, execute and transfer only chosen batches. They are
/// named after IronFleet's lemmas.
public interface ExecutionInvariants {

    /// A learner counts votes only from replicas.
    record Received2bMessageSendersAlwaysValidReplicas(At<Replica> learner, Hosts<Replica> replicas)
            implements Invariant {
        @Override
        public boolean holds() {
            var ids = replicas.stream().map(At::id).toList();
            return learner.state().learner().unexecutedLearnerState().values().stream()
                    .allMatch(tuple -> ids.containsAll(tuple.received2bMessageSenders()));
        }
    }

    /// Every batch that a learner tracks has at least one vote.
    record Received2bMessageSendersAlwaysNonempty(At<Replica> learner) implements Invariant {
        @Override
        public boolean holds() {
            return learner.state().learner().unexecutedLearnerState().values().stream()
                    .noneMatch(tuple -> tuple.received2bMessageSenders().isEmpty());
        }
    }

    /// Each vote that a learner counts was cast, in the ballot whose votes it counts.
    record GetSent2bMessageFromLearnerState(At<Replica> replica, long opn, Packets<Message2b> votes)
            implements Invariant {
        @Override
        public boolean holds() {
            var learner = replica.state().learner();
            return learner.learnerTupleAt(opn).stream()
                    .allMatch(tuple -> {
                        var value = tuple.candidateLearnedValue();
                        var vote = new Message2b(learner.maxBallotSeen(), opn, value);
                        return votes.sources(vote::equals)
                                .containsAll(tuple.received2bMessageSenders());
                    });
        }
    }

    /// A batch that a replica considers decided has a quorum of votes in the recorded ballot.
    record DecidedOperationWasChosen(At<Replica> replica, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var executor = replica.state().executor();
            return executor.nextOpToExecute().stream()
                    .map(next -> new Message2b(next.bal(), executor.opsComplete(), next.v()))
                    .allMatch(vote -> votes.sources(vote::equals).size() >= bounds.quorum());
        }
    }

    /// Every slot that a replica has executed was chosen, in a ballot no higher than it has
    /// recorded.
    record ExecutedOperationAndAllBeforeItWereChosen(
            At<Replica> replica, Packets<Message2b> votes, long opn, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var executor = replica.state().executor();
            return opn >= executor.opsComplete()
                    || wasChosen(votes, opn, executor.maxBalReflected(), bounds);
        }
    }

    /// Every slot covered by a state transfer was chosen, in a ballot no higher than the
    /// transfer's.
    record TransferredStateBasedOnChosenOperations(
            Packet<AppStateSupply> supply, Packets<Message2b> votes, long opn, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return opn >= supply.message().opn()
                    || wasChosen(votes, opn, supply.message().bal(), bounds);
        }
    }

    /// The executed slots are a prefix of the consecutively chosen slots.
    record RegularQuorumOf2bSequenceIsPrefixOfMaximalQuorumOf2bSequence(
            At<Replica> replica, Packets<Message2b> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var chosenBatches = QuorumOf2bs.chosenBatchPrefix(votes, bounds.quorum());
            return replica.state().executor().opsComplete() <= chosenBatches.size();
        }
    }

    /// A replica's application state equals the result of executing the chosen batches in
    /// order.
    record AppStateAlwaysValid(At<Replica> replica, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var executor = replica.state().executor();
            return matchesChosenBatches(executor.app(), executor.opsComplete(), votes, bounds);
        }
    }

    /// A transferred application state equals the result of executing the chosen batches in
    /// order.
    record TransferredStateAlwaysValid(
            Packet<AppStateSupply> supply, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return matchesChosenBatches(
                    supply.message().app(), supply.message().opn(), votes, bounds);
        }
    }

    /// Every cached reply is stored under its own client and has been sent.
    record ReplyCacheStateInv(At<Replica> replica, Packets<MessageReply> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().executor().replyCache().replies().entrySet().stream()
                    .allMatch(it ->
                            it.getKey().equals(it.getValue().client())
                                    && wasSent(it.getValue(), sent));
        }

        private static boolean wasSent(Reply reply, Packets<MessageReply> sent) {
            var message = new MessageReply(reply.seqno(), reply.reply());
            return sent.stream()
                    .anyMatch(packet ->
                            packet.destination().equals(reply.client())
                                    && packet.message().equals(message));
        }
    }

    private static boolean wasChosen(
            Packets<Message2b> votes, long opn, Ballot maxBallot, Bounds bounds) {
        return QuorumOf2bs.earliestQuorum(votes, bounds.quorum(), opn)
                .filter(quorum -> quorum.vote().bal().isAtMost(maxBallot))
                .isPresent();
    }

    private static boolean matchesChosenBatches(
            Application.State app, long opsComplete, Packets<Message2b> votes, Bounds bounds) {
        var chosenBatches = QuorumOf2bs.chosenBatchPrefix(votes, bounds.quorum());
        return opsComplete <= chosenBatches.size()
                && app.equals(
                        stateAfterBatches(
                                chosenBatches.subList(0, Math.toIntExact(opsComplete)), bounds));
    }

    private static Application.State stateAfterBatches(List<RequestBatch> batches, Bounds bounds) {
        var app = bounds.parameters().initialState();
        for (var batch : batches) {
            for (var request : batch.requests()) {
                app = app.answer(request).state();
            }
        }
        return app;
    }
}
