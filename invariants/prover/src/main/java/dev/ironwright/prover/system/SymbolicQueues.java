package dev.ironwright.prover.system;

import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.function.Function;

/// The channels of an ordered network. Only the order of ranks matters, so no step moves a packet:
/// it removes some, and adds others with greater ranks.
///
/// @param queuedByClass the [QueuedPacket]s with one class of message
/// @param generation the first number in the ranks of the packets that were sent last
record SymbolicQueues(Function<Class<?>, SymbolicCollection> queuedByClass, int generation) {
    static final SymbolicQueues EMPTY = new SymbolicQueues(_ -> SymbolicCollection.EMPTY, 0);

    /// Returns the [QueuedPacket]s with any of the message classes.
    SymbolicCollection queued(List<Class<?>> messageClasses) {
        return SymbolicCollection.setOf(condition ->
                Terms.or(
                        Values.map(
                                messageClasses,
                                it -> queuedByClass.apply(it).anyMatch(condition))));
    }

    /// Returns the packets with one class of message, without their ranks.
    SymbolicCollection packetsOf(Class<?> messageClass) {
        return SymbolicCollection.setOf(
                queuedByClass.apply(messageClass).map(it -> QueuedPacket.of(it).packet())
                        ::anyMatch);
    }

    /// Returns the number of copies of a packet, or 2 if there are more.
    Term copiesUpToTwo(Value packet) {
        var copies =
                queuedByClass
                        .apply(SymbolicNetwork.messageClassOf(packet))
                        .filter(it -> Equality.of(QueuedPacket.of(it).packet(), packet));
        var hasTwo =
                copies.anyMatch(first ->
                        copies.anyMatch(
                                it -> QueuedPacket.of(first).precedes(QueuedPacket.of(it))));
        return Terms.conditional(
                hasTwo, Term.number(2), Terms.indicator(Terms.not(copies.isEmpty())));
    }

    SymbolicQueues without(Function<QueuedPacket, Term> isRemoved) {
        return new SymbolicQueues(
                messageClass ->
                        queuedByClass
                                .apply(messageClass)
                                .filter(it -> Terms.not(isRemoved.apply(QueuedPacket.of(it)))),
                generation);
    }

    /// Adds a copy directly after a packet.
    SymbolicQueues withCopyOf(QueuedPacket original) {
        var copy = new QueuedPacket(original.packet(), Values.append(original.rank(), Terms.ONE));
        return with(SymbolicCollection.of(copy.asElement()), generation);
    }

    /// Appends packets to their channels, in the order of the collection.
    SymbolicQueues withSent(SymbolicCollection packets) {
        var prefix = List.of(Term.number(generation + 1));
        return with(
                SymbolicCollection.setOf(condition ->
                        packets.anyRanked(
                                prefix,
                                (rank, packet) -> casesOf(packet, rank).anyMatch(condition))),
                generation + 1);
    }

    private static SymbolicCollection casesOf(Value packet, List<Term> rank) {
        return Choices.casesOf(packet.field(SymbolicNetwork.MESSAGE_FIELD))
                .map(it -> Value.composite(Packet.class, packet.field(0), packet.field(1), it))
                .map(it -> new QueuedPacket(it, rank).asElement());
    }

    private SymbolicQueues with(SymbolicCollection added, int newGeneration) {
        return new SymbolicQueues(
                messageClass ->
                        queuedByClass
                                .apply(messageClass)
                                .concat(
                                        added.filter(
                                                it -> Terms.truth(classOf(it) == messageClass))),
                newGeneration);
    }

    private static Class<?> classOf(Value queuedPacket) {
        return SymbolicNetwork.messageClassOf(QueuedPacket.of(queuedPacket).packet());
    }
}
