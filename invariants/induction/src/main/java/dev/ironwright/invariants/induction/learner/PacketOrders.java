package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The literals about the positions of packets in their channels, and about empty channels.
final class PacketOrders {
    /// Makes a lemma that holds in any order preferable.
    private static final int COST = Literal.BASE_COST + 2;

    /// The extra cost of each further test in one literal.
    private static final int TEST_COST = 2;

    /// The cost of stating that a channel is empty, which often holds by accident.
    private static final int EMPTY_COST = 2 * Literal.BASE_COST + 4;

    private final Vocabulary vocabulary;
    private final List<Sort> resets;
    private final List<Literal> literals = new ArrayList<>();

    private PacketOrders(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
        resets = Values.filter(vocabulary.sorts(), it -> it.type() == ConnectionReset.class);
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
        var hosts = Values.filter(signature.components(), it -> it.sort().isHost());
        for (var source : hosts) {
            Values.filter(hosts, it -> !it.equals(source))
                    .forEach(it -> orders.addEmpty(source, it));
        }
        return orders.literals;
    }

    /// Adds that the channel between two hosts has no message of a type, and no reset.
    private void addEmpty(Variable source, Variable destination) {
        for (var sort :
                Values.filter(vocabulary.sorts(), it -> it.isQueued() && !resets.contains(it))) {
            if (routeOf(sort, source, destination).stream()
                    .allMatch(it -> it.left().isComparableWith(it.right()))) {
                var absences = new ArrayList<Condition>();
                for (var absent : Values.prepend(sort, resets)) {
                    var route = Condition.all(List.copyOf(routeOf(absent, source, destination)));
                    absences.add(
                            new Not(new Exists(new Variable(Variable.WITNESS, absent), route)));
                }
                literals.add(new Literal(Condition.all(absences), EMPTY_COST));
            }
        }
    }

    private List<Atom> routeOf(Sort witness, Variable source, Variable destination) {
        var ends = vocabulary.fieldsOf(new Variable(Variable.WITNESS, witness));
        return List.of(
                Atom.equal(ends.get(0), vocabulary.hostOf(source)),
                Atom.equal(ends.get(1), vocabulary.hostOf(destination)));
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
        if (!resets.isEmpty() && type != ConnectionReset.class) {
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
