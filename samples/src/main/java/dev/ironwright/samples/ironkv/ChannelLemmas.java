package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironkv.DeliveryLemmas.CountsFromZero;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;

/// Invariants of the channel from one server to another, which hold even if packets are lost.
@ProofOnly
interface ChannelLemmas {

    static boolean isServer(HostId id) {
        return id.role().equals("host");
    }

    static boolean travels(Packet<?> packet, At<Host> source, At<Host> destination) {
        return packet.source().equals(source.id()) && packet.destination().equals(destination.id());
    }

    static AckState channel(At<Host> sender, At<Host> receiver) {
        return sender.state().sd().ackState(receiver.id());
    }

    /// Returns the number of messages that the receiver has accepted from the sender.
    static int accepted(At<Host> sender, At<Host> receiver) {
        return receiver.state().sd().tombstone(sender.id());
    }

    /// Servers send each other only delegations, with positive numbers.
    @Proof(uses = {RetainedIsDelegate.class, BufferedIsDelegate.class, CountsFromZero.class})
    record SentIsDelegate(Packet<SingleMessage> packet) implements Invariant {
        @Override
        public boolean holds() {
            return !isServer(packet.source())
                    || !isServer(packet.destination())
                    || packet.message().seqno() >= 1 && packet.message().m() instanceof Delegate;
        }
    }

    /// A server buffers no request from another server, so it never replies to one.
    @Proof(uses = SentIsDelegate.class)
    record BufferedIsDelegate(At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().receivedPacket().stream()
                    .allMatch(it -> !isServer(it.source()) || it.message().m() instanceof Delegate);
        }
    }

    /// No message that is retained for a server is a large reply, which would not be resent.
    @Proof(uses = {BufferedIsDelegate.class, CountsFromZero.class})
    record RetainedIsDelegate(At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().sd().sendState().entrySet().stream()
                    .allMatch(channel ->
                            channel.getValue().unAcked().stream()
                                    .allMatch(it -> isValid(it, channel.getKey())));
        }

        private static boolean isValid(SingleMessage message, HostId peer) {
            return message.dst().equals(peer)
                    && message.seqno() >= 1
                    && (!isServer(peer) || message.m() instanceof Delegate);
        }
    }

    /// A server acknowledges only accepted messages, and ends no session with another server.
    @Proof(uses = {SentIsDelegate.class, AckedWasAccepted.class, CountsFromZero.class})
    record AckIsForAccepted(Packet<Ack> ack, At<Host> sender, At<Host> receiver)
            implements Invariant {
        @Override
        public boolean holds() {
            int seqno = ack.message().seqno();
            return !travels(ack, receiver, sender)
                    || 1 <= seqno && seqno <= accepted(sender, receiver);
        }
    }

    /// A sender discards only accepted messages.
    @Proof(uses = AckIsForAccepted.class)
    record AckedWasAccepted(At<Host> sender, At<Host> receiver) implements Invariant {
        @Override
        public boolean holds() {
            int acked = channel(sender, receiver).numPacketsAcked();
            return 0 <= acked && acked <= accepted(sender, receiver);
        }
    }
}
