package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.areAllowed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasAnswer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasExecutedNewBatch;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasLeft;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isAnswer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLiveIndex;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isOverdue;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentToAll;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isUsable;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.leads;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.theClient;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.isAnswered;
import static dev.ironwright.samples.ironrsl.lemmas.TimeoutProgress.stuckView;
import static dev.ironwright.samples.ironrsl.lemmas.TimerDeadlines.patience;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isLate;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.lastEarlySeqno;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.synchronyStart;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.timerStart;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Settles;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.RslRefinement.ReplySentIsAllowed;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposerOwnsItsBallot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.BoundKeepsARequest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.RequestBecomesOverdue;
import dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.RequestIsNoted;
import dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.SynchronyBegins;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutionIsBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.NewBatchIsNotExecuted;
import dev.ironwright.samples.ironrsl.lemmas.TimeoutProgress.ViewEnds;
import dev.ironwright.samples.ironrsl.lemmas.TimerDeadlines.DoubledTimerRuns;
import dev.ironwright.samples.ironrsl.lemmas.TimerDeadlines.ReplicaWaitsInTime;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

import java.util.stream.IntStream;

/// IronFleet's liveness theorem: doubling timeouts make some view stable, so a request is answered.
/// It needs the variant `unsaturated`, because every clock passes a finite `maxIntegerVal`.
@ProofOnly
interface LateViewProgress {

