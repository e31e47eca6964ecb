package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasNewBatchBefore;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasPendingRequest;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasStarted;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasWanted;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isInPhase2;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isProposed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isReplied;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isReported;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.nextSlot;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.quorumIsLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.seqno;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.someHasLeft;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.theClient;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.ExecutionInvariants.DecidedOperationWasChosen;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.LogInvariants.HeartbeatMessagesReflectOpsComplete;
import dev.ironwright.samples.ironrsl.LogInvariants.LastCheckpointedOperationReflectsOpsComplete;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.SendingInvariants.ReplicaConstantsAllConsistent;
import dev.ironwright.samples.ironrsl.VoteInvariants.Message2bHasCorresponding2aMessage;
import dev.ironwright.samples.ironrsl.VoteInvariants.Messages2aFromSameBallotAndOperationMatch;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.LaterProposalsMatchChosen;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.NothingChosenIfNo1bVote;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposerOwnsItsBallot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.BatchIsAnswered;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.BatchKeepsTableValid;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.BoundKeepsARequest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.ByteLimitKeepsAPrefix;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.CheckpointIsNthHighest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyListStaysEmpty;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.PruningAddsNoSeqno;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.TableStartsValid;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.BallotsAreWithinView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.Phase2HasQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.PromisesAreUsable;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.BatchKeepsItsRequests;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CacheGainsOnlyNewReplies;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CacheStartsEmpty;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.RequestKeepsItsParts;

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

    /// An active leader with a pending request has a queue, until it proposes a batch of its own.
    @Proof(
            contracts = {
                PruningAddsNoSeqno.class,
                BoundKeepsARequest.class,
                EmptyListStaysEmpty.class
            })
    record PendingRequestIsKept(At<Replica> leader, Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = proposer(leader);
            boolean hasNoted =
                    self.highestSeqnoRequestedByClientThisView().keySet().stream()
                            .anyMatch(_ -> true);
            return !(hasPendingRequest(leader) || hasNoted)
                    || !hasStarted(leader)
                    || self.currentState() == Phase.NOT_LEADER
                    || !self.requestQueue().isEmpty()
                    || isInPhase2(leader) && hasNewBatchBefore(leader, nextSlot(leader), proposals);
        }
    }

    /// A quorum has voted for each slot that has been executed.
    @Proof(uses = DecidedOperationWasChosen.class)
    record ExecutedSlotHasQuorum(
            @In("positions") long opn,
            Hosts<Replica> replicas,
            Packets<AppStateSupply> supplies,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return replicas.stream().allMatch(it -> executed(it) <= opn)
                            && supplies.messages().allMatch(it -> it.opn() <= opn)
                    || votes.messages()
                            .anyMatch(it ->
                                    it.opn() == opn && IronRslLemmas.isChosen(it, votes, bounds));
        }
    }

    /// A leader learns from its promises whether an earlier ballot has chosen its next slot.
    @Proof(
            followsFrom = {
                NothingChosenIfNo1bVote.class,
                PromisesAreUsable.class,
                Phase2HasQuorum.class,
                ProposedSlotPrecedesNextSlot.class,
                Message2bHasCorresponding2aMessage.class
            })
    record ChosenSlotIsReported(
            At<Replica> leader, Packet<Message2b> vote, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var it = vote.message();
            return !isInPhase2(leader)
                    || !it.bal().isBefore(view())
                    || it.opn() != nextSlot(leader)
                    || isReported(leader, nextSlot(leader))
                    || !IronRslLemmas.isChosen(it, votes, bounds);
        }
    }

    /// So the leader of the latest view proposes its own batch only for a slot that it has yet to
    /// execute.
    @Proof(
            followsFrom = {
                ExecutedSlotHasQuorum.class,
                ChosenSlotIsReported.class,
                LogsAreBounded.class,
                BallotsAreWithinView.class,
                ProposerOwnsItsBallot.class,
                ProposedSlotPrecedesNextSlot.class,
                Message2bHasCorresponding2aMessage.class
            })
    record NewBatchIsNotExecuted(At<Replica> leader, Hosts<Replica> replicas) implements Invariant {
        @Override
        public boolean holds() {
            return someHasLeft(replicas)
                    || !isInPhase2(leader)
                    || isReported(leader, nextSlot(leader))
                    || executed(leader) <= nextSlot(leader);
        }
    }
}
