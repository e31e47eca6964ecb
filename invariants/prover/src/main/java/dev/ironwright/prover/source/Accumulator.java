package dev.ironwright.prover.source;

import com.google.common.collect.Iterables;
import com.sun.source.tree.Tree;

import dev.ironwright.prover.library.Extremes;
import dev.ironwright.prover.library.Outcomes;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import javax.lang.model.element.Element;
import javax.lang.model.type.TypeKind;

/// A variable that a loop updates in one way and never reads: a number, a flag, or a move or collection
/// that grows. Its final value combines the independent contributions of all iterations.
record Accumulator(Element variable, Updates.Operation operation, Value initialValue) {

    /// Returns the accumulators in the code of a loop.
    static List<Accumulator> allOf(Tree code, SourceIndex sources, Bindings outerBindings) {
        var updates = new Updates(sources).allIn(code);
        var changedVariables = new Updates(sources).variablesChangedIn(code);
        var accumulators = new ArrayList<Accumulator>();
        for (var variable : changedVariables) {
            var ownUpdates =
                    updates.stream().filter(update -> update.variable().equals(variable)).toList();
            var operation = ownUpdates.getFirst().operation();
            boolean isNeverRead =
                    sources.usesIn(code, variable).size()
                            == ownUpdates.stream().mapToInt(Updates.Update::useCount).sum();

            if (isNeverRead
                    && ownUpdates.stream().allMatch(update -> update.operation() == operation)) {
                outerBindings
                        .find(variable)
                        .map(initialValue -> new Accumulator(variable, operation, initialValue))
                        .filter(Accumulator::isSupported)
                        .ifPresent(accumulators::add);
            }
        }
        return accumulators;
    }

    private boolean isSupported() {
        return switch (operation) {
            case ADD, SUBTRACT, MAX, MIN ->
                    variable.asType().getKind().isPrimitive()
                            && JavaTypes.isInteger(variable.asType());
            case AND, OR -> variable.asType().getKind() == TypeKind.BOOLEAN;
            case INSERT -> initialValue instanceof SymbolicCollection;
            case PUT, MERGE -> initialValue instanceof SymbolicMap;
            case SEND -> true;
            case DECLARE -> Settings.isRecorded(initialValue);
            case OTHER -> false;
        };
    }

    /// Returns the value from which an iteration computes its contribution.
    Value neutralValue() {
        return switch (operation) {
            case ADD, SUBTRACT -> JavaTypes.convert(Value.constant(0), variable.asType());
            case AND, OR -> Value.constant(operation == Updates.Operation.AND);
            case MAX, MIN -> initialValue;
            case DECLARE -> Settings.none();
            case SEND -> Outcomes.moveTo(initialValue.field(0));
            case INSERT ->
                    initialValue.elements().isSet()
                            ? SymbolicCollection.EMPTY.toSet()
                            : SymbolicCollection.EMPTY;
            case PUT, MERGE -> SymbolicMap.EMPTY;
            case OTHER -> throw new IllegalStateException("not an accumulator: " + variable);
        };
    }

    /// Returns the value after the loop.
    ///
    /// @param iteration gives the value after an iteration, from the value before it and the element
    Value finalValue(Loop loop, BinaryOperator<Value> iteration) {
        UnaryOperator<Value> contribution =
                element -> Failures.ignored(() -> iteration.apply(neutralValue(), element));
        var elements = loop.elements();
        SymbolicCollection.Condition isSet = element -> contribution.apply(element).condition();
        return switch (operation) {
            case ADD -> Value.of(Terms.plus(initialValue.term(), count(elements, contribution, 1)));
            case SUBTRACT ->
                    Value.of(Terms.minus(initialValue.term(), count(elements, contribution, -1)));
            case AND -> Value.of(Terms.and(initialValue.condition(), elements.allMatch(isSet)));
            case OR -> Value.of(Terms.or(initialValue.condition(), elements.anyMatch(isSet)));
            case INSERT -> collect(loop, element -> contribution.apply(element).elements());
            case MAX, MIN ->
                    Extremes.of(
                            elements.map(contribution).plus(initialValue),
                            operation == Updates.Operation.MAX);
            case SEND ->
                    Outcomes.alsoSending(
                            initialValue,
                            joined(loop, it -> contribution.apply(it).field(1).elements()));
            case DECLARE -> Settings.withLoop(initialValue, elements, contribution);
            case PUT -> putAll(elements, contribution, contribution);
            case MERGE -> {
                if (!elements.isSet() && loop.order() == Loop.Order.OF_COLLECTION) {
                    throw new UnsupportedConstructException(
                            "merge in a loop over a list, whose elements may repeat",
                            InvariantLoop.REMEDY
                                    + " Or loop over a map or a set, such as Set.copyOf(list).");
                }
                UnaryOperator<Value> merged = key -> iteration.apply(initialValue, key);
                elements.map(merged).evaluated();
                yield putAll(elements, contribution, merged);
            }
            case OTHER -> throw new IllegalStateException("not an accumulator: " + variable);
        };
    }

