package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasDecided;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasExecutedNewBatch;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isOverdue;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isUsable;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeExecute;
import dev.ironwright.samples.ironrsl.lemmas.DecisionDeadlines.DecisionIsInTime;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyListStaysEmpty;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.SomeCacheIsPossible;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.FirstSlotIsLeast;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProposalDeadlines.ProposalIsInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotStep;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotTimes;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanGrows;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanIsNotNegative;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;
import dev.ironwright.samples.ironrsl.lemmas.TransferDeadlines.CatchesUpInTime;

/// The time bound for every slot of a view. Its lemmas form a cycle: those of a slot use
/// [ReachesInTime], which rests on them for the earlier slots.
@ProofOnly
interface SlotDeadlines {

    /// The replica executes its decision.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                DecisionIsInTime.class,
                LogsAreBounded.class
            },
            contracts = {
                EmptyListStaysEmpty.class,
                SpanIsNotNegative.class,
                SomeCacheIsPossible.class,
                SpanGrows.class
            })
    @Helpful(MaybeExecute.class)
    record ExecutesInTime(
            At<Replica> replica,
            At<Replica> leader,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn)
                    && isLive(replica)
                    && executed(replica) == opn
                    && hasDecided(replica, opn);
        }

        @Override
        public long due() {
            return slotEnd(opn);
        }
    }

    /// So no live replica waits at a slot for longer than its time.
    @Proof(
            uses = {
                CloseClocks.class,
                ProposalIsInTime.class,
                DecisionIsInTime.class,
                ExecutesInTime.class,
                LogsAreBounded.class
            },
            contracts = {SpanIsNotNegative.class, SpanGrows.class})
    record SlotEndsInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn) && isLive(replica) && slotOf(replica) == opn;
        }

        @Override
        public long due() {
            return slotEnd(opn);
        }
    }

    /// The same without the slot.
    @Proof(uses = {CloseClocks.class, SlotEndsInTime.class})
    record KeepsUpInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return isLive(replica) && needs(slotOf(replica));
        }

        @Override
        public long due() {
            return slotEnd(slotOf(replica));
        }
    }

    /// When the time of a slot starts, the earlier ones are proposed for and executed.
    @Proof(
            uses = {
                Synchrony.class,
                CloseClocks.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                FirstSlotIsLeast.class,
                CatchesUpInTime.class,
                KeepsUpInTime.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class, SpanGrows.class})
    record ReachesInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotTimes, Timed {
        @Override
        public boolean holds() {
            return !(needs(opn) && isLive(replica) && slotOf(replica) < opn)
                    || now(leader, time) <= slotStart(opn);
        }
    }

    /// While a request is overdue, a live leader executes the nth slot of its view within 2 periods,
    /// 5 delays and n slot times of the start of its view timer. That holds up to its first own
    /// batch, unless some replica leaves the view or the slot numbers run out.
    @Proof(
            uses = {
                CloseClocks.class,
                FirstSlotIsLeast.class,
                LogsAreBounded.class,
                CatchesUpInTime.class,
                KeepsUpInTime.class
            },
            contracts = {SpanIsNotNegative.class, SpanGrows.class},
            set = {"scheduler=free", "fair=true"},
            witness = LivenessTerms.TIMELY_VIEW)
    record ViewExecutesInTime(
            At<Replica> leader,
            @In("positions") long first,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return hasBegun()
                    && isOverdue(leader)
                    && !hasExecutedNewBatch(leader, proposals)
                    && isUsable(executed(leader), bounds);
        }

        @Override
        public long due() {
            return slotEnd(Math.max(first, executed(leader)));
        }
    }
}
