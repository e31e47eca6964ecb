package dev.ironwright.prover.value;

import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/// A packet on an ordered network.
///
/// @param rank orders it among the packets of its channel, none of which has the same [Ranks rank]
public record QueuedPacket(Value packet, List<Term> rank) {
    public static final int AHEAD_FIELD = 3;
    public static final int BEHIND_FIELD = 4;

    /// A symbolic [Queued] has a hidden field after its components.
    private static final int HIDDEN_FIELD = 5;

    /// @param network the packets of all channels
    private record Position(QueuedPacket packet, SymbolicCollection network) {}

    /// Returns the packet that is an element of a collection of these.
    public static QueuedPacket of(Value element) {
        return element.payloadAs(QueuedPacket.class);
    }

    public Value asElement() {
        return new Value.Internal(this);
    }

    public Value source() {
        return packet.field(0);
    }

    public Value destination() {
        return packet.field(1);
    }

    public Value message() {
        return packet.field(2);
    }

    /// Returns the condition that both are the same position of the same channel.
    public Term isAt(QueuedPacket other) {
        return Terms.and(sharesChannelWith(other), Ranks.equal(rank, other.rank));
    }

    public Term precedes(QueuedPacket other) {
        return Terms.and(sharesChannelWith(other), Ranks.less(rank, other.rank));
    }

    private Term sharesChannelWith(QueuedPacket other) {
        return Terms.and(
                Equality.of(source(), other.source()),
                Equality.of(destination(), other.destination()));
    }

    /// Returns the [Queued] that a claim sees.
    ///
    /// @param network the packets of all channels
    public Value asQueued(SymbolicCollection network) {
        return Value.composite(
                Queued.class,
                source(),
                destination(),
                message(),
                messagesIn(network, it -> it.precedes(this)),
                messagesIn(network, this::precedes),
                new Value.Internal(new Position(this, network)));
    }

    /// Evaluates `first.precedes(second)` for two values of [Queued].
    public static Term precedes(Value first, Value second) {
        return Choices.mapAlternatives(
                        second,
                        it -> Value.of(positionOf(first).packet.precedes(positionOf(it).packet)))
                .condition();
    }

    /// Returns the messages of all types between two values of [Queued].
    public static Value between(Value first, Value second) {
        var start = positionOf(first);
        return Choices.mapAlternatives(
                second,
                end ->
                        messagesIn(
                                start.network,
                                it ->
                                        Terms.and(
                                                start.packet.precedes(it),
                                                it.precedes(positionOf(end).packet))));
    }

    private static Position positionOf(Value queued) {
        return queued.field(HIDDEN_FIELD).payloadAs(Position.class);
    }

    /// Returns the messages of some packets of one channel.
    private static SymbolicCollection messagesIn(
            SymbolicCollection network, Function<QueuedPacket, Term> isSelected) {
        var selected = network.filter(it -> isSelected.apply(of(it)));
        return SymbolicCollection.unorderedListOf(
                condition -> selected.anyMatch(it -> condition.test(of(it).message())),
                condition -> countOf(selected.filter(it -> condition.test(of(it).message()))));
    }

    /// Returns the number of packets in a collection of these.
    public static Term countOf(SymbolicCollection packets) {
        // All tuples of an aggregate have one length. No rank extends another by zeros only.
        var lengths = new ArrayList<>(List.of(0));
        packets.forEachSymbolicElement(it -> lengths.add(of(it).identity().size()));
        int length = Collections.max(lengths);
        return Terms.size(
                packets.anyMatch(it -> {
                    var tuple = of(it).identity();
                    var padding = Collections.nCopies(length - tuple.size(), Terms.ZERO);
                    return Terms.yieldTuple(Values.concat(tuple, padding));
                }));
    }

    private List<Term> identity() {
        var ends = Values.concat(Equality.tupleOf(source()), Equality.tupleOf(destination()));
        return Values.concat(ends, rank);
    }
}
