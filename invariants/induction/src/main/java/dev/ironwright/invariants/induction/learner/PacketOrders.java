package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The literals about the positions of packets in their channels.
final class PacketOrders {
    /// Makes a lemma that holds in any order preferable.
    private static final int COST = Literal.BASE_COST + 2;

    /// The extra cost of each further test in one literal.
    private static final int TEST_COST = 2;

    private final boolean hasResets;
    private final List<Literal> literals = new ArrayList<>();

    private PacketOrders(Vocabulary vocabulary) {
        hasResets = vocabulary.sorts().stream().anyMatch(it -> it.type() == ConnectionReset.class);
    }

    static List<Literal> literalsOf(Signature signature, Vocabulary vocabulary) {
        var orders = new PacketOrders(vocabulary);
        var packets =
                Values.map(
                        Values.filter(signature.components(), it -> it.sort().isQueued()),
                        it -> vocabulary.hostOf(it).operand(0));
        for (var packet : packets) {
            orders.addEnds(packet);
            Values.filter(packets, it -> !it.equals(packet))
                    .forEach(it -> orders.addPair(packet, it));
        }
        return orders.literals;
    }

    private void addEnds(Expression packet) {
        for (var side : List.of(Operation.NONE_AHEAD, Operation.NONE_BEHIND)) {
            addGaps(List.of(), packet.rawType(), it -> Atom.onMessages(side, it, packet));
        }
    }

    private void addPair(Expression first, Expression second) {
        var precedes = Atom.of(Operation.PRECEDES, first, second);
        add(List.of(precedes));
        for (var type : List.of(first.rawType(), second.rawType()).stream().distinct().toList()) {
            addGaps(
                    List.of(precedes),
                    type,
                    it -> Atom.onMessages(Operation.NONE_BETWEEN, it, first, second));
        }
    }

    /// Adds that a part of a channel has no message of a type, no reset, or neither.
    private void addGaps(
            List<Condition> given, Class<?> type, Function<Class<?>, Condition> lacks) {
        var withoutType = Values.append(given, lacks.apply(type));
        add(withoutType);
        if (hasResets && type != ConnectionReset.class) {
            add(Values.append(given, lacks.apply(ConnectionReset.class)));
            add(Values.append(withoutType, lacks.apply(ConnectionReset.class)));
        }
    }

    private void add(List<Condition> tests) {
        literals.add(new Literal(Condition.all(tests), COST + TEST_COST * (tests.size() - 1)));
    }

    /// Evaluates a test of one or two [packets with positions][DatumTable#withPosition].
    static boolean holds(Operation test, Object messageClass, Datum first, Datum second) {
        var channel = first.parts[Sort.CHANNEL_PART].parts;
        int position = (int) first.parts[Sort.POSITION_PART].number;
        int other = (int) second.parts[Sort.POSITION_PART].number;
        boolean precedes =
                position < other
                        && first.parts[0].equals(second.parts[0])
                        && first.parts[1].equals(second.parts[1]);
        return switch (test) {
            case PRECEDES -> precedes;
            case NONE_AHEAD -> lacks(channel, 0, position, messageClass);
            case NONE_BEHIND -> lacks(channel, position + 1, channel.length, messageClass);
            case NONE_BETWEEN -> !precedes || lacks(channel, position + 1, other, messageClass);
            default -> throw new IllegalArgumentException("not a test of positions: " + test);
        };
    }

    private static boolean lacks(Datum[] channel, int start, int end, Object messageClass) {
        for (int i = start; i < end; i++) {
            if (channel[i].object().equals(messageClass)) {
                return false;
            }
        }
        return true;
    }
}
