package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.ExecutionInvariants.DecidedOperationWasChosen;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.LogInvariants.*;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.SendingInvariants.ReplicaConstantsAllConsistent;
import dev.ironwright.samples.ironrsl.VoteInvariants.*;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.LaterProposalsMatchChosen;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.BallotsAreWithinView;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.*;

/// The invariants of the liveness proof about logs and requests. They need no assumption.
@ProofOnly
@Proof(of = HeartbeatMessagesReflectOpsComplete.class)
@Proof(
        of = LastCheckpointedOperationReflectsOpsComplete.class,
        uses = {HeartbeatMessagesReflectOpsComplete.class, ReplicaConstantsAllConsistent.class})
interface ProgressInvariants {

    /// No count of executed slots exceeds the largest number.
    @Proof
    record ExecutionIsBounded(
            Hosts<Replica> replicas,
            Packets<AppStateSupply> supplies,
            Packets<Heartbeat> heartbeats,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return supplies.messages().allMatch(it -> it.opn() <= max(bounds))
                    && heartbeats.messages().allMatch(it -> it.opnCkpt() <= max(bounds))
                    && replicas.stream()
                            .allMatch(it ->
                                    0 <= executed(it)
                                            && executed(it) <= max(bounds)
                                            && it
                                                    .state()
                                                    .acceptor()
                                                    .lastCheckpointedOperation()
                                                    .stream()
                                                    .allMatch(opn -> opn <= max(bounds)));
        }
    }

    /// Neither does a position in a log.
    @Proof(
            uses = {ExecutionIsBounded.class, ReplicaConstantsAllConsistent.class},
            contracts = CheckpointIsNthHighest.class)
    record LogsAreBounded(
            Hosts<Replica> replicas,
            Packets<Message1b> promises,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return promises.messages().allMatch(it -> it.logTruncationPoint() <= max(bounds))
                    && starts.messages()
                            .allMatch(it ->
                                    0 <= it.logTruncationPoint()
                                            && it.logTruncationPoint() <= max(bounds))
                    && proposals.messages().allMatch(it -> 0 <= it.opn() && it.opn() < max(bounds))
                    && replicas.stream()
                            .allMatch(it ->
                                    0 <= logStart(it)
                                            && logStart(it) <= max(bounds)
                                            && 0 <= nextSlot(it)
                                            && nextSlot(it) <= max(bounds));
        }
    }

    /// Neither does a deadline.
    @Proof
    record DeadlinesAreBounded(At<Replica> replica, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().nextHeartbeatTime() <= max(bounds)
                    && replica.state().election().epochEndTime() <= max(bounds)
                    && proposer(replica).incompleteBatchTimer().stream()
                            .allMatch(it -> it <= max(bounds));
        }
    }

    /// A log has no vote before its start.
    @Proof
    record TruncatedVotesAreGone(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().acceptor().votes().keySet().stream()
                    .allMatch(it -> it >= logStart(replica));
        }
    }

    /// Some live replica has executed all slots that any log has dropped.
    @Proof(
            uses = {
                LastCheckpointedOperationReflectsOpsComplete.class,
                ReplicaConstantsAllConsistent.class
            },
            contracts = CheckpointIsNthHighest.class)
    record LiveReplicaCoversTruncation(
            @In("positions") long point,
            Hosts<Replica> replicas,
            Packets<Message1b> promises,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return point == 0
                    || !quorumIsLive(bounds)
                    || replicas.stream().anyMatch(it -> isLive(it) && executed(it) >= point)
                    || replicas.stream().allMatch(it -> logStart(it) < point)
                            && promises.messages().allMatch(it -> it.logTruncationPoint() < point)
                            && starts.messages().allMatch(it -> it.logTruncationPoint() < point)
                            && proposals
                                    .messages()
                                    .allMatch(it ->
                                            it.opn() - bounds.parameters().maxLogLength() + 1
                                                    < point);
        }
    }

    /// The same for one log.
    @Proof(followsFrom = {LiveReplicaCoversTruncation.class, LogsAreBounded.class})
    record SomeLiveReplicaCoversLog(At<Replica> replica, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !quorumIsLive(bounds)
                    || replicas.stream()
                            .anyMatch(it -> isLive(it) && executed(it) >= logStart(replica));
        }
    }

    /// The live replica that has executed most is not behind its log.
    @Proof(followsFrom = SomeLiveReplicaCoversLog.class)
    record SomeLiveReplicaIsCurrent(Hosts<Replica> replicas, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            long most =
                    replicas.stream()
                            .filter(it -> isLive(it))
                            .mapToLong(it -> executed(it))
                            .max()
                            .orElse(0);
            return !quorumIsLive(bounds)
                    || replicas.stream()
                            .anyMatch(it ->
                                    isLive(it) && executed(it) == most && logStart(it) <= most);
        }
    }

    /// Each stored reply is under its own client, in every application state.
    @Proof(contracts = {TableStartsValid.class, BatchKeepsTableValid.class})
    record TablesAreValid(Hosts<Replica> replicas, Packets<AppStateSupply> supplies)
            implements Invariant {
        @Override
        public boolean holds() {
            return replicas.states().allMatch(it -> TableTerms.hasValidTable(it.executor().app()))
                    && supplies.messages().allMatch(it -> TableTerms.hasValidTable(it.app()));
        }
    }

    /// So is each cached reply.
    @Proof(contracts = {CacheStartsEmpty.class, CacheGainsOnlyNewReplies.class})
    record CacheIsValid(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var replies = replica.state().executor().replyCache().replies();
            return replies.entrySet().stream()
                    .allMatch(it -> it.getValue().client().equals(it.getKey()));
        }
    }

    /// A request that the leader treats as a duplicate is queued or proposed.
    @Proof(
            contracts = {
                RequestKeepsItsParts.class,
                PruningAddsNoSeqno.class,
                BatchKeepsItsRequests.class,
                ByteLimitKeepsAPrefix.class
            })
    record NotedRequestIsKept(At<Replica> leader, Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            var noted = proposer(leader).highestSeqnoRequestedByClientThisView();
            return !hasStarted(leader)
                    || proposer(leader).currentState() == Phase.NOT_LEADER
                    || !noted.containsKey(theClient())
                    || noted.get(theClient()) < seqno()
                    || hasWanted(proposer(leader).requestQueue())
                    || isProposed(proposals);
        }
    }

    /// Until there is a reply, no executed slot has the request.
    @Proof(
            uses = {DecidedOperationWasChosen.class, TablesAreValid.class},
            contracts = BatchIsAnswered.class)
    record ExecutionReplies(
            @In("positions") long opn,
            Hosts<Replica> replicas,
            Packets<AppStateSupply> supplies,
            Packets<Message2b> votes,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return isReplied(replies)
                    || replicas.stream().allMatch(it -> executed(it) <= opn)
                            && supplies.messages().allMatch(it -> it.opn() <= opn)
                    || votes.messages()
                            .anyMatch(it ->
                                    it.opn() == opn
                                            && !hasWanted(it.val().requests())
                                            && IronRslLemmas.isChosen(it, votes, bounds));
        }
    }

    /// By agreement, the batch that was executed is the one that the view proposes.
    @Proof(
            followsFrom = {
                ExecutionReplies.class,
                BallotsAreWithinView.class,
                LaterProposalsMatchChosen.class,
                Messages2aFromSameBallotAndOperationMatch.class,
                Message2bHasCorresponding2aMessage.class
            })
    record ExecutedProposalIsReplied(
            Packet<Message2a> proposal,
            @In("positions") long opn,
            At<Replica> replica,
            Hosts<Replica> replicas,
            Packets<MessageReply> replies)
            implements Invariant {
        @Override
        public boolean holds() {
            var it = proposal.message();
            return someHasLeft(replicas)
                    || !it.bal().equals(view())
                    || it.opn() != opn
                    || executed(replica) <= opn
                    || !hasWanted(it.val().requests())
                    || isReplied(replies);
        }
    }
}
