package dev.ironwright.explorer.reference;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multisets;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The reference model of packets in flight: a set, a multiset or FIFO queues, depending on the
/// network.
sealed interface Wire {

    /// Returns a network without packets.
    static Wire empty(Network network) {
        return switch (network) {
            case UNORDERED_DUPLICATING -> new PacketSet(ImmutableSet.of());
            case UNORDERED, UNORDERED_LOSSY -> new PacketMultiset(ImmutableMultiset.of());
            case ORDERED, ORDERED_LOSSY, CONNECTIONS -> new Queues(Map.of());
        };
    }

    /// Returns all packets, including duplicates, in queue order if the network is ordered.
    List<Packet<?>> packets();

    /// Returns the distinct packets that could be received next.
    List<Packet<?>> deliverable();

    /// Returns the network after sending these packets in this order.
    Wire with(List<Packet<?>> sent);

    /// Returns the network after receiving one of the [#deliverable] packets.
    Wire without(Packet<?> received);

    /// Returns the possible losses: one per distinct packet, or per position in a queue.
    List<Loss> losses();

    /// The loss of a packet, and the resulting network.
    record Loss(Step.Drop drop, Wire rest) {}

    /// Returns the possible duplications, one for each possible loss.
    List<Duplication> duplications();

    /// The duplication of a packet, and the resulting network.
    record Duplication(Step.Duplicate duplicate, Wire all) {}

    /// The set of all packets ever sent. A lost packet is one that is never received.
    record PacketSet(ImmutableSet<Packet<?>> set) implements Wire {

        @Override
        public List<Packet<?>> packets() {
            return set.asList();
        }

        @Override
        public List<Packet<?>> deliverable() {
            return set.asList();
        }

        @Override
        public Wire with(List<Packet<?>> sent) {
            return sent.isEmpty()
                    ? this
                    : new PacketSet(
                            ImmutableSet.<Packet<?>>builder().addAll(set).addAll(sent).build());
        }

        @Override
        public Wire without(Packet<?> received) {
            return this;
        }

        @Override
        public List<Loss> losses() {
            return List.of();
        }

        @Override
        public List<Duplication> duplications() {
            return List.of();
        }
    }

    /// The multiset of packets in flight. Receiving removes one copy.
    record PacketMultiset(ImmutableMultiset<Packet<?>> bag) implements Wire {

        @Override
        public List<Packet<?>> packets() {
            return bag.asList();
        }

        @Override
        public List<Packet<?>> deliverable() {
            return bag.elementSet().asList();
        }

        @Override
        public Wire with(List<Packet<?>> sent) {
            return sent.isEmpty()
                    ? this
                    : new PacketMultiset(
                            ImmutableMultiset.<Packet<?>>builder()
                                    .addAll(bag)
                                    .addAll(sent)
                                    .build());
        }

        @Override
        public Wire without(Packet<?> received) {
            return new PacketMultiset(
                    ImmutableMultiset.copyOf(
                            Multisets.difference(bag, ImmutableMultiset.of(received))));
        }

        @Override
        public List<Loss> losses() {
            return deliverable().stream()
                    .map(packet -> new Loss(new Step.Drop(packet, 0), without(packet)))
                    .toList();
        }

        @Override
        public List<Duplication> duplications() {
            return deliverable().stream()
                    .map(p -> new Duplication(new Step.Duplicate(p, 0), with(List.of(p))))
                    .toList();
        }
    }

    /// A queue from each host to each other; only the oldest packet of each can be received.
    record Queues(Map<Route, List<Packet<?>>> queues) implements Wire {

        /// The source and destination of a queue.
        record Route(HostId source, HostId destination) {
            static Route of(Packet<?> packet) {
                return new Route(packet.source(), packet.destination());
            }
        }

        @Override
        public List<Packet<?>> packets() {
            return queues.values().stream().<Packet<?>>flatMap(List::stream).toList();
        }

        @Override
        public List<Packet<?>> deliverable() {
            return queues.values().stream().<Packet<?>>map(List::getFirst).toList();
        }

        @Override
        public Wire with(List<Packet<?>> sent) {
            if (sent.isEmpty()) {
                return this;
            }
            var longer = new HashMap<>(queues);
            for (var packet : sent) {
                longer.merge(
                        Route.of(packet),
                        List.of(packet),
                        (queue, last) ->
                                ImmutableList.<Packet<?>>builder()
                                        .addAll(queue)
                                        .addAll(last)
                                        .build());
            }
            return new Queues(longer);
        }

        @Override
        public Wire without(Packet<?> received) {
            return without(Route.of(received), 0);
        }

        /// Returns the network without the packet at the given position. Empty queues are
        /// removed, so that equal networks have equal maps.
        private Wire without(Route route, int position) {
            var shorter = new HashMap<>(queues);
            var queue = new ArrayList<>(queues.get(route));
            queue.remove(position);
            if (queue.isEmpty()) {
                shorter.remove(route);
            } else {
                shorter.put(route, List.copyOf(queue));
            }
            return new Queues(shorter);
        }

        @Override
        public List<Loss> losses() {
            var all = new ArrayList<Loss>();
            queues.forEach((route, queue) -> {
                for (int i = 0; i < queue.size(); i++) {
                    all.add(new Loss(new Step.Drop(queue.get(i), i), without(route, i)));
                }
            });
            return all;
        }

        @Override
        public List<Duplication> duplications() {
            var all = new ArrayList<Duplication>();
            queues.forEach((route, queue) -> {
                for (int i = 0; i < queue.size(); i++) {
                    var longer = new ArrayList<>(queue);
                    longer.add(i, queue.get(i));
                    var updatedQueues = new HashMap<>(queues);
                    updatedQueues.put(route, List.copyOf(longer));
                    all.add(
                            new Duplication(
                                    new Step.Duplicate(queue.get(i), i),
                                    new Queues(updatedQueues)));
                }
            });
            return all;
        }
    }
}
