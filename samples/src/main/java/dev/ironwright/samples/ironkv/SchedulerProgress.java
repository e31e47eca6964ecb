package dev.ironwright.samples.ironkv;

import static dev.ironwright.samples.ironkv.ChannelLemmas.channel;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.samples.ironkv.ChannelLemmas.RetainedIsDelegate;
import dev.ironwright.samples.ironkv.HostActions.NoReceive;
import dev.ironwright.samples.ironkv.HostActions.ProcessReceivedPacket;
import dev.ironwright.samples.ironkv.HostActions.TimeoutReceive;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;
import dev.ironwright.samples.ironkv.Scheduler.Turn;

/// With either scheduler, a server listens and retransmits infinitely often.
@ProofOnly
interface SchedulerProgress {

    /// Returns whether a server has reached its limit on delegations, where it may block forever.
    static boolean isFull(At<Host> host, Bounds bounds) {
        return host.state().numDelegations() >= bounds.maxDelegations() - 2;
    }

    static boolean mayTake(int action, At<Host> host, Bounds bounds) {
        return bounds.scheduler().allows(host.state().turn(), action);
    }

    /// The scheduler's counters are in range, and a message is buffered only until the next turn to
    /// process it.
    @Proof
    record TurnIsValid(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var turn = host.state().turn();
            return 0 <= turn.nextActionIndex()
                    && turn.nextActionIndex() < Scheduler.ACTION_COUNT
                    && 0 <= turn.resendCount()
                    && turn.resendCount() < bounds.resendEvery()
                    && (host.state().receivedPacket().isEmpty()
                            || mayTake(Turn.PROCESS, host, bounds)
                            || isFull(host, bounds));
        }
    }

    /// The turn to receive ends, even if no packet arrives.
    @Proof(uses = TurnIsValid.class, set = "lossy=true")
    @Helpful(TimeoutReceive.class)
    record ReceivingEnds(At<Host> host, Bounds bounds) implements Recurs {
        @Override
        public boolean holds() {
            return mayTake(Turn.PROCESS, host, bounds) || mayTake(Turn.RESEND, host, bounds);
        }
    }

    /// The turn to process ends too.
    @Proof(
            uses = {TurnIsValid.class, ReceivingEnds.class},
            set = "lossy=true")
    @Helpful(ProcessReceivedPacket.class)
    record ResendIsScheduled(At<Host> host, Bounds bounds) implements Recurs {
        @Override
        public boolean holds() {
            return mayTake(Turn.RESEND, host, bounds);
        }
    }

    /// The free scheduler empties the buffer.
    @Proof(set = "lossy=true")
    @Helpful(ProcessReceivedPacket.class)
    record BufferEmpties(At<Host> host, Bounds bounds) implements Recurs {
        @Override
        public boolean holds() {
            return bounds.scheduler() != Scheduler.FREE
                    || host.state().receivedPacket().isEmpty()
                    || isFull(host, bounds);
        }
    }

    /// A server is ready for another packet, unless it has reached its limit on delegations.
    @Proof(
            uses = {TurnIsValid.class, ResendIsScheduled.class, BufferEmpties.class},
            set = "lossy=true")
    @Helpful(NoReceive.class)
    record HostListens(At<Host> host, Bounds bounds) implements Recurs {
        @Override
        public boolean holds() {
            return host.state().receivedPacket().isEmpty() && mayTake(Turn.RECEIVE, host, bounds)
                    || isFull(host, bounds);
        }
    }

    /// All messages that one server retains for another are in flight.
    @Proof(
            uses = {TurnIsValid.class, RetainedIsDelegate.class, ResendIsScheduled.class},
            set = "lossy=true")
    @Helpful(NoReceive.class)
    record RetainedIsResent(
            At<Host> sender, At<Host> receiver, Packets<SingleMessage> sent, Bounds bounds)
            implements Recurs {
        @Override
        public boolean holds() {
            return channel(sender, receiver).unAcked().stream().allMatch(this::isInFlight);
        }

        /// Naming the kind of the message spares the solver from comparing the ten other kinds.
        private boolean isInFlight(SingleMessage message) {
            return message.m() instanceof Delegate delegate
                    && sent.all()
                            .contains(
                                    new Packet<>(
                                            sender.id(),
                                            receiver.id(),
                                            new SingleMessage(
                                                    message.seqno(), message.dst(), delegate)));
        }

        @Rank
        int roundsLeft() {
            return bounds.resendEvery() - sender.state().turn().resendCount();
        }
    }
}
