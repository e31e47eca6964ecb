package dev.ironwright.prover.value;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// A finite set, list or stream of unknown size, defined by the queries that it answers: whether
/// an element satisfies a condition, how many do, and, if its order is known, which is at an index.
///
/// Derived collections compose these queries, so their elements are evaluated lazily.
public final class SymbolicCollection implements Value {

    /// A symbolic predicate on elements.
    @FunctionalInterface
    public interface Condition {
        Term test(Value element);
    }

    /// A formula or a number that depends on a condition.
    @FunctionalInterface
    public interface Query {
        Term evaluate(Condition condition);
    }

    /// Recognized by identity, because the size of a collection is often known without counting.
    private static final Condition ALWAYS = _ -> Terms.TRUE;

    public static final SymbolicCollection EMPTY = of(List.of());

    private final boolean isSet;
    private final Query matchQuery;
    private final Query countQuery;
    private final @Nullable Function<Term, Value> elementAtIndex;

    private SymbolicCollection(
            boolean isSet,
            Query matchQuery,
            Query countQuery,
            @Nullable Function<Term, Value> elementAtIndex) {
        this.isSet = isSet;
        this.matchQuery = matchQuery;
        this.countQuery = countQuery;
        this.elementAtIndex = elementAtIndex;
    }

    public static SymbolicCollection of(Value element) {
        return of(List.of(element));
    }

    /// Returns the list of these elements.
    public static SymbolicCollection of(List<Value> elements) {
        return new SymbolicCollection(
                false,
                condition -> Terms.or(elements.stream().map(condition::test).toList()),
                condition ->
                        elements.stream()
                                .map(condition::test)
                                .map(Terms::indicator)
                                .reduce(Terms.ZERO, Terms::plus),
                index -> {
                    Value element = Marker.UNDEFINED;
                    for (int i = 0; i < elements.size(); i++) {
                        element =
                                Choices.merge(
                                        Terms.equal(index, Term.number(i)),
                                        elements.get(i),
                                        element);
                    }
                    return elements.isEmpty() ? Failures.missingElement() : element;
                });
    }

    /// Returns the integers from 0 to `length`, exclusive. The length must not be negative.
    public static SymbolicCollection indices(Term length) {
        return indices(length, length);
    }

    /// Keeps the limit apart from the length, whose conditional could not be part of a trigger.
    private static SymbolicCollection indices(Term limit, Term length) {
        if (length.equals(Terms.ONE)) {
            return of(Value.of(Terms.ZERO));
        }
        var indexSet =
                setOf(condition -> {
                    var index = Term.freshVariable(false);
                    return Failures.exists(
                            List.of(index),
                            Terms.below(index, limit),
                            () -> condition.test(Value.of(index)));
                });
        return new SymbolicCollection(
                false,
                indexSet.matchQuery,
                condition -> condition.equals(ALWAYS) ? length : indexSet.count(condition),
                Value::of);
    }

    /// Returns the integers from `start` to `end`, exclusive.
    public static SymbolicCollection range(Term start, Term end) {
        var difference = Terms.minus(end, start);
        var length = Terms.conditional(Terms.less(difference, Terms.ZERO), Terms.ZERO, difference);
        return indices(difference, length).map(index -> Value.of(Terms.plus(index.term(), start)));
    }

    /// Returns the constants of an enum.
    public static SymbolicCollection constantsOf(Class<?> enumClass) {
        return indices(Term.number(enumClass.getEnumConstants().length))
                .map(ordinal -> new Scalar(ordinal.term(), enumClass));
    }

    /// Returns the set of the elements that a query tests.
    public static SymbolicCollection setOf(Query matchQuery) {
        return new SymbolicCollection(
                true, matchQuery, condition -> Counting.distinctCount(matchQuery, condition), null);
    }

    /// Returns a list of unknown order.
    public static SymbolicCollection unorderedListOf(Query matchQuery, Query countQuery) {
        return new SymbolicCollection(false, matchQuery, countQuery, null);
    }

