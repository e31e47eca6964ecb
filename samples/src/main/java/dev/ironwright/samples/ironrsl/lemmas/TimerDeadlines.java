package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasExecutedNewBatch;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isOverdue;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isUsable;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.leads;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;
import static dev.ironwright.samples.ironrsl.lemmas.SlotTerms.maxSkew;
import static dev.ironwright.samples.ironrsl.lemmas.SlotTerms.slotTime;
import static dev.ironwright.samples.ironrsl.lemmas.SlotTerms.span;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isCurrent;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isInOffice;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isWaiting;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.phase1End;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.timerStart;
import static dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.spreadTime;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.TimersAreNear;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.StartWasSent;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.SlotDeadlines.ViewExecutesInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanGrows;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanIsNotNegative;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.LeaderDeadline;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;
import dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.EntersInTime;

/// The time bound for a new batch, on the clock of any live replica and from the start of its own view
/// timer.
@ProofOnly
interface TimerDeadlines {

    /// The view timer has doubled, and has not expired since.
    static boolean isFresh(At<Replica> leader, Bounds bounds) {
        var election = election(leader);
        return election.epochLength() > bounds.parameters().baselineViewTimeoutPeriod()
                && !election.currentViewSuspectors().contains(leader.id().index());
    }

    /// Returns a time that suffices for a view to spread, and to execute the given number of slots.
    static long patience(long slots, Bounds bounds) {
        return spreadTime(bounds)
                + 2L * maxSkew()
                + 2L * maxPeriod()
                + 5L * maxDelay()
                + span(0, slots, slotTime(bounds));
    }

    /// Only the first timer expires early.
    @Proof(uses = {Synchrony.class, TimersAreNear.class})
    record DoubledTimerRuns(At<Replica> replica, Environment time, Bounds bounds) implements Timed {
        @Override
        public boolean holds() {
            var election = election(replica);
            long baseline = bounds.parameters().baselineViewTimeoutPeriod();
            return election.epochLength() == baseline
                    || election.epochLength() > baseline
                            && election.epochEndTime() >= election.epochLength();
        }
    }

    /// The timer of the leader starts soon after that of any live replica.
    @Proof(uses = {Synchrony.class, CloseClocks.class, TimersAreNear.class, EntersInTime.class})
    record LeaderTimerIsEarly(
            At<Replica> replica, At<Replica> leader, Environment time, Bounds bounds)
            implements Timed {
        @Override
        public boolean holds() {
            return !(isWaiting(replica, bounds)
                            && isWaiting(leader, bounds)
                            && isFresh(leader, bounds))
                    || timerStart(leader) <= timerStart(replica) + spreadTime(bounds) + maxSkew();
        }
    }

    /// A live leader with an overdue request executes a batch of its own, at the latest in the last slot.
    @Proof(
            uses = {
                CloseClocks.class,
                StartWasSent.class,
                LogsAreBounded.class,
                Phase1EndsInTime.class,
                ViewExecutesInTime.class
            },
            contracts = {SpanIsNotNegative.class, SpanGrows.class})
    record ViewProgressesInTime(
            At<Replica> leader,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && isOverdue(leader)
                    && !hasExecutedNewBatch(leader, proposals)
                    && isUsable(executed(leader), bounds);
        }

        @Override
        public long due() {
            return phase1End(leader) + 3L * maxDelay() + span(0, max(bounds) + 1, slotTime(bounds));
        }
    }

    /// No live replica waits for that execution for longer than its patience.
    @Proof(
            uses = {
                CloseClocks.class,
                EntersInTime.class,
                LeaderTimerIsEarly.class,
                ViewProgressesInTime.class
            },
            contracts = SpanIsNotNegative.class)
    record ReplicaWaitsInTime(
            At<Replica> replica,
            At<Replica> leader,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements Deadline {
        @Override
        public HostId clock() {
            return replica.id();
        }

        @Override
        public boolean pending() {
            return isWaiting(replica, bounds)
                    && leads(leader)
                    && isLive(leader)
                    && isCurrent(replicas, bounds)
                    && (viewOf(leader).isBefore(view())
                            || isWaiting(leader, bounds) && isFresh(leader, bounds))
                    && isOverdue(leader)
                    && !hasExecutedNewBatch(leader, proposals)
                    && isUsable(executed(leader), bounds);
        }

        @Override
        public long due() {
            return timerStart(replica) + patience(max(bounds) + 1, bounds);
        }
    }
}
