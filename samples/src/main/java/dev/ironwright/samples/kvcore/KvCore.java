package dev.ironwright.samples.kvcore;

import static dev.ironwright.protocols.Values.mapOf;
import static dev.ironwright.protocols.Values.put;
import static dev.ironwright.protocols.Values.range;
import static dev.ironwright.protocols.Values.remove;
import static dev.ironwright.protocols.Values.restrict;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Exploring;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Triggered;
import dev.ironwright.protocols.When;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The core of IronKV. Hosts delegate ranges of keys, with their values, over numbered channels
/// that acknowledge and retransmit. There are no clients: an owner writes on its own.
public final class KvCore implements Protocol<KvCore.Bounds> {

    /// The bounds of the search.
    ///
    /// @param maxSeqno the number of delegations from one host to another
    public record Bounds(
            @Default("2") @Range(min = 1) int hosts,
            @Default("2") @Range(min = 1) int keyCount,
            @Default("1") @Range(min = 1) int valueCount,
            @Default("1") @Exploring("30") @Range(min = 1) int maxSeqno) {
        boolean hasPeers() {
            return hosts > 1;
        }

        List<Integer> keys() {
            return range(0, keyCount - 1);
        }

        List<Integer> values() {
            return range(0, valueCount - 1);
        }
    }

    /// Hands over the keys from `low` to `high`, inclusive.
    public record Delegate(int seqno, int low, int high, Map<Integer, Integer> table)
            implements Message {
        boolean covers(int key) {
            return low <= key && key <= high;
        }
    }

    /// Acknowledges the delegations up to a sequence number.
    public record Ack(int seqno) implements Message {}

    /// The last number sent to one host, and the unacknowledged messages by number.
    public record Channel(int last, Map<Integer, Delegate> unacked) {}

