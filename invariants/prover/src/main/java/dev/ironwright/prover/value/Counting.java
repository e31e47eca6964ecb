package dev.ironwright.prover.value;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.SymbolicCollection.Condition;
import dev.ironwright.prover.value.SymbolicCollection.Query;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/// Expresses the sizes of derived collections by aggregates.
final class Counting {
    private static final int MAX_UNROLLED_TERMS = 32;

    private Counting() {}

    /// Returns the body of an aggregate over the elements that satisfy a condition.
    static Term tuplesOf(Query elements, Condition condition) {
        var shapes = new HashSet<List<Class<?>>>();
        var body =
                elements.evaluate(element -> {
                    var isCounted = condition.test(element);
                    if (isCounted.isFalse() || element == Value.Marker.UNDEFINED) {
                        return Terms.FALSE;
                    }
                    var tuple = Equality.tupleOf(element);
                    shapes.add(Equality.shapeOf(element));
                    return Terms.and(isCounted, Terms.yieldTuple(tuple));
                });
        if (shapes.size() > 1) {
            throw new UnsupportedConstructException(
                    "counting values of different classes", "Count each class separately.");
        }
        return body;
    }

    /// Counts distinct elements. Records that can differ only in a host id are counted by that, so
    /// that the axioms about quorums apply.
    static Term distinctCount(Query elements, Condition condition) {
        var counted = new ArrayList<Value>();
        var tuples =
                tuplesOf(
                        elements,
                        element -> {
                            var isCounted = condition.test(element);
                            if (!isCounted.isFalse() && element != Value.Marker.UNDEFINED) {
                                counted.add(element);
                            }
                            return isCounted;
                        });
        if (!counted.isEmpty()
                && counted.getFirst() instanceof Value.Composite sample
                && sample.type() != Packet.class
                && Equality.hasTuple(sample)) {
            int index =
                    Iterables.indexOf(
                            sample.fields(),
                            it ->
                                    it instanceof Value.Composite field
                                            && field.type() == HostId.class);
            if (index >= 0 && fixesOtherFields(condition, sample, index)) {
                Query hosts =
                        test ->
                                elements.evaluate(it ->
                                        Failures.and(
                                                condition.test(it),
                                                () -> test.test(it.field(index))));
                return Terms.size(tuplesOf(hosts, _ -> Terms.TRUE));
            }
        }
        return Terms.size(tuples);
    }

    private static boolean fixesOtherFields(Condition condition, Value sample, int fieldIndex) {
        var columns = new ArrayList<Term>();
        var probe = Equality.withFreshScalars(sample, columns);
        var fixed = new HashSet<>(Equality.tupleOf(probe.field(fieldIndex)));
        var formula =
                Translation.binding(columns, () -> Failures.ignored(() -> condition.test(probe)));
        for (var conjunct : formula.conjuncts()) {
            for (int side = 0; conjunct.is(Operator.EQUAL) && side < 2; side++) {
                if (!conjunct.argument(1 - side).anySubterm(columns::contains)) {
                    fixed.add(conjunct.argument(side));
                }
            }
        }
        return fixed.containsAll(columns);
    }

    /// Adds up integers: by position if that is known, and otherwise each copy of each value.
    static Term sum(SymbolicCollection numbers) {
        if (numbers.isIndexed()
                && numbers.size().isNumber()
                && numbers.size().value() <= MAX_UNROLLED_TERMS) {
            return LongStream.range(0, numbers.size().value())
                    .mapToObj(i -> numbers.elementAt(Term.number(i)).term())
                    .reduce(Terms.ZERO, Terms::plus);
        }
        if (numbers.isIndexed()) {
            return Terms.sum(
                    SymbolicCollection.indices(numbers.size())
                            .anyMatch(it ->
                                    Terms.yieldTuple(
                                            List.of(
                                                    it.term(),
                                                    numbers.elementAt(it.term()).term()))));
        }
        return Terms.sum(
                numbers.anyMatch(number -> {
                    var copies = numbers.count(it -> Terms.equal(it.term(), number.term()));
                    return SymbolicCollection.indices(copies)
                            .anyMatch(it -> Terms.yieldTuple(List.of(it.term(), number.term())));
                }));
    }

    /// Adds up a count for each element.
    static Term sum(SymbolicCollection elements, Function<Value, Term> count) {
        UnaryOperator<Term> countAbove =
                level -> elements.count(it -> Terms.less(level, count.apply(it)));
        var exceedsOne = elements.anyMatch(it -> Terms.less(Terms.ONE, count.apply(it)));
        if (exceedsOne.isFalse()) {
            return countAbove.apply(Terms.ZERO);
        }

        // The sum is the number of cells in a bar chart of the counts, taken level by level.
        var levels = elements.flatMap(it -> SymbolicCollection.indices(count.apply(it)));
        var cells =
                levels.anyMatch(level ->
                        SymbolicCollection.indices(countAbove.apply(level.term()))
                                .anyMatch(column ->
                                        Terms.yieldTuple(List.of(level.term(), column.term()))));
        return Terms.conditional(exceedsOne, Terms.size(cells), countAbove.apply(Terms.ZERO));
    }
}
