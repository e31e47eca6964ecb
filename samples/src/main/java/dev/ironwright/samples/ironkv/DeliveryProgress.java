package dev.ironwright.samples.ironkv;

import static dev.ironwright.samples.ironkv.ChannelLemmas.accepted;
import static dev.ironwright.samples.ironkv.ChannelLemmas.channel;
import static dev.ironwright.samples.ironkv.ChannelLemmas.travels;
import static dev.ironwright.samples.ironkv.SchedulerProgress.isFull;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironkv.ChannelLemmas.AckIsForAccepted;
import dev.ironwright.samples.ironkv.ChannelLemmas.AckedWasAccepted;
import dev.ironwright.samples.ironkv.DeliveryInvariants.AckListsInv;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;
import dev.ironwright.samples.ironkv.SchedulerProgress.HostListens;
import dev.ironwright.samples.ironkv.SchedulerProgress.RetainedIsResent;
import dev.ironwright.samples.ironkv.SchedulerProgress.TurnIsValid;

/// IronFleet's theorem of reliable transmission: on a fair lossy network, every message between two
/// servers is accepted and acknowledged. It holds for both schedulers and any other traffic.
@ProofOnly
interface DeliveryProgress {

    /// The sequence number of the message. A proof covers every number.
    @Opaque(arbitrary = true)
    static int seqno() {
        return 1;
    }

    /// Returns whether a packet carries the message that its sender retains for a sequence number.
    /// That is a delegation, and naming its kind keeps the solver's queries small.
    static boolean isRetained(
            Packet<SingleMessage> packet, int seqno, At<Host> sender, At<Host> receiver) {
        var channel = channel(sender, receiver);
        int index = seqno - channel.numPacketsAcked() - 1;
        var message = packet.message();
        return message.m() instanceof Delegate delegate
                && travels(packet, sender, receiver)
                && 0 <= index
                && index < channel.unAcked().size()
                && channel.unAcked()
                        .get(index)
                        .equals(new SingleMessage(message.seqno(), message.dst(), delegate));
    }

    /// A server accepts every message that another has sent to it, unless it reaches its limit on
    /// delegations.
    @Proof(
            uses = {
                RetainedIsResent.class,
                HostListens.class,
                TurnIsValid.class,
                AckListsInv.class,
                AckIsForAccepted.class,
                AckedWasAccepted.class
            },
            set = "lossy=true")
    record EveryMessageIsDelivered(At<Host> sender, At<Host> receiver, Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            return channel(sender, receiver).highestSeqno() >= seqno();
        }

        @Override
        public boolean to() {
            return accepted(sender, receiver) >= seqno() || isFull(receiver, bounds);
        }

        @Helpful
        boolean helps(Packet<SingleMessage> packet) {
            return isRetained(packet, accepted(sender, receiver) + 1, sender, receiver);
        }

        @Rank
        int messagesLeft() {
            return Math.max(0, seqno() - accepted(sender, receiver));
        }
    }

    /// A receiver acknowledges each duplicate, so the acknowledgement is in flight until it arrives.
    @Proof(
            uses = {
                RetainedIsResent.class,
                HostListens.class,
                EveryMessageIsDelivered.class,
                TurnIsValid.class,
                AckListsInv.class,
                AckIsForAccepted.class,
                AckedWasAccepted.class
            },
            set = "lossy=true")
    record AckIsResent(At<Host> sender, At<Host> receiver, Packets<Ack> acks, Bounds bounds)
            implements Recurs {
        @Override
        public boolean holds() {
            return channel(sender, receiver).highestSeqno() < seqno()
                    || channel(sender, receiver).numPacketsAcked() >= seqno()
                    || isFull(receiver, bounds)
                    || acks.all()
                            .contains(new Packet<>(receiver.id(), sender.id(), new Ack(seqno())));
        }

        @Helpful
        boolean helps(Packet<SingleMessage> packet) {
            return isRetained(packet, seqno(), sender, receiver);
        }
    }

    /// A sender learns of each delivery, unless either server reaches its limit on delegations.
    @Proof(
            uses = {
                AckIsResent.class,
                HostListens.class,
                TurnIsValid.class,
                AckListsInv.class,
                AckIsForAccepted.class,
                AckedWasAccepted.class
            },
            set = "lossy=true")
    @When("acks")
    record EveryDeliveryIsAcknowledged(At<Host> sender, At<Host> receiver, Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            return channel(sender, receiver).highestSeqno() >= seqno();
        }

        @Override
        public boolean to() {
            return channel(sender, receiver).numPacketsAcked() >= seqno()
                    || isFull(sender, bounds)
                    || isFull(receiver, bounds);
        }

        @Helpful
        boolean helps(Packet<Ack> ack) {
            return travels(ack, receiver, sender) && ack.message().seqno() == seqno();
        }
    }
}
