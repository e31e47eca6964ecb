package dev.ironwright.prover.validation;

import com.google.common.collect.Comparators;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.SymbolicCollection;

import java.util.Comparator;
import java.util.List;

/// Reads the channels of an ordered network from an interpretation.
final class QueueContents {
    /// The index of the stamp in the rank of an arbitrary packet.
    private static final int STAMP = 1;

    private record Entry(Packet<?> packet, List<Long> rank) {}

    private QueueContents() {}

    /// Returns the condition that a state has the channels of an arbitrary one, whose stamps are
    /// the positions of its packets.
    static Term areEqual(TransitionSystem system, SymbolicState state, SymbolicState encoded) {
        var packets = system.queued(state, Message.class);
        var expected = system.queued(encoded, Message.class);
        SymbolicCollection.Condition isExpected =
                element -> {
                    var packet = QueuedPacket.of(element);
                    var position =
                            QueuedPacket.countOf(
                                    packets.filter(it -> QueuedPacket.of(it).precedes(packet)));
                    return expected.anyMatch(it ->
                            Terms.and(
                                    Equality.of(QueuedPacket.of(it).packet(), packet.packet()),
                                    Terms.equal(QueuedPacket.of(it).rank().get(STAMP), position)));
                };
        return Terms.and(
                Terms.equal(QueuedPacket.countOf(packets), QueuedPacket.countOf(expected)),
                packets.allMatch(isExpected));
    }

    /// Returns the packets of a state, those of each channel in their order.
    static List<Packet<?>> packetsIn(
            TransitionSystem system, SymbolicState state, ValueDecoder decoder) {
        var entries =
                decoder.map(
                        system.queued(state, Message.class),
                        it ->
                                new Entry(
                                        (Packet<?>) decoder.decode(QueuedPacket.of(it).packet()),
                                        Values.map(
                                                QueuedPacket.of(it).rank(),
                                                decoder.interpretation()::evaluate)));
        return entries.stream()
                .distinct()
                .sorted(
                        Comparator.<Entry, HostId>comparing(it -> it.packet.source())
                                .thenComparing(it -> it.packet.destination())
                                .thenComparing(
                                        Entry::rank,
                                        Comparators.lexicographical(
                                                Comparator.<Long>naturalOrder())))
                .<Packet<?>>map(Entry::packet)
                .toList();
    }
}
