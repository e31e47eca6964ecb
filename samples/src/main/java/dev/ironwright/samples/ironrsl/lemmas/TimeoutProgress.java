package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isReplied;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentToAll;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSuspicion;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.knowsSuspicion;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Settles;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.SchedulerActions.CheckForQuorumOfViewSuspicions;
import dev.ironwright.samples.ironrsl.SchedulerActions.CheckForViewTimeout;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeSendHeartbeat;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposerOwnsItsBallot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.RequestBecomesOverdue;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;
import dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.RegularHeartbeats;
import dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.ViewsStartAtTheFirst;

/// The liveness lemmas that end any view in which a request has no reply. Unlike those of
/// [ViewProgress], they wait for real timers, and need the variant `unsaturated`.
@ProofOnly
interface TimeoutProgress {

    /// The view in which a replica would stay forever.
    @Opaque(arbitrary = true)
    static Ballot stuckView() {
        return new Ballot(1, 0);
    }

    static boolean spreads(Packet<Heartbeat> it, At<Replica> source, At<Replica> destination) {
        return goes(it, source, destination) && stuckView().isAtMost(it.message().bal());
    }

    /// The heartbeat timer expires again and again.
    @Proof(uses = {Synchrony.class, RegularHeartbeats.class})
    @Helpful(Clock.class)
    record HeartbeatIsDue(At<Replica> host, Environment time) implements Recurs {
        @Override
        public boolean holds() {
            return now(host, time) >= host.state().nextHeartbeatTime();
        }

        @Rank
        long ticksLeft() {
            return Math.max(0, host.state().nextHeartbeatTime() - now(host, time));
        }
    }

    /// A live replica announces its view.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                ViewsStartAtTheFirst.class,
                HeartbeatIsDue.class
            })
    @Helpful(MaybeSendHeartbeat.class)
    record ViewIsAnnounced(At<Replica> replica, At<Replica> other, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && stuckView().isAtMost(viewOf(replica));
        }

        @Override
        public boolean to() {
            return stuckView().isAtMost(viewOf(other))
                    || heartbeats.stream().anyMatch(it -> spreads(it, replica, other));
        }
    }

    /// Another follows it.
    @Proof(uses = {Synchrony.class, TakePart.class, RegularHeartbeats.class})
    record ViewArrives(At<Replica> replica, At<Replica> other, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return stuckView().isAtMost(viewOf(other));
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return spreads(it, replica, other);
        }
    }

    /// Its timer expires in that view.
    @Proof(uses = Synchrony.class)
    @Helpful(Clock.class)
    record EpochEnds(At<Replica> other, Environment time) implements Recurs {
        @Override
        public boolean holds() {
            return !viewOf(other).equals(stuckView())
                    || now(other, time) >= election(other).epochEndTime();
        }

        @Rank
        long ticksLeft() {
            return Math.max(0, election(other).epochEndTime() - now(other, time));
        }
    }

    /// It then suspects the view.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                RequestBecomesOverdue.class,
                EpochEnds.class
            })
    @Helpful(CheckForViewTimeout.class)
    record ReplicaSuspects(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other)
                    && isSentTo(other, requests, bounds)
                    && stuckView().isAtMost(viewOf(other));
        }

        @Override
        public boolean to() {
            return isReplied(replies) || knowsSuspicion(other, other, stuckView());
        }
    }

    /// A heartbeat reports the suspicion, or a later view.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                ProposerOwnsItsBallot.class,
                ViewsStartAtTheFirst.class,
                HeartbeatIsDue.class
            })
    @Helpful(MaybeSendHeartbeat.class)
    record SuspicionIsReported(
            At<Replica> other, At<Replica> replica, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other)
                    && new Ballot(1, 0).isAtMost(stuckView())
                    && knowsSuspicion(other, other, stuckView());
        }

        @Override
        public boolean to() {
            return heartbeats.stream().anyMatch(it -> isSuspicion(it, other, replica, stuckView()));
        }
    }

    /// It is recorded.
    @Proof(uses = {Synchrony.class, TakePart.class, RegularHeartbeats.class})
    record SuspicionIsRecorded(
            At<Replica> other, At<Replica> replica, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return knowsSuspicion(replica, other, stuckView());
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return isSuspicion(it, other, replica, stuckView());
        }
    }

    /// The suspicions of the live replicas suffice.
    @Proof(uses = {Synchrony.class, TakePart.class, RegularHeartbeats.class, LiveQuorum.class})
    @Helpful(CheckForQuorumOfViewSuspicions.class)
    record QuorumEndsView(At<Replica> replica, Hosts<Replica> replicas) implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && replicas.stream()
                            .allMatch(
                                    it -> !isLive(it) || knowsSuspicion(replica, it, stuckView()));
        }

        @Override
        public boolean to() {
            return stuckView().isBefore(viewOf(replica));
        }
    }

    /// So no replica stays in the view, unless the request has a reply.
    @Proof(
            uses = {
                ViewsStartAtTheFirst.class,
                ViewIsAnnounced.class,
                ViewArrives.class,
                ReplicaSuspects.class,
                SuspicionIsReported.class,
                SuspicionIsRecorded.class,
                QuorumEndsView.class
            })
    record ViewEnds(
            At<Replica> replica,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && isSentToAll(replicas, requests, bounds)
                    && viewOf(replica).equals(stuckView());
        }

        @Override
        public boolean to() {
            return isReplied(replies);
        }
    }
}
