package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.heartbeatWait;
import static dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.isDueSoonAfter;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isWaiting;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.timerStart;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.HeartbeatIsInTime;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RegularHeartbeats;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RequestIsAtItsTime;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RequestsAreApart;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.TimersAreNear;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound within which a live replica's heartbeat takes its view to the others.
@ProofOnly
interface ViewDeadlines {

    static boolean announces(
            Packet<Heartbeat> it, At<Replica> source, At<Replica> target, Environment time) {
        return goes(it, source, target) && it.message().bal().equals(view()) && time.isTimely(it);
    }

    static long spreadTime(Bounds bounds) {
        return heartbeatWait(bounds) + maxPeriod() + maxDelay();
    }

    /// A deadline on the clock of the replica that announces the view.
    interface SourceDeadline extends Deadline {
        At<Replica> source();

        @Override
        default HostId clock() {
            return source().id();
        }
    }

    /// The first heartbeat of a view is due soon.
    @Proof(
            uses = {
                Synchrony.class,
                RegularHeartbeats.class,
                TimersAreNear.class,
                HeartbeatIsInTime.class
            },
            contracts = {RequestIsAtItsTime.class, RequestsAreApart.class})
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
                    || isDueSoonAfter(timerStart(source), source, bounds)
                    || heartbeats.stream().anyMatch(it -> announces(it, source, target, time));
        }
    }

    /// A live replica follows it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                HeartbeatIsInTime.class,
                HeartbeatIsDueSoon.class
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
            return announces(it, source, target, time);
        }
    }

    /// These steps together.
    @Proof(
            uses = {
                Synchrony.class,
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
}