    /// The state of a host.
    ///
    /// @param owners the last known owner of each key, which is the first host by default
    /// @param received the last sequence number from each sender
    public record Host(
            Map<Integer, HostId> owners,
            Map<Integer, Integer> table,
            Map<HostId, Integer> received,
            Map<HostId, Channel> channels)
            implements Copyable<Host> {
        HostId owner(int key) {
            return owners.getOrDefault(key, HostId.of(Host.class, 0));
        }

        int lastSeqnoFrom(HostId source) {
            return received.getOrDefault(source, 0);
        }

        Channel channelTo(HostId destination) {
            return channels.getOrDefault(destination, new Channel(0, Map.of()));
        }

        Host withOwner(Delegate range, HostId owner, Bounds bounds) {
            return with(
                    Host::owners, mapOf(bounds.keys(), k -> range.covers(k) ? owner : owner(k)));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var initialHost = new Host(Map.of(), Map.of(), Map.of(), Map.of());
        return new Setup()
                .hosts(Host.class, bounds.hosts(), _ -> Outcome.to(initialHost))
                .ghost(new Written(Map.of()))
                .over(Network.UNORDERED_DUPLICATING)
                .mayStop();
    }

    /// An owner writes a value.
    public record Put(int key, int value) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!self.owner(key).equals(at.self())) return skip("does not own the key");
            return to(self.with(Host::table, put(self.table, key, value)));
        }
    }

    /// An owner deletes a value.
    public record Remove(int key) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!self.owner(key).equals(at.self())) return skip("does not own the key");
            return to(self.with(Host::table, remove(self.table, key)));
        }
    }

    /// An owner delegates a range of keys to another host.
    public record Shard(@In("keys") int low, @In("keys") int high, HostId host, Bounds bounds)
            implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (low > high || host.equals(at.self())) return skip("no key would change owner");
            var channel = self.channelTo(host);
            if (channel.last == bounds.maxSeqno) return skip("has used all sequence numbers");
            int seqno = channel.last + 1;
            var movedEntries = restrict(self.table, key -> low <= key && key <= high);
            var message = new Delegate(seqno, low, high, movedEntries);
            if (!bounds.keys().stream()
                    .filter(message::covers)
                    .allMatch(key -> self.owner(key).equals(at.self()))) {
                return skip("does not own the range");
            }
            var nextChannel = new Channel(seqno, put(channel.unacked, seqno, message));
            return to(self.withOwner(message, host, bounds)
                            .with(Host::table, restrict(self.table, key -> !message.covers(key)))
                            .with(Host::channels, put(self.channels, host, nextChannel)))
                    .send(host, message);
        }
    }

    /// A host applies the next delegation from a sender, or acknowledges a duplicate again.
    public record ReceiveDelegate(Bounds bounds) implements Receive<Host, Delegate> {
        @Override
        public Outcome<Host> step(Host self, Packet<Delegate> in, Local at) {
            var message = in.message();
            int last = self.lastSeqnoFrom(in.source());
            if (message.seqno > last + 1) return skip("an earlier message is missing");
            if (message.seqno <= last) return to(self).send(in.source(), new Ack(message.seqno));
            var table = new HashMap<>(self.table);
            table.putAll(message.table);
            return to(self.withOwner(message, at.self(), bounds)
                            .with(Host::table, Map.copyOf(table))
                            .with(Host::received, put(self.received, in.source(), message.seqno)))
                    .send(in.source(), new Ack(message.seqno));
        }
    }

    /// A sender discards the acknowledged delegations.
    public record ReceiveAck() implements Receive<Host, Ack> {
        @Override
        public Outcome<Host> step(Host self, Packet<Ack> in, Local at) {
            var channel = self.channelTo(in.source());
            var nextChannel =
                    new Channel(
                            channel.last, restrict(channel.unacked, n -> n > in.message().seqno));
            return to(self.with(Host::channels, put(self.channels, in.source(), nextChannel)));
        }
    }

    /// A sender retransmits its unacknowledged delegations.
    @Triggered(Trigger.TIMEOUT)
    public record Resend(HostId host) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            var move = to(self);
            for (var message : self.channelTo(host).unacked.values()) {
                move = move.send(host, message);
            }
            return move;
        }
    }

    static boolean owns(At<Host> host, int key) {
        return host.state().owner(key).equals(host.id());
    }

    static boolean isUnreceived(Packet<Delegate> packet, Hosts<Host> hosts) {
        return packet.message().seqno
                > hosts.state(packet.destination()).lastSeqnoFrom(packet.source());
    }

    static boolean carriesKeyInFlight(Packet<Delegate> packet, int key, Hosts<Host> hosts) {
        return packet.message().covers(key) && isUnreceived(packet, hosts);
    }

    /// Each key has an owner, or is in an unreceived delegation.
    public record NoKeyIsLost(int key, Hosts<Host> hosts, Packets<Delegate> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return hosts.stream().anyMatch(host -> owns(host, key))
                    || sent.stream().anyMatch(packet -> carriesKeyInFlight(packet, key, hosts));
        }
    }

    /// No key has two owners.
    public record OneOwner(int key, At<Host> one, At<Host> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id()) || !owns(one, key) || !owns(other, key);
        }
    }

    /// A key in an unreceived delegation has no owner.
    public record KeyInFlightHasNoOwner(int key, Packet<Delegate> packet, Hosts<Host> hosts)
            implements Invariant {
        @Override
        public boolean holds() {
            return !carriesKeyInFlight(packet, key, hosts)
                    || hosts.stream().noneMatch(host -> owns(host, key));
        }
    }

    /// No key is in two unreceived delegations.
    public record OneDelegationPerKey(
            int key, Packet<Delegate> one, Packet<Delegate> other, Hosts<Host> hosts)
            implements Invariant {
        @Override
        public boolean holds() {
            return !carriesKeyInFlight(one, key, hosts)
                    || !carriesKeyInFlight(other, key, hosts)
                    || one.equals(other);
        }
    }

    /// The sender can retransmit each unreceived delegation.
    public record UnreceivedIsKept(Packet<Delegate> packet, Hosts<Host> hosts)
            implements Invariant {
        @Override
        public boolean holds() {
            var unacked = hosts.state(packet.source()).channelTo(packet.destination()).unacked;
            return !isUnreceived(packet, hosts) || unacked.containsKey(packet.message().seqno);
        }
    }

    /// The map that results from all writes, wherever they were executed.
    public record Written(Map<Integer, Integer> map) implements Ghost<Written> {
        @Override
        public Written after(HostStep step) {
            if (step.action() instanceof Put(int key, int value))
                return new Written(put(map, key, value));
            return step.action() instanceof Remove(int key) ? new Written(remove(map, key)) : this;
        }
    }

    /// The writes are those of one map. The next two claims tie the stored values to it.
    public record RefinesOneMap(Written written, Bounds bounds)
            implements Refinement<MapSpec.State> {
        @Override
        public Specified specification() {
            return new MapSpec().within(bounds);
        }

        @Override
        public MapSpec.State abstraction() {
            return new MapSpec.State(written.map);
        }
    }

    /// An unreceived delegation has the values in the one map.
    public record DelegationMatchesSpec(
            int key, Packet<Delegate> packet, Hosts<Host> hosts, MapSpec.State all)
            implements Invariant {
        @Override
        public boolean holds() {
            return !carriesKeyInFlight(packet, key, hosts)
                    || Objects.equals(packet.message().table.get(key), all.map().get(key));
        }
    }

    /// A read at the owner returns the value in the one map.
    public record OwnerMatchesSpec(int key, At<Host> host, MapSpec.State all) implements Invariant {
        @Override
        public boolean holds() {
            return !owns(host, key)
                    || Objects.equals(host.state().table.get(key), all.map().get(key));
        }
    }

    /// A host other than the first stores a value.
    @When("hasPeers")
    public record ValueMoves(At<Host> host) implements Reachable {
        @Override
        public boolean holds() {
            return host.id().index() > 0 && !host.state().table.isEmpty();
        }
    }
}
