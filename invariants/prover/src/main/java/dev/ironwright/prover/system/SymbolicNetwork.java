package dev.ironwright.prover.system;

import dev.ironwright.protocols.Packet;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The packets in a state. The duplicating network is a relation for each message class, and an
/// unordered one counts copies. An ordered one has [SymbolicQueues], except in a liveness proof,
/// which counts its copies too. Forgetting the order only adds executions.
///
/// @param consumes whether delivery removes a packet
/// @param packetsByClass the packets with one class of message, possibly with repetitions
/// @param copies the number of copies of a packet, if delivery removes them; with queues, it is
///     exact only below 2
public record SymbolicNetwork(
        boolean consumes,
        Function<Class<?>, SymbolicCollection> packetsByClass,
        Function<Value, Term> copies,
        Optional<SymbolicQueues> queues) {
    static final int SOURCE_FIELD = 0;
    static final int DESTINATION_FIELD = 1;
    static final int MESSAGE_FIELD = 2;

    static SymbolicNetwork empty(boolean consumes) {
        return new SymbolicNetwork(
                consumes, _ -> SymbolicCollection.EMPTY, _ -> Terms.ZERO, Optional.empty());
    }

    static SymbolicNetwork of(SymbolicQueues queues) {
        return new SymbolicNetwork(
                true, queues::packetsOf, queues::copiesUpToTwo, Optional.of(queues));
    }

    static SymbolicNetwork arbitrary(boolean consumes, UnknownValues unknowns) {
        return new SymbolicNetwork(
                consumes,
                messageClass -> unknowns.packets(messageClass, consumes),
                packet -> unknowns.copiesOf(messageClassOf(packet), packet),
                Optional.empty());
    }

    public static Class<?> messageClassOf(Value packet) {
        if (packet.field(MESSAGE_FIELD) instanceof Value.Composite message) {
            return message.type();
        }
        throw new UnsupportedConstructException(
                "a message that is not a record", "Wrap it in a record that implements Message.");
    }

    /// Returns the packets that a host's sends create.
    public static SymbolicCollection sentBy(Value hostId, SymbolicCollection sends) {
        return sends.map(
                send -> Value.composite(Packet.class, hostId, send.field(0), send.field(1)));
    }

    /// Records a failure if a destination does not exist. One that opaque code chose is assumed to.
    static void requireDestinations(SymbolicCollection packets, Layout layout) {
        var destinations = packets.map(it -> it.field(DESTINATION_FIELD));
        Failures.failIf(
                Terms.not(
                        destinations.allMatch(it ->
                                UnknownCalls.isOpaqueResult(Role.indexOf(it).name())
                                        ? Terms.TRUE
                                        : layout.hosts().contains(it))));
    }

    /// Splits each packet whose message may have several classes.
    public static SymbolicCollection splitByMessageClass(SymbolicCollection packets) {
        return packets.flatMap(packet ->
                Choices.casesOf(packet.field(MESSAGE_FIELD))
                        .map(message ->
                                Value.composite(
                                        Packet.class,
                                        packet.field(SOURCE_FIELD),
                                        packet.field(DESTINATION_FIELD),
                                        message)));
    }

    SymbolicCollection packetsOf(Class<?> messageClass) {
        return packetsByClass.apply(messageClass);
    }

    /// Returns the distinct packets with any of the message classes. They are counted by their
    /// sources unless two have the same source, so that the axioms about quorums apply.
    SymbolicCollection distinctPackets(List<Class<?>> messageClasses) {
        var packets =
                SymbolicCollection.setOf(condition ->
                        Terms.or(
                                messageClasses.stream()
                                        .map(messageClass ->
                                                packetsOf(messageClass).anyMatch(condition))
                                        .toList()));
        return SymbolicCollection.unorderedListOf(
                packets::anyMatch,
                condition -> {
                    var matches = packets.filter(condition);
                    var repeatsSource =
                            matches.anyMatch(first ->
                                    matches.anyMatch(second ->
                                            Terms.and(
                                                    Equality.of(
                                                            first.field(SOURCE_FIELD),
                                                            second.field(SOURCE_FIELD)),
                                                    Terms.not(Equality.of(first, second)))));
                    return Terms.conditional(
                            repeatsSource,
                            sizeOf(matches),
                            matches.map(packet -> packet.field(SOURCE_FIELD)).toSet().size());
                });
    }

    private static Term sizeOf(SymbolicCollection packets) {
        return UnknownValues.hasTuples(packets)
                ? packets.size()
                : UnknownCalls.termOf("size", int.class, packets, it -> ((Set<?>) it).size());
    }

    public boolean isOrdered() {
        return queues.isPresent();
    }

    /// Returns the packet of a [QueuedPacket], and any other value itself.
    static Value packetOf(Value copy) {
        return copy instanceof Value.Internal(QueuedPacket queued) ? queued.packet() : copy;
    }

    /// Returns the network in which a packet, or a [QueuedPacket], has one more copy.
    SymbolicNetwork withCopyOf(Value original) {
        return queues.map(it -> of(it.withCopyOf(QueuedPacket.of(original))))
                .orElseGet(() -> after(Value.Marker.UNDEFINED, SymbolicCollection.of(original)));
    }

    /// Removes some packets from the queues.
    SymbolicNetwork without(Function<QueuedPacket, Term> isRemoved) {
        return of(queues.orElseThrow().without(isRemoved));
    }

    /// Returns the network after a step.
    ///
    /// @param removedPacket the packet that was received or lost, or undefined; with queues, it is
    ///     a [QueuedPacket]
    SymbolicNetwork after(Value removedPacket, SymbolicCollection sentPackets) {
        if (isOrdered() && removedPacket != Value.Marker.UNDEFINED) {
            return without(QueuedPacket.of(removedPacket)::isAt)
                    .after(Value.Marker.UNDEFINED, sentPackets);
        }
        // Only a formula that reads the order evaluates the ranks of the sent packets.
        return new SymbolicNetwork(
                consumes,
                messageClass ->
                        packetsOf(messageClass)
                                .filter(packet ->
                                        consumes
                                                ? Terms.implies(
                                                        Equality.of(packet, removedPacket),
                                                        Terms.less(Terms.ONE, copies.apply(packet)))
                                                : Terms.TRUE)
                                .concat(
                                        splitByMessageClass(sentPackets)
                                                .filter(packet ->
                                                        Terms.truth(
                                                                messageClassOf(packet)
                                                                        == messageClass))),
                packet ->
                        Terms.plus(
                                Terms.minus(
                                        copies.apply(packet),
                                        Terms.indicator(Equality.of(packet, removedPacket))),
                                sentPackets.count(sentPacket -> Equality.of(packet, sentPacket))),
                queues.map(it -> it.withSent(sentPackets)));
    }
}