    /// It follows from [LiveQuorum], but the solver does not count the complement of a set.
    @Assumed("The replicas that are not live are a minority.")
    record FewAreDown(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return IntStream.range(0, bounds.replicas()).filter(it -> !isLiveIndex(it)).count()
                    < bounds.quorum();
        }
    }

    /// Returns a timeout that has doubled, and that suffices for a new batch.
    static long longTimer(Bounds bounds) {
        return Math.max(
                        patience(max(bounds) + 1, bounds),
                        bounds.parameters().baselineViewTimeoutPeriod())
                + 1;
    }

    static boolean areSlotsUsedUp(Hosts<Replica> replicas, Bounds bounds) {
        return replicas.stream().anyMatch(it -> !isUsable(executed(it), bounds));
    }

    /// The replica still needs a view change: to make a request overdue, to double its timer, or to
    /// pass the late view.
    static boolean isStuck(
            At<Replica> replica, Packets<MessageReply> replies, Bounds bounds, Environment time) {
        return isLive(replica)
                && !isAnswered(replies, time)
                && (!isOverdue(replica)
                        || election(replica).epochLength() < longTimer(bounds)
                        || !hasLeft(replica));
    }

    /// The replica has not left the late view, entered it only after synchrony began, and knows of
    /// no live replica that suspects it.
    static boolean trustsView(At<Replica> replica) {
        var suspectors = election(replica).currentViewSuspectors();
        return viewOf(replica).isBefore(view())
                || viewOf(replica).equals(view())
                        && timerStart(replica) >= synchronyStart()
                        && suspectors.stream().noneMatch(it -> isLiveIndex(it));
    }

    /// The heartbeat reports neither a later view nor the suspicion of a live replica.
    static boolean isHarmless(Packet<Heartbeat> it) {
        var bal = it.message().bal();
        return bal.isBefore(view())
                || bal.equals(view()) && !(it.message().suspicious() && isLive(it.source()));
    }

    static boolean isIndex(int index, Bounds bounds) {
        return 0 <= index && index < bounds.replicas();
    }

    /// Views and suspicions name replicas.
    @Proof
    record ViewsNameReplicas(Hosts<Replica> replicas, Packets<Heartbeat> heartbeats, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return heartbeats.messages().allMatch(it -> isIndex(it.bal().proposerId(), bounds))
                    && replicas.stream()
                            .allMatch(it ->
                                    isIndex(viewOf(it).proposerId(), bounds)
                                            && election(it).currentViewSuspectors().stream()
                                                    .allMatch(index -> isIndex(index, bounds)));
        }
    }

    /// A heartbeat reports a view that its sender has reached.
    @Proof
    record HeartbeatViewIsReached(Packet<Heartbeat> heartbeat, Hosts<Replica> replicas)
            implements Invariant {
        @Override
        public boolean holds() {
            return heartbeat
                    .message()
                    .bal()
                    .isAtMost(replicas.state(heartbeat.source()).election().currentView());
        }
    }

    /// Each view change doubles the timer and approaches the late view. So a replica that stays
    /// stuck has a last view.
    @Proof(
            uses = {
                Synchrony.class,
                ViewsNameReplicas.class,
                DoubledTimerRuns.class,
                RequestBecomesOverdue.class,
                RequestIsNoted.class,
                ExecutionIsBounded.class
            },
            contracts = BoundKeepsARequest.class)
    record StuckViewIsFinal(
            At<Replica> replica,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Chooses<Ballot> {
        @Override
        public Ballot unknown() {
            return stuckView();
        }

        @Override
        public Ballot witness() {
            return viewOf(replica);
        }

        @Override
        public boolean holds() {
            return !isSentTo(replica, requests, bounds)
                    || !isStuck(replica, replies, bounds, time)
                    || viewOf(replica).equals(stuckView());
        }

        @Rank
        int awaitedRequests() {
            return isSentTo(replica, requests, bounds) ? 0 : 1;
        }

        @Rank
        long doublingsLeft() {
            boolean waits =
                    isLive(replica)
                            && isSentTo(replica, requests, bounds)
                            && !isAnswered(replies, time);
            return waits ? Math.max(0, longTimer(bounds) - election(replica).epochLength()) : 0;
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(replica);
        }

        @Rank
        long roundsLeft() {
            return Math.max(0, view().seqno() + 1 - viewOf(replica).seqno());
        }

        @Rank
        long turnsLeft() {
            return viewOf(replica).seqno() > view().seqno()
                    ? 0
                    : bounds.replicas() - viewOf(replica).proposerId();
        }
    }

    /// But that view ends too.
    @Proof(uses = {StuckViewIsFinal.class, ViewEnds.class})
    record NoReplicaIsStuck(
            At<Replica> replica,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isSentToAll(replicas, requests, bounds);
        }

        @Override
        public boolean to() {
            return !isStuck(replica, replies, bounds, time);
        }
    }

    /// So every live timer gets long. This does not mention the late view, which depends on it.
    @Proof(uses = NoReplicaIsStuck.class)
    record TimersGetLong(
            At<Replica> replica,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && isSentToAll(replicas, requests, bounds)
                    && !isAnswered(replies, time);
        }

        @Override
        public boolean to() {
            return isOverdue(replica) && election(replica).epochLength() >= longTimer(bounds);
        }
    }

    /// Once the timers are long and a live replica has stopped executing, take a late view that it
    /// leads and that no replica has reached. No live replica suspects that view before the leader
    /// executes a batch of its own, which it never does. So no replica leaves the view.
    @Proof(
            uses = {
                Synchrony.class,
                LiveQuorum.class,
                FewAreDown.class,
                ViewsNameReplicas.class,
                HeartbeatViewIsReached.class,
                ExecutionIsBounded.class,
                ProposerFollowsView.class,
                ProposedSlotPrecedesNextSlot.class,
                NewBatchIsNotExecuted.class,
                DoubledTimerRuns.class,
                SynchronyBegins.class,
                TimersGetLong.class,
                ReplicaWaitsInTime.class,
                ProposerOwnsItsBallot.class
            })
    record LateViewIsStable(
            At<Replica> leader,
            Hosts<Replica> replicas,
            Packets<Heartbeat> heartbeats,
            Packets<Message2a> proposals,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Chooses<Ballot> {
        @Override
        public Ballot unknown() {
            return view();
        }

        @Override
        public Ballot witness() {
            long seqno = replicas.stream().mapToLong(it -> viewOf(it).seqno()).max().orElse(0);
            return new Ballot(Math.max(seqno, lastEarlySeqno()) + 1, leader.id().index());
        }

        @Override
        public boolean holds() {
            boolean isSettled =
                    !isLive(leader)
                            || !isSentToAll(replicas, requests, bounds)
                            || isAnswered(replies, time)
                            || areSlotsUsedUp(replicas, bounds);
            return leads(leader)
                    && isLate(view())
                    && (isSettled
                            || !hasExecutedNewBatch(leader, proposals)
                                    && replicas.stream().allMatch(it -> trustsView(it))
                                    && heartbeats.stream().allMatch(it -> isHarmless(it)));
        }

        @Rank
        int awaitedRequests() {
            return isSentToAll(replicas, requests, bounds) ? 0 : 1;
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(leader);
        }
    }

    /// But every view ends while there is no reply.
    @Proof(uses = {LateViewIsStable.class, NoReplicaIsStuck.class})
    record ReplyIsSent(
            At<Replica> leader,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(leader) && isSentToAll(replicas, requests, bounds);
        }

        @Override
        public boolean to() {
            return isAnswered(replies, time) || areSlotsUsedUp(replicas, bounds);
        }
    }

    /// The client receives a timely reply.
    @Proof(uses = {Synchrony.class, TakePart.class})
    record AnswerArrives(At<Client> client, Packets<MessageReply> replies, Environment time)
            implements Settles {
        @Override
        public boolean from() {
            return client.id().equals(theClient()) && isAnswered(replies, time);
        }

        @Override
        public boolean to() {
            return hasAnswer(client);
        }

        @Helpful
        boolean helps(Packet<MessageReply> it) {
            return isAnswer(it) && time.isTimely(it);
        }
    }

    /// A client that keeps sending a request to every live replica gets an allowed reply to it, or to a later
    /// one, unless the slot numbers run out. No view is assumed to be stable, and any packet may be
    /// lost before synchrony begins. This is a theorem of the variant `unsaturated`, so it covers
    /// the sample only until a time, a timeout, a view number or the number of pending requests
    /// saturates at `maxIntegerVal`.
    @Proof(
            uses = {
                LiveQuorum.class,
                ReplyIsSent.class,
                AnswerArrives.class,
                ReplySentIsAllowed.class
            },
            set = {"scheduler=free", "fair=true"},
            witness =
                    LivenessTerms.TIMELY_VIEW
                            + " catchesUp=true catchesUpQuietly=true catchUpPause=12 maxLogBytes=99"
                            + " maxQueueBytes=99")
    record ClientIsAnswered(
            At<Client> client,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Packets<Message2b> votes,
            Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            return client.id().equals(theClient()) && isSentToAll(replicas, requests, bounds);
        }

        @Override
        public boolean to() {
            return hasAnswer(client) && areAllowed(replies, requests, votes, bounds)
                    || areSlotsUsedUp(replicas, bounds);
        }
    }
}
