package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.hasHeartbeats;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.synchronyStart;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.timerStart;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeSendHeartbeat;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

import java.util.stream.IntStream;

/// The time bound for a heartbeat. With `catchesUpQuietly`, a state request postpones the next
/// heartbeat. The requests are far enough apart that this happens at most once.
@ProofOnly
interface HeartbeatDeadlines {

    @Assumed(
            "Idle heartbeats are sent too. With catchesUpQuietly, joinsSuspicion is true, and the"
                    + " period is at most heartbeatPeriod.")
    record RegularHeartbeats(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            var parameters = bounds.parameters();
            return bounds.idleHeartbeats()
                    && (!parameters.catchesUpQuietly()
                            || parameters.joinsSuspicion()
                                    && maxPeriod() <= parameters.heartbeatPeriod());
        }
    }

    // The arithmetic of Parameters.shouldRequestState. Each opaque method hides one operation from
    // the solver, which cannot combine several divisions by unknowns.

    @Opaque
    static long periodOf(long clock, long length) {
        return Math.floorDiv(clock, length);
    }

    @Opaque
    static long indexOf(long period, int pause) {
        return period - Math.floorDiv(period, pause) * pause;
    }

    @Opaque
    static long turnOf(int replica, int replicas, int pause) {
        return Math.floorDiv((long) replica * pause, replicas);
    }

    /// Returns true if a lagging replica may request some replica's state at this time.
    @Opaque
    static boolean isRequestTime(Parameters parameters, int replicas, long clock) {
        int pause = parameters.catchUpPause();
        long length = parameters.heartbeatPeriod();
        return clock >= 0
                && length >= 1
                && replicas >= 1
                && pause >= 4L * replicas
                && IntStream.range(0, replicas)
                        .anyMatch(it ->
                                indexOf(periodOf(clock, length), pause)
                                        == turnOf(it, replicas, pause));
    }

    /// A replica's state is requested only in its turn.
    @Proof
    record RequestIsInTurn(Parameters parameters, int replica, int replicas, long clock)
            implements Contract {
        @Override
        public boolean requires() {
            return replica >= 0
                    && replicas >= 1
                    && clock >= 0
                    && parameters.heartbeatPeriod() >= 1
                    && parameters.catchUpPause() >= 1;
        }

        @Override
        public boolean holds() {
            int pause = parameters.catchUpPause();
            return !parameters.shouldRequestState(replica, replicas, clock)
                    || indexOf(periodOf(clock, parameters.heartbeatPeriod()), pause)
                            == turnOf(replica, replicas, pause);
        }
    }

    /// So a request that postpones a heartbeat is sent at such a time.
    @Proof(
            contracts = RequestIsInTurn.class,
            hides = {"shouldRequestState", "periodOf", "indexOf", "turnOf"})
    record RequestIsAtItsTime(Parameters parameters, int replica, int replicas, long clock)
            implements Contract {
        @Override
        public boolean requires() {
            return 0 <= replica
                    && replica < replicas
                    && clock >= 0
                    && parameters.heartbeatPeriod() >= 1
                    && parameters.catchUpPause() >= 4L * replicas;
        }

        @Override
        public boolean holds() {
            return !parameters.shouldRequestState(replica, replicas, clock)
                    || isRequestTime(parameters, replicas, clock);
        }
    }

    /// One to three lengths later, it is one to three periods later.
    @Proof
    record PeriodsAdvance(long one, long other, long length) implements Contract {
        @Override
        public boolean requires() {
            return length >= 1 && one >= 0 && one + length <= other && other <= one + 3 * length;
        }

        @Override
        public boolean holds() {
            long first = periodOf(one, length);
            long second = periodOf(other, length);
            return 0 <= first && first < second && second <= first + 3;
        }
    }

    /// The index advances with the period, and wraps at most once.
    @Proof
    record IndexAdvances(long one, long other, int pause) implements Contract {
        @Override
        public boolean requires() {
            return pause >= 4 && 0 <= one && one < other && other <= one + 3;
        }

        @Override
        public boolean holds() {
            long change = indexOf(other, pause) - indexOf(one, pause);
            return change == other - one || change == other - one - pause;
        }
    }

    /// The turns of two replicas are at least four periods apart, in both directions.
    @Proof
    record TurnsAreApart(int one, int other, int replicas, int pause) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= one && one < other && other < replicas && pause >= 4L * replicas;
        }

        @Override
        public boolean holds() {
            long gap = turnOf(other, replicas, pause) - turnOf(one, replicas, pause);
            return 4 <= gap && gap <= pause - 4;
        }
    }

    /// So no request follows another after one to three heartbeat periods.
    @Proof(
            contracts = {PeriodsAdvance.class, IndexAdvances.class, TurnsAreApart.class},
            hides = {"periodOf", "indexOf", "turnOf"})
    record RequestsAreApart(Parameters parameters, int replicas, long one, long other)
            implements Contract {
        @Override
        public boolean holds() {
            long length = parameters.heartbeatPeriod();
            return !(isRequestTime(parameters, replicas, one)
                            && isRequestTime(parameters, replicas, other))
                    || other < one + length
                    || other > one + 3 * length;
        }
    }

    /// Returns how far ahead a replica may set its heartbeat timer.
    static long heartbeatLead(Bounds bounds) {
        long period = bounds.parameters().heartbeatPeriod();
        return bounds.parameters().catchesUpQuietly() ? 2 * period : period;
    }

    /// Returns the time within which a heartbeat is due, even if it is postponed at the last moment.
    static long heartbeatWait(Bounds bounds) {
        long lead = heartbeatLead(bounds);
        return bounds.parameters().catchesUpQuietly() ? 2 * lead + maxPeriod() : lead;
    }

    /// The next heartbeat is due when a postponed one would be, so no request can postpone it.
    static boolean isFirm(At<Replica> replica, Bounds bounds) {
        long due = replica.state().nextHeartbeatTime();
        var parameters = bounds.parameters();
        return due >= synchronyStart()
                && isRequestTime(
                        parameters, bounds.replicas(), due - 2 * parameters.heartbeatPeriod());
    }

    /// The next heartbeat is due within [#heartbeatWait] of a tick, and will stay so.
    static boolean isDueSoonAfter(long tick, At<Replica> replica, Bounds bounds) {
        long due = replica.state().nextHeartbeatTime();
        return due <= tick + heartbeatLead(bounds)
                || isFirm(replica, bounds) && due <= tick + heartbeatWait(bounds);
    }

    /// No timer is set further ahead than its length.
    @Proof(uses = Synchrony.class)
    record TimersAreNear(At<Replica> host, Environment time, Bounds bounds) implements Timed {
        @Override
        public boolean holds() {
            long now = now(host, time);
            return 0 <= now
                    && timerStart(host) <= now
                    && host.state().nextHeartbeatTime() <= now + heartbeatLead(bounds)
                    && proposer(host).incompleteBatchTimer().stream()
                            .allMatch(it -> it <= now + bounds.parameters().maxBatchDelay());
        }
    }

    /// A live replica sends a heartbeat that is due within one period, unless it postpones it.
    @Proof(uses = {Synchrony.class, TakePart.class, RegularHeartbeats.class})
    @Helpful(MaybeSendHeartbeat.class)
    record HeartbeatIsInTime(At<Replica> host, Environment time, Bounds bounds)
            implements Deadline {
        @Override
        public HostId clock() {
            return host.id();
        }

        @Override
        public boolean pending() {
            return isLive(host)
                    && hasHeartbeats(host, bounds)
                    && now(host, time) >= host.state().nextHeartbeatTime();
        }

        @Override
        public long due() {
            return Math.max(host.state().nextHeartbeatTime(), synchronyStart()) + maxPeriod();
        }
    }
}