    /// Returns `condition ? first : second`, for two sets or two lists.
    public static SymbolicCollection merge(
            Term condition, SymbolicCollection first, SymbolicCollection second) {
        return new SymbolicCollection(
                first.isSet,
                test ->
                        Terms.or(
                                Failures.and(condition, () -> first.anyMatch(test)),
                                Failures.and(Terms.not(condition), () -> second.anyMatch(test))),
                test ->
                        Choices.branch(
                                        condition,
                                        () -> Value.of(first.count(test)),
                                        () -> Value.of(second.count(test)))
                                .term(),
                first.isOrdered() && second.isOrdered()
                        ? index ->
                                Choices.branch(
                                        condition,
                                        () -> first.elementAt(index),
                                        () -> second.elementAt(index))
                        : null);
    }

    /// Returns the body of an aggregate over the elements.
    public Term tuples() {
        return Counting.tuplesOf(matchQuery, ALWAYS);
    }

    @Override
    public SymbolicCollection elements() {
        return this;
    }

    public boolean isSet() {
        return isSet;
    }

    /// Returns true if the order of the elements is known.
    public boolean isOrdered() {
        return elementAtIndex != null;
    }

    public Term anyMatch(Condition condition) {
        return matchQuery.evaluate(condition);
    }

    public Term allMatch(Condition condition) {
        return Terms.not(anyMatch(element -> Terms.not(condition.test(element))));
    }

    public Term count(Condition condition) {
        return countQuery.evaluate(condition);
    }

    public Term size() {
        return count(ALWAYS);
    }

    /// Adds up the elements, which must be integers.
    public Term sum() {
        return Counting.sum(this);
    }

    public Term isEmpty() {
        return Terms.not(anyMatch(ALWAYS));
    }

    public Term contains(Value value) {
        return anyMatch(element -> Equality.of(element, value));
    }

    /// Visits each expression that describes elements; its variables are meaningless afterwards.
    public void forEachSymbolicElement(Consumer<Value> visitor) {
        anyMatch(element -> {
            visitor.accept(element);
            return Terms.TRUE;
        });
    }

    /// Evaluates the elements where Java does, so that their exceptions count even if the
    /// collection is never used. Returns this collection.
    public SymbolicCollection evaluated() {
        anyMatch(ALWAYS);
        return this;
    }

    /// Returns the element at an index, and records a failure if there is none.
    public Value get(Term index) {
        requireOrder();
        Failures.failIf(Terms.not(Terms.below(index, size())));
        return elementAt(index);
    }

    /// Returns the element at an index that is known to be valid.
    public Value elementAt(Term index) {
        return requireOrder().apply(index);
    }

    private Function<Term, Value> requireOrder() {
        if (elementAtIndex == null) {
            throw new UnsupportedConstructException(
                    "the order of a set, a filtered list or the network",
                    "Use a Set, or use anyMatch or allMatch instead of positions.");
        }
        return elementAtIndex;
    }

    public SymbolicCollection asList() {
        return isSet ? new SymbolicCollection(false, matchQuery, countQuery, elementAtIndex) : this;
    }

    /// Tells the solver a lower limit of the size, which must be true.
    public SymbolicCollection withSizeAtLeast(Supplier<Term> limit) {
        Query count =
                condition ->
                        condition.equals(ALWAYS)
                                ? Terms.conditional(
                                        Terms.less(size(), limit.get()), limit.get(), size())
                                : count(condition);
        return new SymbolicCollection(isSet, matchQuery, count, elementAtIndex);
    }

    /// Returns another object with the same meaning.
    public SymbolicCollection copy() {
        return new SymbolicCollection(isSet, matchQuery, countQuery, elementAtIndex);
    }

    /// Returns the set of the elements, which must be distinct.
    public SymbolicCollection asDistinctSet() {
        return new SymbolicCollection(true, matchQuery, countQuery, null);
    }

    /// Returns the set of the elements. For a list, its size is that of the list exactly if no two
    /// positions have equal elements, which the axioms alone do not imply.
    public SymbolicCollection toSet() {
        if (isSet) {
            return this;
        }
        var plainSet = setOf(matchQuery);
        return !isOrdered()
                ? plainSet
                : new SymbolicCollection(
                        true,
                        matchQuery,
                        condition -> {
                            var distinctCount = plainSet.count(condition);
                            if (!condition.equals(ALWAYS) || size().isNumber()) {
                                return distinctCount;
                            }
                            var hasDuplicates =
                                    indices(size())
                                            .anyMatch(later ->
                                                    indices(later.term())
                                                            .anyMatch(earlier ->
                                                                    Equality.of(
                                                                            elementAt(later.term()),
                                                                            elementAt(
                                                                                    earlier
                                                                                            .term()))));
                            var smallerCount =
                                    Terms.conditional(
                                            Terms.less(distinctCount, size()),
                                            distinctCount,
                                            Terms.minus(size(), Terms.ONE));
                            return Terms.conditional(hasDuplicates, smallerCount, size());
                        },
                        null);
    }

