package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.collect.ObservedList;
import dev.ironwright.protocols.internal.collect.SearchableList;
import dev.ironwright.protocols.internal.collect.StableSet;

import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// All packets of type `M` in the network at once, for a [Claim] that counts them, as for a quorum.
///
/// Equal packets are listed once; [PacketCopies] lists every copy.
///
/// @param all each once, in a fixed order: by source, then by destination
public record Packets<M extends Message>(List<Packet<M>> all) implements Iterable<Packet<M>> {

    public Packets {
        all = all instanceof ObservedList ? all : List.copyOf(all);
    }

    @Override
    public Iterator<Packet<M>> iterator() {
        return all.iterator();
    }

    public Stream<Packet<M>> stream() {
        return all.stream();
    }

    public Stream<M> messages() {
        return all.stream().map(Packet::message);
    }

    public int size() {
        return all.size();
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /// Returns the distinct senders of matching messages, for example to count a quorum.
    public Set<HostId> sources(Predicate<? super M> messageFilter) {
        if (all instanceof SearchableList searchable) {
            return searchable.setOf(
                    stream()
                            .filter(packet -> messageFilter.test(packet.message()))
                            .map(Packet::source));
        }
        var sources = new TreeSet<HostId>();
        all.stream()
                .filter(packet -> messageFilter.test(packet.message()))
                .forEach(packet -> sources.add(packet.source()));
        return StableSet.copyOf(sources);
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
