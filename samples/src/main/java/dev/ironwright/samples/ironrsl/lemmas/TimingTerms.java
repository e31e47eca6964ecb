package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.leads;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.someHasLeft;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timely;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;

/// The terms and assumptions of the time bounds. Each bound is measured on a replica's clock,
/// from the latest start of its view timer. None assumes a stable view.
@ProofOnly
interface TimingTerms {

    @Opaque(arbitrary = true)
    static int maxPeriod() {
        return 1;
    }

    @Opaque(arbitrary = true)
    static int maxDelay() {
        return 1;
    }

    @Assumed("The steps of live replicas and the packets between them take bounded time.")
    record Synchrony(Bounds bounds) implements Timely {
        @Override
        public int period() {
            return maxPeriod();
        }

        @Override
        public int delay() {
            return maxDelay();
        }

        @Override
        public boolean holds() {
            return period() >= 1 && delay() >= 1;
        }
    }

    static long now(At<Replica> replica, Environment time) {
        return time.clock(replica.id()).tick();
    }

    /// Returns when the replica last started its view timer, or 0 if it never has.
    static long timerStart(At<Replica> replica) {
        var election = replica.state().election();
        return Math.max(0, election.epochEndTime() - election.epochLength());
    }

    /// Returns the time by which phase 1 ends.
    static long phase1End(At<Replica> leader) {
        return timerStart(leader) + 2L * maxPeriod() + 2L * maxDelay();
    }

    /// The live replica is in the view, and its timer has not saturated.
    static boolean isWaiting(At<Replica> replica, Bounds bounds) {
        long end = election(replica).epochEndTime();
        return isLive(replica)
                && viewOf(replica).equals(view())
                && bounds.parameters().boundedSum(end, 1) > end;
    }

    /// The leader is waiting in the view, and no replica has left it.
    static boolean isInOffice(At<Replica> leader, Hosts<Replica> replicas, Bounds bounds) {
        return leads(leader) && isWaiting(leader, bounds) && !someHasLeft(replicas);
    }

    /// A deadline on the leader's clock.
    interface LeaderDeadline extends Deadline {
        At<Replica> leader();

        @Override
        default HostId clock() {
            return leader().id();
        }
    }
}
