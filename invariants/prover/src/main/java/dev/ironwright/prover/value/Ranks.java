package dev.ironwright.prover.value;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Orders the elements of a collection without counting them. A *rank* is a tuple of integers, and
/// ranks are compared lexicographically. Each position of a collection has its own rank.
public final class Ranks {
    /// The prefix of the functions that give the order of a collection whose order is unknown.
    public static final String UNKNOWN_ORDER = "order!";

    /// Tests whether any element satisfies a condition that also reads its rank.
    @FunctionalInterface
    public interface Query {
        /// Returns the condition that some element and its rank satisfy a condition.
        ///
        /// @param prefix the start of all ranks, which tells this traversal from all others
        Term anyMatch(List<Term> prefix, BiFunction<List<Term>, Value, Term> condition);
    }

    private Ranks() {}

    /// Returns the condition that the first rank is less than the second.
    public static Term less(List<Term> first, List<Term> second) {
        var result = Terms.truth(first.size() < second.size());
        for (int i = Math.min(first.size(), second.size()) - 1; i >= 0; i--) {
            var isLess = Terms.less(first.get(i), second.get(i));
            result =
                    result.isTrue()
                            ? Terms.atMost(first.get(i), second.get(i))
                            : Terms.or(
                                    isLess,
                                    Terms.and(Terms.equal(first.get(i), second.get(i)), result));
        }
        return result;
    }

    public static Term equal(List<Term> first, List<Term> second) {
        return first.size() == second.size() ? Terms.equal(first, second) : Terms.FALSE;
    }

    /// Returns the ranks of a few elements.
    static Query of(List<Value> elements) {
        return (prefix, condition) ->
                Terms.or(
                        Values.map(
                                Values.range(0, elements.size() - 1),
                                i -> condition.apply(extended(prefix, i), elements.get(i))));
    }

    static Query ofIntegers(SymbolicCollection integers) {
        return (prefix, condition) ->
                integers.anyMatch(it -> condition.apply(Values.append(prefix, it.term()), it));
    }

    static Query ofMerged(Term selector, SymbolicCollection first, SymbolicCollection second) {
        return (prefix, condition) ->
                Terms.or(
                        Failures.and(
                                selector, () -> first.anyRanked(extended(prefix, 0), condition)),
                        Failures.and(
                                Terms.not(selector),
                                () -> second.anyRanked(extended(prefix, 1), condition)));
    }

    static Query ofMapped(SymbolicCollection all, UnaryOperator<Value> function) {
        return (prefix, condition) ->
                all.anyRanked(prefix, (rank, it) -> condition.apply(rank, function.apply(it)));
    }

    static Query ofFiltered(SymbolicCollection all, SymbolicCollection.Condition isRetained) {
        return (prefix, condition) ->
                all.anyRanked(
                        prefix,
                        (rank, it) ->
                                Failures.and(isRetained.test(it), () -> condition.apply(rank, it)));
    }

    static Query ofFlattened(SymbolicCollection all, Function<Value, SymbolicCollection> function) {
        return (prefix, condition) ->
                all.anyRanked(prefix, (rank, it) -> function.apply(it).anyRanked(rank, condition));
    }

    static Query ofConcatenated(SymbolicCollection first, SymbolicCollection second) {
        return (prefix, condition) ->
                Terms.or(
                        first.anyRanked(extended(prefix, 0), condition),
                        second.anyRanked(extended(prefix, 1), condition));
    }

    static Query reversed(SymbolicCollection all) {
        return (prefix, condition) ->
                all.anyRanked(
                        prefix,
                        (rank, element) -> {
                            var own = rank.subList(prefix.size(), rank.size());
                            var negated = Values.map(own, it -> Terms.minus(Terms.ZERO, it));
                            return condition.apply(Values.concat(prefix, negated), element);
                        });
    }

    private static List<Term> extended(List<Term> prefix, long number) {
        return Values.append(prefix, Term.number(number));
    }

    /// Ranks the elements by their positions if those are known, and otherwise by their values.
    static Query byDefault(SymbolicCollection all) {
        if (all.isOrdered()) {
            return (prefix, condition) ->
                    SymbolicCollection.indices(all.size())
                            .anyMatch(index ->
                                    condition.apply(
                                            Values.append(prefix, index.term()),
                                            all.elementAt(index.term())));
        }
        return (prefix, condition) ->
                all.anyMatch(element ->
                        SymbolicCollection.indices(
                                        all.isSet()
                                                ? Terms.ONE
                                                : all.count(it -> Equality.of(it, element)))
                                .anyMatch(copy -> anyCase(prefix, element, copy, condition)));
    }

    private static Term anyCase(
            List<Term> prefix,
            Value element,
            Value copy,
            BiFunction<List<Term>, Value, Term> condition) {
        return Choices.casesOf(element)
                .anyMatch(it -> condition.apply(unknownRank(prefix, it, copy.term()), it));
    }

    /// An unknown function orders the elements, and their scalars break its ties. The real order is
    /// one of its interpretations.
    private static List<Term> unknownRank(List<Term> prefix, Value element, Term copy) {
        if (!Equality.hasTuple(element)) {
            throw new UnsupportedConstructException(
                    "the order of packets that are sent for a set of values with collections",
                    "Send them for the elements of a List, or of a set of hosts or numbers.");
        }
        var identity = new ArrayList<Term>();
        identity.add(Term.number(Translation.idOf(Equality.shapeOf(element).toString())));
        Equality.tupleOf(element)
                .forEach(it -> identity.add(it.isBoolean() ? Terms.indicator(it) : it));
        identity.add(copy);
        var name = UNKNOWN_ORDER + prefix.size() + "!" + identity.size();
        var key = Term.function(name, false, Values.concat(prefix, identity));
        return Values.concat(Values.append(prefix, key), identity);
    }
}
