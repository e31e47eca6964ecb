package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isInOffice;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isWaiting;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.timerStart;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeSendHeartbeat;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.LeaderDeadline;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound within which a live replica's heartbeat takes its view to the others.
@ProofOnly
interface ViewDeadlines {

    @Assumed("catchesUpQuietly is false, so no state request postpones a heartbeat.")
    record RegularHeartbeats(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return !bounds.parameters().catchesUpQuietly();
        }
    }

    static boolean announces(Packet<Heartbeat> it, At<Replica> source, At<Replica> target) {
        return goes(it, source, target) && it.message().bal().equals(view());
    }

    static long heartbeatTime(At<Replica> source, Bounds bounds) {
        return timerStart(source) + bounds.parameters().heartbeatPeriod();
    }

    static long spreadTime(Bounds bounds) {
        return bounds.parameters().heartbeatPeriod() + maxPeriod() + maxDelay();
    }

    /// A deadline on the clock of the replica that announces the view.
    interface SourceDeadline extends Deadline {
        At<Replica> source();

        @Override
        default HostId clock() {
            return source().id();
        }
    }

    /// No replica is before the first view.
    @Proof
    record ViewsStartAtTheFirst(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return new Ballot(1, 0).isAtMost(viewOf(replica));
        }
    }

    /// No timer is set further ahead than its length.
    @Proof(uses = {Synchrony.class, RegularHeartbeats.class})
    record TimersAreNear(At<Replica> host, Environment time, Bounds bounds) implements Timed {
        @Override
        public boolean holds() {
            long now = now(host, time);
            return 0 <= now
                    && timerStart(host) <= now
                    && host.state().nextHeartbeatTime()
                            <= now + bounds.parameters().heartbeatPeriod()
                    && proposer(host).incompleteBatchTimer().stream()
                            .allMatch(it -> it <= now + bounds.parameters().maxBatchDelay());
        }
    }

    /// The first heartbeat of a view is due within one heartbeat period.
    @Proof(uses = {Synchrony.class, RegularHeartbeats.class, TimersAreNear.class})
    record HeartbeatIsDueSoon(
            At<Replica> source,
            At<Replica> target,
            Packets<Heartbeat> heartbeats,
            Environment time,
            Bounds bounds)
            implements Timed {
        @Override
        public boolean holds() {
            return !isWaiting(source, bounds)
                    || source.state().nextHeartbeatTime() <= heartbeatTime(source, bounds)
                    || heartbeats.stream().anyMatch(it -> announces(it, source, target));
        }
    }

    /// The source sends it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                HeartbeatIsDueSoon.class
            })
    @Helpful(MaybeSendHeartbeat.class)
    record HeartbeatIsInTime(
            At<Replica> source,
            At<Replica> target,
            Packets<Heartbeat> heartbeats,
            Environment time,
            Bounds bounds)
            implements SourceDeadline {
        @Override
        public boolean pending() {
            return isWaiting(source, bounds)
                    && new Ballot(1, 0).isBefore(view())
                    && now(source, time) >= source.state().nextHeartbeatTime()
                    && heartbeats.stream().noneMatch(it -> announces(it, source, target));
        }

        @Override
        public long due() {
            return heartbeatTime(source, bounds) + maxPeriod();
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
            At<Replica> source,
            At<Replica> target,
            Packets<Heartbeat> heartbeats,
            Environment time,
            Bounds bounds)
            implements SourceDeadline {
        @Override
        public boolean pending() {
            return isWaiting(source, bounds)
                    && isLive(target)
                    && viewOf(target).isBefore(view())
                    && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public long due() {
            return timerStart(source) + spreadTime(bounds);
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return announces(it, source, target);
        }
    }

    /// These steps together.
    @Proof(
            uses = {
                Synchrony.class,
                ViewsStartAtTheFirst.class,
                HeartbeatIsDueSoon.class,
                HeartbeatIsInTime.class,
                FollowsInTime.class
            })
    record EntersInTime(At<Replica> source, At<Replica> target, Environment time, Bounds bounds)
            implements SourceDeadline {
        @Override
        public boolean pending() {
            return isWaiting(source, bounds) && isLive(target) && viewOf(target).isBefore(view());
        }

        @Override
        public long due() {
            return timerStart(source) + spreadTime(bounds);
        }
    }

    /// Unless some replica leaves the view, every live replica enters it within a heartbeat
    /// period, a period and a delay of the start of its live leader's view timer.
    @Proof(
            uses = {Synchrony.class, LiveQuorum.class, EntersInTime.class},
            set = {"scheduler=free", "fair=true"},
            witness = LivenessTerms.TIMELY_VIEW)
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
