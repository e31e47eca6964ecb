package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.isFirm;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentToAll;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.isAnswered;
import static dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.mayTimeOut;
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
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.HeartbeatIsInTime;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RegularHeartbeats;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RequestIsAtItsTime;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RequestsAreApart;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.TimersAreNear;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.RequestBecomesOverdue;
import dev.ironwright.samples.ironrsl.lemmas.OverdueProgress.SynchronyBegins;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutionIsBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.SomeLiveReplicaIsCurrent;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The liveness lemmas that end any view in which a request has no reply. They wait for real
/// timers, and need the variant `unsaturated`.
@ProofOnly
interface TimeoutProgress {

    /// The view in which a replica would stay forever.
    @Opaque(arbitrary = true)
    static Ballot stuckView() {
        return new Ballot(1, 0);
    }

    static boolean spreads(
            Packet<Heartbeat> it, At<Replica> source, At<Replica> destination, Environment time) {
        return goes(it, source, destination)
                && stuckView().isAtMost(it.message().bal())
                && time.isTimely(it);
    }

    static boolean knowsSuspicion(At<Replica> replica, At<Replica> suspector) {
        return stuckView().isBefore(viewOf(replica))
                || viewOf(replica).equals(stuckView())
                        && election(replica)
                                .currentViewSuspectors()
                                .contains(suspector.id().index());
    }

    static boolean isSuspicion(
            Packet<Heartbeat> it, At<Replica> source, At<Replica> destination, Environment time) {
        var bal = it.message().bal();
        return goes(it, source, destination)
                && time.isTimely(it)
                && (stuckView().isBefore(bal)
                        || bal.equals(stuckView()) && it.message().suspicious());
    }

    /// Returns a rank for a lemma whose work is a heartbeat, which may be postponed once.
    static int postponements(boolean from, boolean to, At<Replica> sender, Bounds bounds) {
        if (!from) return 2;
        return to || isFirm(sender, bounds) ? 0 : 1;
    }

    /// The heartbeat timer expires again and again.
    @Proof(
            uses = {Synchrony.class, TimersAreNear.class, SynchronyBegins.class},
            contracts = {RequestIsAtItsTime.class, RequestsAreApart.class})
    @Helpful(Clock.class)
    record HeartbeatIsDue(At<Replica> host, Environment time, Bounds bounds) implements Recurs {
        @Override
        public boolean holds() {
            return now(host, time) >= host.state().nextHeartbeatTime();
        }

        @Rank
        int postponementsLeft() {
            return isFirm(host, bounds) ? 0 : 1;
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
                HeartbeatIsDue.class,
                TimersAreNear.class,
                SynchronyBegins.class,
                HeartbeatIsInTime.class
            },
            contracts = {RequestIsAtItsTime.class, RequestsAreApart.class})
    @Helpful(MaybeSendHeartbeat.class)
    record ViewIsAnnounced(
            At<Replica> replica,
            At<Replica> other,
            Packets<Heartbeat> heartbeats,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && stuckView().isAtMost(viewOf(replica));
        }

        @Override
        public boolean to() {
            return stuckView().isAtMost(viewOf(other))
                    || heartbeats.stream().anyMatch(it -> spreads(it, replica, other, time));
        }

        @Rank
        int postponementsLeft() {
            return postponements(from(), to(), replica, bounds);
        }
    }

    /// Another follows it.
    @Proof(uses = {Synchrony.class, TakePart.class})
    record ViewArrives(
            At<Replica> replica, At<Replica> other, Packets<Heartbeat> heartbeats, Environment time)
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
            return spreads(it, replica, other, time);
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
                EpochEnds.class,
                ExecutionIsBounded.class,
                LogsAreBounded.class
            })
    @Helpful(CheckForViewTimeout.class)
    record ReplicaSuspects(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other)
                    && isSentTo(other, requests, bounds)
                    && stuckView().isAtMost(viewOf(other))
                    && mayTimeOut(other, bounds);
        }

        @Override
        public boolean to() {
            return isAnswered(replies, time) || knowsSuspicion(other, other);
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(other);
        }

        @Rank
        long truncationsLeft() {
            return max(bounds) - logStart(other);
        }
    }

    /// A heartbeat reports the suspicion, or a later view.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                HeartbeatIsDue.class,
                TimersAreNear.class,
                SynchronyBegins.class,
                HeartbeatIsInTime.class
            },
            contracts = {RequestIsAtItsTime.class, RequestsAreApart.class})
    @Helpful(MaybeSendHeartbeat.class)
    record SuspicionIsReported(
            At<Replica> other,
            At<Replica> replica,
            Packets<Heartbeat> heartbeats,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && knowsSuspicion(other, other);
        }

        @Override
        public boolean to() {
            return heartbeats.stream().anyMatch(it -> isSuspicion(it, other, replica, time));
        }

        @Rank
        int postponementsLeft() {
            return postponements(from(), to(), other, bounds);
        }
    }

    /// It is recorded.
    @Proof(uses = {Synchrony.class, TakePart.class})
    record SuspicionIsRecorded(
            At<Replica> other, At<Replica> replica, Packets<Heartbeat> heartbeats, Environment time)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return knowsSuspicion(replica, other);
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return isSuspicion(it, other, replica, time);
        }
    }

    /// These two steps together.
    @Proof(uses = {SuspicionIsReported.class, SuspicionIsRecorded.class})
    record SuspicionSpreads(At<Replica> replica, At<Replica> other) implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && knowsSuspicion(other, other);
        }

        @Override
        public boolean to() {
            return knowsSuspicion(replica, other);
        }
    }

    /// Some live replica does not lag. Its suspicion lets the lagging ones time out too.
    @Proof(
            uses = {
                LiveQuorum.class,
                SomeLiveReplicaIsCurrent.class,
                ReplicaSuspects.class,
                SuspicionSpreads.class
            })
    record AllSuspect(
            At<Replica> follower,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(follower)
                    && isSentToAll(replicas, requests, bounds)
                    && replicas.stream()
                            .allMatch(it -> !isLive(it) || stuckView().isAtMost(viewOf(it)));
        }

        @Override
        public boolean to() {
            return isAnswered(replies, time) || knowsSuspicion(follower, follower);
        }
    }

    /// The suspicions of the live replicas suffice.
    @Proof(uses = {Synchrony.class, TakePart.class, LiveQuorum.class})
    @Helpful(CheckForQuorumOfViewSuspicions.class)
    record QuorumEndsView(At<Replica> replica, Hosts<Replica> replicas) implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && replicas.stream().allMatch(it -> !isLive(it) || knowsSuspicion(replica, it));
        }

        @Override
        public boolean to() {
            return stuckView().isBefore(viewOf(replica));
        }
    }

    /// So no replica stays in the view, unless the request has a reply.
    @Proof(
            uses = {
                ViewIsAnnounced.class,
                ViewArrives.class,
                QuorumEndsView.class,
                AllSuspect.class,
                SuspicionSpreads.class
            })
    record ViewEnds(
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
                    && viewOf(replica).equals(stuckView());
        }

        @Override
        public boolean to() {
            return isAnswered(replies, time);
        }
    }
}
