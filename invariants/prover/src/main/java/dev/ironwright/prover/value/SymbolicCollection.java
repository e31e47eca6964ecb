package dev.ironwright.prover.value;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// A finite set, list or stream of unknown size, defined by the queries that it answers: whether
/// an element satisfies a condition, how many do, and, if its order is known, which is at an index.
///
/// Derived collections compose these queries, so their elements are evaluated lazily. The order of
/// a filtered list therefore appears only in the formulas of code that reads a position.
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

    /// Gives the element that follows exactly `rank` others, among those that satisfy a condition.
    @FunctionalInterface
    public interface Selector {
        Value select(Condition condition, Term rank);
    }

    /// Recognized by identity, because the size of a collection is often known without counting.
    private static final Condition ALWAYS = _ -> Terms.TRUE;

    public static final SymbolicCollection EMPTY = of(List.of());

    private final boolean isSet;
    private final Query matchQuery;
    private final Query countQuery;
    private final @Nullable Function<Term, Value> elementAtIndex;
    private final @Nullable Selector selector;
    private Ranks.@Nullable Query rankQuery;

    private SymbolicCollection(
            boolean isSet,
            Query matchQuery,
            Query countQuery,
            @Nullable Function<Term, Value> elementAtIndex,
            @Nullable Selector selector) {
        this.isSet = isSet;
        this.matchQuery = matchQuery;
        this.countQuery = countQuery;
        this.elementAtIndex = elementAtIndex;
        this.selector = selector;
    }

    private SymbolicCollection(boolean isSet, Query matchQuery, Query countQuery) {
        this(isSet, matchQuery, countQuery, null, null);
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
                        },
                        (condition, rank) -> selectFrom(elements, condition, rank))
                .rankedBy(Ranks.of(elements));
    }

    private static Value selectFrom(List<Value> elements, Condition condition, Term rank) {
        Value selected = Marker.UNDEFINED;
        var earlierCount = Terms.ZERO;
        for (var element : elements) {
            var isMatch = condition.test(element);
            if (!isMatch.isFalse()) {
                var isSelected = Terms.and(isMatch, Terms.equal(rank, earlierCount));
                selected = Choices.merge(isSelected, element, selected);
                earlierCount = Terms.plus(earlierCount, Terms.indicator(isMatch));
            }
        }
        return selected == Marker.UNDEFINED ? Failures.missingElement() : selected;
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
                        Value::of,
                        (condition, rank) -> Value.of(indexSet.nthInteger(condition, rank)))
                .rankedBy(Ranks.ofIntegers(indexSet));
    }

    /// Selects from these integers in ascending order. The least one needs no count.
    private Term nthInteger(Condition condition, Term rank) {
        var tuples = Counting.tuplesOf(matchQuery, condition);
        return rank.equals(Terms.ZERO) ? Terms.least(tuples) : Terms.nth(tuples, rank);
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
                true, matchQuery, condition -> Counting.distinctCount(matchQuery, condition));
    }

    /// Returns a list of unknown order.
    public static SymbolicCollection unorderedListOf(Query matchQuery, Query countQuery) {
        return new SymbolicCollection(false, matchQuery, countQuery);
    }

    /// Returns `condition ? first : second`, for two sets or two lists.
    public static SymbolicCollection merge(
            Term condition, SymbolicCollection first, SymbolicCollection second) {
        return new SymbolicCollection(
                        first.isSet,
                        test ->
                                Terms.or(
                                        Failures.and(condition, () -> first.anyMatch(test)),
                                        Failures.and(
                                                Terms.not(condition), () -> second.anyMatch(test))),
                        test ->
                                Choices.branch(
                                                condition,
                                                () -> Value.of(first.count(test)),
                                                () -> Value.of(second.count(test)))
                                        .term(),
                        first.isIndexed() && second.isIndexed()
                                ? index ->
                                        Choices.branch(
                                                condition,
                                                () -> first.elementAt(index),
                                                () -> second.elementAt(index))
                                : null,
                        first.selector != null && second.selector != null
                                ? (test, rank) ->
                                        Choices.branch(
                                                condition,
                                                () -> first.select(test, rank),
                                                () -> second.select(test, rank))
                                : null)
                .rankedBy(Ranks.ofMerged(condition, first, second));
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
        return isIndexed() || selector != null;
    }

    /// Returns true if finding the element at an index needs no counting, as it does in a filtered
    /// list. Code that can do without positions should use them only then.
    public boolean isIndexed() {
        return elementAtIndex != null;
    }

    public Term anyMatch(Condition condition) {
        return matchQuery.evaluate(condition);
    }

    /// Like [#anyMatch], for a condition that also reads the [Ranks rank] of an element.
    public Term anyRanked(List<Term> prefix, BiFunction<List<Term>, Value, Term> condition) {
        return (rankQuery == null ? Ranks.byDefault(this) : rankQuery).anyMatch(prefix, condition);
    }

    /// Returns the same elements for a loop that visits them backwards, which reverses their ranks.
    public SymbolicCollection rankedBackwards() {
        return unorderedListOf(matchQuery, countQuery).rankedBy(Ranks.reversed(this));
    }

    /// Completes a collection that has just been created.
    private SymbolicCollection rankedBy(Ranks.Query query) {
        assert rankQuery == null;
        rankQuery = query;
        return this;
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
        if (!isOrdered()) {
            throw unknownOrder();
        }
        Failures.failIf(Terms.not(Terms.below(index, size())));
        return elementAt(index);
    }

    /// Returns the element at an index that is known to be valid.
    public Value elementAt(Term index) {
        return select(ALWAYS, index);
    }

    /// Returns the element that follows exactly `rank` others, among those that satisfy a
    /// condition. There must be one, and the caller must have [#evaluated] the elements.
    public Value select(Condition condition, Term rank) {
        if (elementAtIndex != null && condition.equals(ALWAYS)) {
            return elementAtIndex.apply(rank);
        }
        var order = selector;
        if (order == null) {
            throw unknownOrder();
        }
        return Failures.alreadyRecorded(() -> order.select(condition, rank));
    }

    private static UnsupportedConstructException unknownOrder() {
        return new UnsupportedConstructException(
                        "the order of a set, a map, the network or the results of flatMap",
                        "Sort the elements with stream().sorted(), keep them in a Set, or use"
                                + " anyMatch or allMatch instead of positions.")
                .defaultingTo(Translation.storedUnorderedList());
    }

    public SymbolicCollection asList() {
        return isSet
                ? new SymbolicCollection(false, matchQuery, countQuery, elementAtIndex, selector)
                        .rankedBy(this::anyRanked)
                : this;
    }

    /// Returns the same elements in another order.
    SymbolicCollection orderedBy(Selector order) {
        return new SymbolicCollection(isSet, matchQuery, countQuery, null, order);
    }

    /// Returns the same list, of which a filtered part has an unknown order.
    public SymbolicCollection withUnorderedParts() {
        return new SymbolicCollection(isSet, matchQuery, countQuery, elementAtIndex, null);
    }

    /// Tells the solver a lower limit of the size, which must be true.
    public SymbolicCollection withSizeAtLeast(Supplier<Term> limit) {
        return withSize(
                () -> Terms.conditional(Terms.less(size(), limit.get()), limit.get(), size()));
    }

    /// Gives the size another formula, which must have the same value.
    SymbolicCollection withSize(Supplier<Term> size) {
        Query count = condition -> condition.equals(ALWAYS) ? size.get() : count(condition);
        return new SymbolicCollection(isSet, matchQuery, count, elementAtIndex, selector);
    }

    /// Returns another object with the same meaning.
    public SymbolicCollection copy() {
        return new SymbolicCollection(isSet, matchQuery, countQuery, elementAtIndex, selector)
                .rankedBy(this::anyRanked);
    }

    /// Returns the set of the elements, which must be distinct.
    public SymbolicCollection asDistinctSet() {
        return new SymbolicCollection(true, matchQuery, countQuery);
    }

    /// Returns the set of the elements. For a list, its size is that of the list exactly if no two
    /// positions have equal elements, which the axioms alone do not imply.
    public SymbolicCollection toSet() {
        if (isSet) {
            return this;
        }
        var plainSet = setOf(matchQuery);
        return !isIndexed()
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
                        });
    }

    /// Returns the same elements, counted as values instead of positions. They must differ only in
    /// their last scalar, which must ascend.
    ///
    /// @param elementEndingWith gives the element that has this last scalar
    SymbolicCollection countedByValue(Function<Term, Value> elementEndingWith) {
        return new SymbolicCollection(
                isSet,
                matchQuery,
                condition -> condition.equals(ALWAYS) ? size() : setOf(matchQuery).count(condition),
                elementAtIndex,
                // The solver relates a rank only to the count of the same tuples.
                (condition, rank) ->
                        rank.equals(Terms.ZERO)
                                ? select(condition, rank)
                                : elementEndingWith.apply(
                                        Terms.nth(Counting.tuplesOf(matchQuery, condition), rank)));
    }

    /// Returns the list of the results of a function.
    public SymbolicCollection map(UnaryOperator<Value> function) {
        UnaryOperator<Condition> ofResult =
                condition ->
                        condition.equals(ALWAYS)
                                ? ALWAYS
                                : element -> condition.test(function.apply(element));
        return new SymbolicCollection(
                        false,
                        condition -> anyMatch(element -> condition.test(function.apply(element))),
                        condition -> count(ofResult.apply(condition)),
                        isIndexed() ? index -> function.apply(elementAt(index)) : null,
                        selector == null
                                ? null
                                : (condition, rank) ->
                                        function.apply(select(ofResult.apply(condition), rank)))
                .rankedBy(Ranks.ofMapped(this, function));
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
                        null,
                        selector == null
                                ? null
                                : (condition, rank) -> select(restricted.apply(condition), rank))
                .rankedBy(Ranks.ofFiltered(this, isRetained));
    }

    public SymbolicCollection flatMap(Function<Value, SymbolicCollection> function) {
        return unorderedListOf(
                        condition ->
                                anyMatch(element -> function.apply(element).anyMatch(condition)),
                        condition ->
                                Counting.sum(
                                        this, element -> function.apply(element).count(condition)))
                .rankedBy(Ranks.ofFlattened(this, function));
    }

    /// Like [#flatMap], but keeps the order. Each result must be a list of at most one element.
    public SymbolicCollection mapPartially(Function<Value, SymbolicCollection> function) {
        var results = flatMap(function);
        Selector order =
                (condition, rank) -> {
                    Condition hasMatch =
                            it -> Terms.less(Terms.ZERO, function.apply(it).count(condition));
                    return function.apply(select(hasMatch, rank)).elementAt(Terms.ZERO);
                };
        return selector == null ? results : results.orderedBy(order).rankedBy(results::anyRanked);
    }

    /// Returns the list of these elements, followed by those of `suffix`.
    public SymbolicCollection concat(SymbolicCollection suffix) {
        return new SymbolicCollection(
                        false,
                        condition -> Terms.or(anyMatch(condition), suffix.anyMatch(condition)),
                        condition -> Terms.plus(count(condition), suffix.count(condition)),
                        isIndexed() && suffix.isIndexed()
                                ? index ->
                                        Choices.branch(
                                                Terms.less(index, size()),
                                                () -> elementAt(index),
                                                () -> suffix.elementAt(Terms.minus(index, size())))
                                : null,
                        selector != null && suffix.selector != null
                                ? (condition, rank) -> selectWithSuffix(suffix, condition, rank)
                                : null)
                .rankedBy(Ranks.ofConcatenated(this, suffix));
    }

    private Value selectWithSuffix(SymbolicCollection suffix, Condition condition, Term rank) {
        boolean isFirst = rank.equals(Terms.ZERO);
        var ownCount = isFirst ? Terms.ZERO : count(condition);
        return Choices.branch(
                isFirst ? anyMatch(condition) : Terms.less(rank, ownCount),
                () -> select(condition, rank),
                () -> suffix.select(condition, Terms.minus(rank, ownCount)));
    }

    /// Adds an element to a set, or to the end of a list.
    public SymbolicCollection plus(Value element) {
        var appended = concat(of(element));
        if (!isSet) {
            return appended;
        }
        var distinct = concat(of(element).filter(it -> Terms.not(contains(it))));
        return new SymbolicCollection(true, appended.matchQuery, distinct.countQuery);
    }

    /// Removes an element from a set.
    public SymbolicCollection minus(Value removedElement) {
        if (!isSet) {
            throw new UnsupportedConstructException(
                    "minus on a list", "Use Values.removeAt or Values.filter.");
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
                                                () -> condition.test(removedElement)))));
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
