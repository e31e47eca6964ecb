package dev.ironwright.samples.ironrsl;

import static dev.ironwright.samples.ironrsl.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.TimingTerms.isInOffice;
import static dev.ironwright.samples.ironrsl.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.TimingTerms.timerStart;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeSendHeartbeat;
import dev.ironwright.samples.ironrsl.TimingTerms.LeaderDeadline;
import dev.ironwright.samples.ironrsl.TimingTerms.Synchrony;

/// The time bound within which a leader's heartbeat takes its view to the live replicas.
@ProofOnly
interface ViewDeadlines {

    @Assumed("catchesUpQuietly is false, so no state request postpones a heartbeat.")
    record RegularHeartbeats(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return !bounds.parameters().catchesUpQuietly();
        }
    }

    static boolean announces(Packet<Heartbeat> it, At<Replica> leader, At<Replica> replica) {
        return goes(it, leader, replica) && it.message().bal().equals(view());
    }

    static long heartbeatTime(At<Replica> leader, Bounds bounds) {
        return timerStart(leader) + bounds.parameters().heartbeatPeriod();
    }

    /// No replica is before the first view.
    @Proof
    record ViewsStartAtTheFirst(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return new Ballot(1, 0).isAtMost(viewOf(replica));
        }
    }

    /// The first heartbeat of a view is due within one heartbeat period.
    @Proof(uses = {Synchrony.class, RegularHeartbeats.class})
    record HeartbeatIsDueSoon(
            At<Replica> leader,
            At<Replica> replica,
            Packets<Heartbeat> heartbeats,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements Timed {
        @Override
        public boolean holds() {
            long next = leader.state().nextHeartbeatTime();
            return next <= time.clock(leader.id()).tick() + bounds.parameters().heartbeatPeriod()
                    && (!isInOffice(leader, replicas, bounds)
                            || next <= heartbeatTime(leader, bounds)
                            || heartbeats.stream().anyMatch(it -> announces(it, leader, replica)));
        }
    }

    /// The leader sends it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                HeartbeatIsDueSoon.class
            })
    @Helpful(MaybeSendHeartbeat.class)
    record HeartbeatIsInTime(
            At<Replica> leader,
            At<Replica> replica,
            Packets<Heartbeat> heartbeats,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && new Ballot(1, 0).isBefore(view())
                    && time.clock(leader.id()).tick() >= leader.state().nextHeartbeatTime()
                    && heartbeats.stream().noneMatch(it -> announces(it, leader, replica));
        }

        @Override
        public long due() {
            return heartbeatTime(leader, bounds) + maxPeriod();
        }
    }

    /// A live replica follows it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ViewsStartAtTheFirst.class,
                HeartbeatIsInTime.class
            })
    record FollowsInTime(
            At<Replica> leader,
            At<Replica> replica,
            Packets<Heartbeat> heartbeats,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && isLive(replica)
                    && viewOf(replica).isBefore(view())
                    && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public long due() {
            return heartbeatTime(leader, bounds) + maxPeriod() + maxDelay();
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return announces(it, leader, replica);
        }
    }

    /// Unless some replica leaves the view, every live replica enters it within a heartbeat
    /// period, a period and a delay of the start of its live leader's view timer.
    @Proof(
            uses = {
                Synchrony.class,
                LiveQuorum.class,
                ViewsStartAtTheFirst.class,
                HeartbeatIsDueSoon.class,
                HeartbeatIsInTime.class,
                FollowsInTime.class
            },
            set = {"scheduler=free", "fair=true"})
    record ViewSpreadsInTime(
            At<Replica> leader,
            At<Replica> replica,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && isLive(replica)
                    && !viewOf(replica).equals(view());
        }

        @Override
        public long due() {
            return heartbeatTime(leader, bounds) + maxDelay() + maxPeriod();
        }
    }
}
