package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;
import dev.ironwright.samples.ironkv.KvMessage.Redirect;
import dev.ironwright.samples.ironkv.KvMessage.Shard;

/// Reachability goals that keep IronKV's invariants from holding vacuously.
interface Goals {

    /// A range moves from one host to another, and from that one to a third or back.
    @When("canMoveRangeTwice")
    record RangeMovesTwice(
            Packet<SingleMessage> first, Packet<SingleMessage> second, At<Host> owner, int key)
            implements Reachable {
        @Override
        public boolean holds() {
            return first.message().m() instanceof Delegate initial
                    && second.message().m() instanceof Delegate secondDelegate
                    && initial.range().contains(key)
                    && secondDelegate.range().contains(key)
                    && first.destination().equals(second.source())
                    && second.destination().equals(owner.id())
                    && owner.state().owns(owner.id(), key)
                    && owner.state().numDelegations() > 1;
        }
    }

    /// A host other than the initial owner stores a value.
    @When("canMoveValues")
    record ValueMoves(At<Host> owner, int key) implements Reachable {
        @Override
        public boolean holds() {
            return owner.id().index() > 0 && owner.state().h().contains(key);
        }
    }

    /// Two different hosts each own a key.
    @When("canSplitKeys")
    record KeysAreShared(
            At<Host> one, At<Host> other, @In("keys") int key, @In("keys") int otherKey)
            implements Reachable {
        @Override
        public boolean holds() {
            return !one.id().equals(other.id())
                    && one.state().owns(one.id(), key)
                    && other.state().owns(other.id(), otherKey);
        }
    }

    /// A client follows a redirect and receives its reply.
    @When("redirectsClients")
    record RedirectedClientSucceeds(At<Client> client) implements Reachable {
        @Override
        public boolean holds() {
            return client.state().redirects() > 0 && client.state().waiting().isEmpty();
        }
    }

    /// A host sends a client to another host, which does not own the key yet.
    @When("canShardDuringRequests")
    record RedirectRunsAhead(Packet<SingleMessage> packet, At<Host> host) implements Reachable {
        @Override
        public boolean holds() {
            return packet.message().m() instanceof Redirect(int key, var owner)
                    && owner.equals(host.id())
                    && !host.state().owns(owner, key);
        }
    }

    /// A host has received a request and dropped it without replying.
    @When("canDropRequests")
    record RequestIsIgnored(At<Host> host, At<Client> client) implements Reachable {
        @Override
        public boolean holds() {
            var sd = host.state().sd();
            return host.state().receivedPacket().isEmpty()
                    && sd.tombstone(client.id()) > sd.ackState(client.id()).highestSeqno();
        }
    }

    /// A host ignores a duplicate `Delegate` message for a range that it no longer owns.
    @When("remembersDeliveries")
    record DuplicateDelegateIsHarmless(Deliveries deliveries, At<Host> host, int key)
            implements Reachable {
        @Override
        public boolean holds() {
            return deliveries.again().stream()
                    .anyMatch(packet ->
                            packet.message() instanceof SingleMessage message
                                    && message.m() instanceof Delegate delegate
                                    && delegate.range().contains(key)
                                    && packet.destination().equals(host.id())
                                    && !host.state().owns(host.id(), key));
        }
    }

    /// A cumulative acknowledgement covers a message whose own acknowledgement never arrived.
    @When("remembersDeliveries")
    record AckCoversSeveral(Deliveries deliveries, Packet<Ack> ack) implements Reachable {
        @Override
        public boolean holds() {
            int seqno = ack.message().seqno();
            var before = new Packet<>(ack.source(), ack.destination(), new Ack(seqno - 1));
            return seqno > 1
                    && deliveries.once().contains(ack)
                    && !deliveries.once().contains(before);
        }
    }

    /// A host reaches `maxDelegations` and blocks permanently.
    @When("runsOutOfDelegations")
    record HostIsFull(At<Host> host, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var bufferedMessage = host.state().receivedPacket().map(packet -> packet.message().m());
            return bufferedMessage
                            .filter(m -> m instanceof Delegate || m instanceof Shard)
                            .isPresent()
                    && host.state().numDelegations() == bounds.maxDelegations() - 2;
        }
    }

    /// A host runs out of sequence numbers and counts a delegation that it could not send.
    @When("runsOutOfSeqnos")
    record SeqnosAreExhausted(At<Host> host, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var sd = host.state().sd();
            int delegateCount =
                    bounds.servers().stream()
                            .mapToInt(other ->
                                    sd.ackState(other).highestSeqno() + sd.tombstone(other))
                            .sum();
            return host.state().numDelegations() > 1 + delegateCount;
        }
    }

    /// A host retransmits an unacknowledged `Delegate` message.
    @When("remembersDeliveries")
    record DelegateIsSentAgain(Deliveries deliveries) implements Reachable {
        @Override
        public boolean holds() {
            return deliveries.resent().stream()
                    .anyMatch(packet ->
                            packet.message() instanceof SingleMessage message
                                    && message.m() instanceof Delegate);
        }
    }

    /// A host ignores a `Delegate` message forged by the administrator.
    @When("canForgeDelegates")
    record ForgedDelegateIsIgnored(At<Host> host, Packet<SingleMessage> packet)
            implements Reachable {
        @Override
        public boolean holds() {
            return packet.destination().equals(host.id())
                    && packet.message().m() instanceof Delegate
                    && packet.source().role().equals("administrator")
                    && host.state().sd().tombstone(packet.source()) == packet.message().seqno()
                    && host.state().receivedPacket().isEmpty()
                    && host.state().numDelegations() == 1;
        }
    }
}
