package dev.ironwright.protocols;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/// All packets of type `M` in flight, including equal ones, for a [Claim] that counts copies.
///
/// A duplicating network stores a set of packets, so there each packet appears once.
///
/// @param all ordered by source, then by destination
public record PacketCopies<M extends Message>(List<Packet<M>> all) implements Iterable<Packet<M>> {

    public PacketCopies {
        all = List.copyOf(all);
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

    /// Returns the number of copies of a packet.
    public int count(Packet<?> packet) {
        return Collections.frequency(all, packet);
    }

    /// Returns the same packets with equal ones listed once.
    public Packets<M> distinct() {
        return new Packets<>(all.stream().distinct().toList());
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
