package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.collect.SearchableList;
import dev.ironwright.protocols.internal.collect.StableSet;

import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The packets of type `M` in the network that are addressed to one host.
///
/// As a [Claim] component, it ranges over all hosts. Packets are sorted by source, and then in
/// send order on an ordered network, or otherwise in an arbitrary but fixed order.
///
/// @param host the destination
public record Inbox<M extends Message>(HostId host, List<Packet<M>> packets)
        implements Iterable<Packet<M>> {

    public Inbox {
        packets = packets instanceof SearchableList ? packets : List.copyOf(packets);
    }

    @Override
    public Iterator<Packet<M>> iterator() {
        return packets.iterator();
    }

    /// Returns the packets.
    public Stream<Packet<M>> stream() {
        return packets.stream();
    }

    /// Returns the message of each packet. Call `toList()` for a list.
    public Stream<M> messages() {
        return packets.stream().map(Packet::message);
    }

    /// Returns the number of packets.
    public int size() {
        return packets.size();
    }

    /// Returns true if there is no packet.
    public boolean isEmpty() {
        return packets.isEmpty();
    }

    /// Returns the distinct senders of matching messages, for example to count a quorum.
    public Set<HostId> sources(Predicate<? super M> messageFilter) {
        if (packets instanceof SearchableList searchable) {
            return searchable.setOf(
                    stream()
                            .filter(packet -> messageFilter.test(packet.message()))
                            .map(Packet::source));
        }
        var sources = new TreeSet<HostId>();
        packets.stream()
                .filter(packet -> messageFilter.test(packet.message()))
                .forEach(packet -> sources.add(packet.source()));
        return StableSet.copyOf(sources);
    }
}