    /// The last value of a key is known only if each iteration uses its element as the key.
    private Value putAll(
            SymbolicCollection elements,
            UnaryOperator<Value> contribution,
            UnaryOperator<Value> changedMap) {
        Function<Value, SymbolicCollection> keysOf =
                element -> SymbolicMap.of(contribution.apply(element)).keys();
        if (!elements.allMatch(it -> keysOf.apply(it).allMatch(key -> Equality.of(key, it)))
                .isTrue()) {
            throw dependentIterations();
        }
        var keys = elements.filter(key -> keysOf.apply(key).contains(key)).toSet();
        return SymbolicMap.of(initialValue)
                .putAll(
                        new SymbolicMap(
                                keys, key -> SymbolicMap.of(changedMap.apply(key)).valueAt(key)));
    }

    static UnsupportedConstructException dependentIterations() {
        return new UnsupportedConstructException(
                "a loop of unknown length whose iterations depend on each other",
                InvariantLoop.REMEDY
                        + " A loop needs none if it only searches, counts, sends, sets a flag, adds"
                        + " to a collection, takes x = Math.max(x, y), or puts or merges with its"
                        + " variable as the key.");
    }

    private static Term count(
            SymbolicCollection elements, UnaryOperator<Value> contribution, int step) {
        return elements.count(
                element -> isStep(contribution.apply(element).term(), Term.number(step)));
    }

    /// Returns the condition that a number, which must evidently be 0 or the step, is the step.
    private static Term isStep(Term number, Term step) {
        if (number.is(Operator.CONDITIONAL)) {
            return Terms.conditional(
                    number.argument(0),
                    isStep(number.argument(1), step),
                    isStep(number.argument(2), step));
        }
        if (number.is(Operator.MINUS) && number.argument(0).equals(Terms.ZERO)) {
            return isStep(number.argument(1), Terms.minus(Terms.ZERO, step));
        }
        if (!number.equals(step) && !number.equals(Terms.ZERO)) {
            throw new UnsupportedConstructException(
                    "a loop of unknown length that adds more than one in an iteration",
                    InvariantLoop.REMEDY + " Or use the sum of a stream.");
        }
        return Terms.truth(number.equals(step));
    }

    /// Joins the lists of all iterations. The order is kept if none has more than one element.
    private static SymbolicCollection joined(Loop loop, Function<Value, SymbolicCollection> lists) {
        var sizes = new HashSet<Term>();
        loop.elements().forEachSymbolicElement(it -> sizes.add(lists.apply(it).size()));
        return loop.order() != Loop.Order.DESCENDING
                        && sizes.stream().allMatch(it -> Terms.less(Terms.ONE, it).isFalse())
                ? loop.elements().mapPartially(lists)
                : loop.flatMap(lists);
    }

    private Value collect(Loop loop, Function<Value, SymbolicCollection> addedElements) {
        var initialElements = initialValue.elements();
        if (initialElements.isSet()) {
            return initialElements.concat(loop.elements().flatMap(addedElements)).toSet();
        }
        var elements = loop.elements();
        var sizes = new HashSet<Term>();
        elements.forEachSymbolicElement(it -> sizes.add(addedElements.apply(it).size()));
        var size =
                sizes.size() == 1 && loop.order() != Loop.Order.DESCENDING
                        ? Iterables.getOnlyElement(sizes)
                        : Terms.ZERO;
        if (size.equals(Terms.ONE)) {
            return initialElements.concat(
                    elements.map(it -> addedElements.apply(it).elementAt(Terms.ZERO)));
        }
        if (!size.isNumber() || size.value() == 0 || !elements.isOrdered()) {
            return initialElements.concat(joined(loop, addedElements));
        }
        UnaryOperator<Value> elementAt =
                index ->
                        addedElements
                                .apply(
                                        elements.elementAt(
                                                Terms.floorDiv(index.term(), size.value())))
                                .elementAt(Terms.floorMod(index.term(), size.value()));
        return initialElements.concat(
                SymbolicCollection.indices(Terms.times(size, elements.size())).map(elementAt));
    }
}