    /// Returns the same elements, which must be distinct, counted as values instead of positions.
    SymbolicCollection countedByValue() {
        return new SymbolicCollection(
                isSet,
                matchQuery,
                condition -> condition.equals(ALWAYS) ? size() : setOf(matchQuery).count(condition),
                elementAtIndex);
    }

    /// Returns the list of the results of a function.
    public SymbolicCollection map(UnaryOperator<Value> function) {
        return new SymbolicCollection(
                false,
                condition -> anyMatch(element -> condition.test(function.apply(element))),
                condition ->
                        count(
                                condition.equals(ALWAYS)
                                        ? ALWAYS
                                        : element -> condition.test(function.apply(element))),
                isOrdered() ? index -> function.apply(elementAt(index)) : null);
    }

    public SymbolicCollection filter(Condition isRetained) {
        UnaryOperator<Condition> restricted =
                condition ->
                        element ->
                                Failures.and(
                                        isRetained.test(element), () -> condition.test(element));
        return new SymbolicCollection(
                isSet,
                condition -> anyMatch(restricted.apply(condition)),
                condition -> count(restricted.apply(condition)),
                null);
    }

    public SymbolicCollection flatMap(Function<Value, SymbolicCollection> function) {
        return unorderedListOf(
                condition -> anyMatch(element -> function.apply(element).anyMatch(condition)),
                condition ->
                        Counting.sum(this, element -> function.apply(element).count(condition)));
    }

    /// Returns the list of these elements, followed by those of `suffix`.
    public SymbolicCollection concat(SymbolicCollection suffix) {
        return new SymbolicCollection(
                false,
                condition -> Terms.or(anyMatch(condition), suffix.anyMatch(condition)),
                condition -> Terms.plus(count(condition), suffix.count(condition)),
                isOrdered() && suffix.isOrdered()
                        ? index ->
                                Choices.branch(
                                        Terms.less(index, size()),
                                        () -> elementAt(index),
                                        () -> suffix.elementAt(Terms.minus(index, size())))
                        : null);
    }

    /// Adds an element to a set, or to the end of a list.
    public SymbolicCollection plus(Value element) {
        var appended = concat(of(element));
        if (!isSet) {
            return appended;
        }
        var distinct = concat(of(element).filter(it -> Terms.not(contains(it))));
        return new SymbolicCollection(true, appended.matchQuery, distinct.countQuery, null);
    }

    /// Removes an element from a set.
    public SymbolicCollection minus(Value removedElement) {
        if (!isSet) {
            throw new UnsupportedConstructException(
                    "remove on a list", "Use Values.removeAt or Values.filter.");
        }
        return new SymbolicCollection(
                true,
                filter(element -> Terms.not(Equality.of(element, removedElement))).matchQuery,
                condition ->
                        Terms.minus(
                                count(condition),
                                Terms.indicator(
                                        Failures.and(
                                                contains(removedElement),
                                                () -> condition.test(removedElement)))),
                null);
    }

    /// Returns the list with a different element at an index, and records a failure if there is
    /// no such index.
    public SymbolicCollection replace(Term index, Value element) {
        get(index);
        return indices(size())
                .map(position ->
                        Choices.merge(
                                Terms.equal(position.term(), index),
                                element,
                                elementAt(position.term())));
    }

    Term isEqualTo(SymbolicCollection collection) {
        if (isSet || collection.isSet) {
            return isSet != collection.isSet
                    ? Terms.FALSE
                    : Terms.and(
                            allMatch(collection::contains), collection.allMatch(this::contains));
        }
        return Failures.and(
                Terms.equal(size(), collection.size()),
                () ->
                        indices(size())
                                .allMatch(index ->
                                        Equality.of(
                                                elementAt(index.term()),
                                                collection.elementAt(index.term()))));
    }
}
