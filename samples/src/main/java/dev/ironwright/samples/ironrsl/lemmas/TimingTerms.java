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
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timely;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateRequest;
import dev.ironwright.samples.ironrsl.RslMessage.Message1a;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;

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

    @Opaque(arbitrary = true)
    static int synchronyStart() {
        return 0;
    }

    /// Returns a sequence number that no ballot exceeds before synchrony begins.
    @Opaque(arbitrary = true)
    static long lastEarlySeqno() {
        return 0;
    }

    /// Returns false for a ballot whose packets need never arrive.
    static boolean isLate(Ballot ballot) {
        return ballot.seqno() > lastEarlySeqno();
    }

    @Assumed(
            "From an unknown tick on, the steps of live replicas and their packets take bounded"
                    + " time. Any earlier packet may be lost.")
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
        public int start() {
            return synchronyStart();
        }

        /// The client keeps repeating its request, and no packet of a late ballot is sent early.
        @Override
        public boolean survives(Packet<?> packet) {
            return switch (packet.message()) {
                case MessageRequest _ -> true;
                case Message1a it -> isLate(it.bal());
                case Message1b it -> isLate(it.bal());
                case Message2a it -> isLate(it.bal());
                case Message2b it -> isLate(it.bal());
                case StartingPhase2 it -> isLate(it.bal());
                case AppStateRequest it -> isLate(it.bal());
                default -> false;
            };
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

    static boolean isUnsaturated(long time, Bounds bounds) {
        return bounds.parameters().boundedSum(time, 1) > time;
    }

    static boolean hasHeartbeats(At<Replica> replica, Bounds bounds) {
        return isUnsaturated(replica.state().nextHeartbeatTime(), bounds);
    }

    /// The live replica is in a late view. Its view timer has started since synchrony began, and
    /// no timer has saturated.
    static boolean isWaiting(At<Replica> replica, Bounds bounds) {
        return isLive(replica)
                && viewOf(replica).equals(view())
                && isLate(view())
                && timerStart(replica) >= synchronyStart()
                && isUnsaturated(election(replica).epochEndTime(), bounds)
                && hasHeartbeats(replica, bounds);
    }

    /// No replica has left the view, and no heartbeat timer has saturated.
    static boolean isCurrent(Hosts<Replica> replicas, Bounds bounds) {
        return !someHasLeft(replicas)
                && replicas.stream().allMatch(it -> hasHeartbeats(it, bounds));
    }

    /// The leader is waiting in the view, and no replica has left it.
    static boolean isInOffice(At<Replica> leader, Hosts<Replica> replicas, Bounds bounds) {
        return leads(leader) && isWaiting(leader, bounds) && isCurrent(replicas, bounds);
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
