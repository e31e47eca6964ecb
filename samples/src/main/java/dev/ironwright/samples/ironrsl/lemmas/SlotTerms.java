package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.heartbeatWait;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasNewBatchBefore;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isInPhase2;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isOverdue;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isUsable;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.nextSlot;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isInOffice;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.phase1End;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.LeaderDeadline;

/// The terms and assumptions of the time bound for every slot of a view.
@ProofOnly
interface SlotTerms {

    @Opaque(arbitrary = true)
    static int maxSkew() {
        return 1;
    }

    @Assumed("The clocks of the live replicas and the client differ by a bounded amount.")
    record CloseClocks(Bounds bounds) implements LimitedSkew {
        @Override
        public int skew() {
            return maxSkew();
        }

        @Override
        public boolean holds() {
            return skew() >= 1 && maxPeriod() >= 1 && maxDelay() >= 1;
        }
    }

    /// Returns the time for the slots from `first` to before `opn`. It is opaque, so that only its
    /// two contracts need a product of unknowns.
    @Opaque
    static long span(long first, long opn, long ticksPerSlot) {
        return (opn - first) * ticksPerSlot;
    }

    /// Slots take no negative time.
    @Proof
    record SpanIsNotNegative(long first, long opn, long ticks) implements Contract {
        @Override
        public boolean requires() {
            return first <= opn && ticks >= 0;
        }

        @Override
        public boolean holds() {
            return span(first, opn, ticks) >= 0;
        }
    }

    /// Each further slot adds its time.
    @Proof
    record SpanGrows(long first, long opn, long otherFirst, long otherOpn, long ticks)
            implements Contract {
        @Override
        public boolean requires() {
            return opn - first < otherOpn - otherFirst && ticks >= 0;
        }

        @Override
        public boolean holds() {
            return span(first, opn, ticks) + ticks <= span(otherFirst, otherOpn, ticks);
        }
    }

    /// Returns the time to count votes again that this many truncations have evicted.
    static long evictionTime(long truncations, Bounds bounds) {
        long retry = bounds.parameters().maxLogBytes() == 0 ? 0 : (long) maxPeriod() + maxDelay();
        return span(0, truncations, retry);
    }

    /// Returns the time for one slot: a heartbeat, truncation, the batch timer, a proposal, votes,
    /// the decision and the execution. One spare tick makes ReachesInTime inductive.
    static long slotTime(Bounds bounds) {
        return 2L * maxSkew()
                + heartbeatWait(bounds)
                + bounds.parameters().maxBatchDelay()
                + evictionTime(max(bounds), bounds)
                + 6L * maxPeriod()
                + 3L * maxDelay()
                + 1;
    }

    static boolean beganAt(At<Replica> leader, long first, Packets<StartingPhase2> starts) {
        var start = new StartingPhase2(view(), first);
        return isInPhase2(leader)
                && starts.stream()
                        .anyMatch(it -> goes(it, leader, leader) && it.message().equals(start));
    }

    /// The terms of a view whose phase 2 began at the slot `first`.
    interface InView {
        At<Replica> leader();

        long first();

        Packets<StartingPhase2> starts();

        Packets<Message2a> proposals();

        Hosts<Replica> replicas();

        Bounds bounds();

        default boolean hasBegun() {
            return isInOffice(leader(), replicas(), bounds())
                    && beganAt(leader(), first(), starts());
        }

        /// A request is overdue, and the leader has only repeated reported batches before the slot.
        default boolean needs(long opn) {
            return hasBegun()
                    && first() <= opn
                    && isUsable(opn, bounds())
                    && isOverdue(leader())
                    && !hasNewBatchBefore(leader(), opn, proposals());
        }
    }

    /// The times at which the stages of a slot end, on the leader's clock.
    interface SlotTimes extends InView {
        /// Returns the first slot that the leader has not proposed for, or the replica not executed.
        default long slotOf(At<Replica> replica) {
            return Math.min(executed(replica), nextSlot(leader()));
        }

        default long transferEnd() {
            return phase1End(leader()) + 3L * maxDelay();
        }

        default long slotStart(long opn) {
            return transferEnd() + 1 + span(first(), opn, slotTime(bounds()));
        }

        default long slotEnd(long opn) {
            return slotStart(opn) + slotTime(bounds()) - 1;
        }

        default long checkpointTime(long opn) {
            return slotStart(opn) + maxSkew() + heartbeatWait(bounds());
        }

        default long truncationTime(long opn) {
            return checkpointTime(opn) + maxSkew() + 2L * maxPeriod() + maxDelay();
        }

        default long proposalTime(long opn) {
            return truncationTime(opn) + 2L * maxPeriod() + bounds().parameters().maxBatchDelay();
        }

        default long countingTime(At<Replica> replica, long opn) {
            return proposalTime(opn) + 2L * maxDelay() + evictionTime(logStart(replica), bounds());
        }
    }

    /// A deadline for a stage of a slot.
    interface SlotStep extends SlotTimes, LeaderDeadline {
        @Override
        At<Replica> leader();
    }
}
