package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.When;

import java.util.stream.IntStream;

/// Invariants for exactly-once, in-order delivery between hosts. Most names are IronFleet's.
interface DeliveryInvariants {

    /// A destination's unacknowledged messages are addressed to it and numbered consecutively
    /// after the last acknowledged one.
    record AckListsInv(At<Host> host, HostId destination) implements Invariant {
        @Override
        public boolean holds() {
            var state = host.state().sd().ackState(destination);
            var unAcked = state.unAcked();
            return unAcked.stream().allMatch(message -> message.dst().equals(destination))
                    && IntStream.range(0, unAcked.size())
                            .allMatch(
                                    i -> unAcked.get(i).seqno() == state.numPacketsAcked() + 1 + i);
        }
    }

    /// Every unacknowledged message is already in the network.
    @When("hasDuplicatingNetwork")
    record UnAckedListInNetwork(At<Host> host, Packets<SingleMessage> sent) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().sd().unAcked().stream()
                    .map(message -> new Packet<>(host.id(), message.dst(), message))
                    .allMatch(sent.all()::contains);
        }
    }

    /// A host's buffered packet was actually sent to that host.
    @When("hasDuplicatingNetwork")
    record BufferedPacketsInv(At<Host> host, Packets<SingleMessage> sent) implements Invariant {
        @Override
        public boolean holds() {
            return host.state()
                    .receivedPacket()
                    .map(packet ->
                            packet.destination().equals(host.id()) && sent.all().contains(packet))
                    .orElse(true);
        }
    }

    /// A message's `dst` field matches its packet's destination.
    record DestinationsConsistent(Packet<SingleMessage> packet) implements Invariant {
        @Override
        public boolean holds() {
            return packet.message().dst().equals(packet.destination());
        }
    }

    /// Sequence numbers are unique for each sender and destination.
    record PacketsHaveSenderUniqueSeqnos(Packet<SingleMessage> one, Packet<SingleMessage> other)
            implements Invariant {
        @Override
        public boolean holds() {
            return !one.source().equals(other.source())
                    || !one.destination().equals(other.destination())
                    || one.message().seqno() != other.message().seqno()
                    || one.equals(other);
        }
    }

    /// No message has a sequence number that its sender has not yet assigned.
    record NoPacketContainsUnsentSeqno(
            Packet<SingleMessage> packet, At<Host> sender, Packets<Ack> acks) implements Invariant {
        @Override
        public boolean holds() {
            return !packet.source().equals(sender.id())
                    || packet.message().seqno()
                            <= sender.state().sd().ackState(packet.destination()).highestSeqno()
                    || hasEndedSession(packet.destination(), sender.id(), acks);
        }
    }

    /// A receiver's highest delivered sequence number never exceeds the sender's highest
    /// assigned one.
    record ReceiverHasCanceledNoUnsentSeqnos(At<Host> sender, At<Host> receiver)
            implements Invariant {
        @Override
        public boolean holds() {
            return receiver.state().sd().tombstone(sender.id())
                    <= sender.state().sd().ackState(receiver.id()).highestSeqno();
        }
    }

    /// A host acknowledges a message only after receiving it and all earlier ones.
    record AcksOnlyWhatWasReceived(Packet<Ack> ack, At<Host> receiver, Packets<Ack> acks)
            implements Invariant {
        @Override
        public boolean holds() {
            return !ack.source().equals(receiver.id())
                    || ack.message().seqno() <= receiver.state().sd().tombstone(ack.destination())
                    || hasEndedSession(ack.destination(), receiver.id(), acks);
        }
    }

    /// A sender retains every message that its destination has not received.
    record UnreceivedIsKept(Packet<SingleMessage> packet, At<Host> sender, At<Host> receiver)
            implements Invariant {
        @Override
        public boolean holds() {
            return !packet.source().equals(sender.id())
                    || !packet.destination().equals(receiver.id())
                    || packet.message().seqno() <= receiver.state().sd().tombstone(sender.id())
                    || sender.state()
                            .sd()
                            .ackState(receiver.id())
                            .unAcked()
                            .contains(packet.message());
        }
    }

    /// A host accepts each source's messages exactly once, in sequence number order.
    record DeliveredOnceAndInOrder(Change<Host> host, HostId source) implements StepInvariant {
        @Override
        public boolean holds() {
            int before = host.before().sd().tombstone(source);
            int after = host.after().sd().tombstone(source);
            var bufferedPacket = host.after().receivedPacket();
            if (bufferedPacket.isEmpty()
                    || bufferedPacket.equals(host.before().receivedPacket())
                    || !bufferedPacket.get().source().equals(source)) {
                boolean isSessionDiscarded =
                        source.role().equals("client")
                                && !host.after().sd().receiveState().containsKey(source)
                                && !host.after().sd().sendState().containsKey(source);
                return after == before || isSessionDiscarded;
            }
            return after == before + 1 && bufferedPacket.get().message().seqno() == after;
        }
    }

    /// Returns whether the client has sent its end-of-session acknowledgement to the host.
    private static boolean hasEndedSession(HostId client, HostId host, Packets<Ack> acks) {
        return acks.all().contains(new Packet<>(client, host, new Ack(Ack.END_OF_SESSION)));
    }
}
