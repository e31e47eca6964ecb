package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasDecided;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasStarted;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasWanted;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isInPhase2;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isProposed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isVote;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.nextSlot;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.phase1End;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.Acceptor;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeNominateValueAndSend2a;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.ByteLimitKeepsAPrefix;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.BallotsAreWithinView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.Phase2HasQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.PromisesAreUsable;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposalsLeaveNoGap;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.StartEndsPhase1;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.NotedRequestIsKept;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.BatchKeepsItsRequests;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.BoundAddsNoRequest;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.ExecutionAddsNoRequest;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.RequestKeepsItsParts;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.InView;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.LeaderDeadline;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound for the slots of a view that fit into the log without truncation.
@ProofOnly
interface Phase2Deadlines {

    @Assumed("maxBatchDelay and maxLogBytes are 0.")
    record PromptProposals(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return bounds.parameters().maxBatchDelay() == 0
                    && bounds.parameters().maxLogBytes() == 0;
        }
    }

    /// A log without a byte limit has room.
    @Proof
    record UnlimitedLogHasRoom(
            Acceptor acceptor, RequestBatch batch, long opn, Parameters parameters)
            implements Contract {
        @Override
        public boolean requires() {
            return parameters.maxLogBytes() == 0;
        }

        @Override
        public boolean holds() {
            return acceptor.hasRoomFor(batch, opn, parameters);
        }
    }

    static boolean hasCounted(At<Replica> leader, At<Replica> voter, long opn) {
        var learner = leader.state().learner();
        return hasDecided(leader, opn)
                || learner.maxBallotSeen().equals(view())
                        && learner.learnerTupleAt(opn).stream()
                                .anyMatch(it -> it.received2bMessageSenders().contains(voter.id()));
    }

    /// A deadline for a slot that needs no truncation.
    interface SlotDeadline extends InView, LeaderDeadline {
        @Override
        At<Replica> leader();

        default boolean needsWithinLog(long opn) {
            return needs(opn) && opn < first() + bounds().parameters().maxLogLength();
        }

        /// Each slot may need one step to start the batch timer, and one to propose.
        default long proposalTime(long opn) {
            return phase1End(leader()) + 2 * (opn - first() + 1) * maxPeriod();
        }
    }

    /// Neither the log nor the next slot falls behind the first slot.
    @Proof(uses = StartEndsPhase1.class)
    record FirstSlotIsLeast(At<Replica> leader, Packet<StartingPhase2> start) implements Invariant {
        @Override
        public boolean holds() {
            long first = start.message().logTruncationPoint();
            return !start.source().equals(leader.id())
                    || !start.message().bal().equals(view())
                    || !isInPhase2(leader)
                    || first <= logStart(leader) && first <= nextSlot(leader);
        }
    }

    /// A request that is pending at an active leader is queued or proposed.
    @Proof(
            uses = NotedRequestIsKept.class,
            contracts = {
                RequestKeepsItsParts.class,
                BatchKeepsItsRequests.class,
                ByteLimitKeepsAPrefix.class,
                BoundAddsNoRequest.class,
                ExecutionAddsNoRequest.class
            })
    record PendingRequestIsKept(At<Replica> leader, Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            var election = leader.state().election();
            boolean isPending =
                    hasWanted(election.requestsReceivedPrevEpochs())
                            || hasWanted(election.requestsReceivedThisEpoch());
            return !isPending
                    || !hasStarted(leader)
                    || proposer(leader).currentState() == Phase.NOT_LEADER
                    || hasWanted(proposer(leader).requestQueue())
                    || isProposed(proposals);
        }
    }

    /// A batch timer expires at once.
    @Proof(uses = {Synchrony.class, PromptProposals.class})
    record BatchTimerHasExpired(At<Replica> leader, Environment time) implements Timed {
        @Override
        public boolean holds() {
            return proposer(leader).incompleteBatchTimer().stream()
                    .allMatch(it -> it <= time.clock(leader.id()).tick());
        }
    }

    /// The leader proposes for one slot after another.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                PromptProposals.class,
                PromisesAreUsable.class,
                Phase2HasQuorum.class,
                FirstSlotIsLeast.class,
                ProposedSlotPrecedesNextSlot.class,
                PendingRequestIsKept.class,
                BatchTimerHasExpired.class
            },
            contracts = {ExecutionAddsNoRequest.class, UnlimitedLogHasRoom.class})
    @Helpful(MaybeNominateValueAndSend2a.class)
    record ProposesInTime(
            At<Replica> leader,
            @In("positions") long first,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotDeadline {
        @Override
        public boolean pending() {
            return needsWithinLog(nextSlot(leader));
        }

        @Override
        public long due() {
            boolean hasTimer = proposer(leader).incompleteBatchTimer().isPresent();
            return proposalTime(nextSlot(leader)) - (hasTimer ? 0 : maxPeriod());
        }
    }

    /// A live acceptor votes.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                BallotsAreWithinView.class,
                ProposesInTime.class
            },
            contracts = ExecutionAddsNoRequest.class)
    record VotesInTime(
            At<Replica> leader,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<Message2b> votes,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotDeadline {
        @Override
        public boolean pending() {
            return needsWithinLog(opn)
                    && isLive(other)
                    && proposals.stream().anyMatch(this::helps)
                    && votes.stream().noneMatch(it -> isVote(it, other, leader, opn));
        }

        @Override
        public long due() {
            return proposalTime(opn) + maxDelay();
        }

        @Helpful
        boolean helps(Packet<Message2a> it) {
            return goes(it, leader, other)
                    && it.message().bal().equals(view())
                    && it.message().opn() == opn;
        }
    }

    /// The leader counts the vote.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                PromptProposals.class,
                BallotsAreWithinView.class,
                ProposedSlotPrecedesNextSlot.class,
                VotesInTime.class
            },
            contracts = ExecutionAddsNoRequest.class)
    record CountsInTime(
            At<Replica> leader,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<Message2b> votes,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotDeadline {
        @Override
        public boolean pending() {
            return needsWithinLog(opn)
                    && isLive(other)
                    && votes.stream().anyMatch(this::helps)
                    && !hasCounted(leader, other, opn);
        }

        @Override
        public long due() {
            return proposalTime(opn) + 2L * maxDelay();
        }

        @Helpful
        boolean helps(Packet<Message2b> it) {
            return isVote(it, other, leader, opn);
        }
    }

    /// While a request is overdue, the leader has every live vote for the nth slot of its view,
    /// or a decision, within 2n + 2 periods and four delays of the start of its view timer. That
    /// holds up to the request's slot, for n up to `maxLogLength`, unless a replica leaves the view.
    @Proof(
            uses = {
                Synchrony.class,
                FirstSlotIsLeast.class,
                ProposalsLeaveNoGap.class,
                ProposesInTime.class,
                VotesInTime.class,
                CountsInTime.class
            },
            witness = LivenessTerms.TIMELY_VIEW)
    record SlotIsLearnedInTime(
            At<Replica> leader,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotDeadline {
        @Override
        public boolean pending() {
            return needsWithinLog(opn) && isLive(other) && !hasCounted(leader, other, opn);
        }

        @Override
        public long due() {
            return 2L * maxDelay() + proposalTime(opn);
        }
    }
}
