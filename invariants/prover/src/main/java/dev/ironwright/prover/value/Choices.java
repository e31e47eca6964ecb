package dev.ironwright.prover.value;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Value.AnyOf;
import dev.ironwright.prover.value.Value.Choice;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;
import dev.ironwright.prover.value.Value.Scalar;

import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Combines the values of several paths into one, and splits such values again.
public final class Choices {
    private Choices() {}

    /// Evaluates `condition ? ifTrue : ifFalse`.
    public static Value branch(Term condition, Supplier<Value> ifTrue, Supplier<Value> ifFalse) {
        return merge(
                condition,
                Failures.guarded(condition, Marker.UNDEFINED, ifTrue),
                Failures.guarded(Terms.not(condition), Marker.UNDEFINED, ifFalse));
    }

    /// Returns the value that is `first` if the condition holds, and otherwise `second`. Values of
    /// the same structure are merged scalar by scalar.
    public static Value merge(Term condition, Value first, Value second) {
        if (condition.isTrue() || second == Marker.UNDEFINED || first.equals(second)) {
            return first;
        }
        if (condition.isFalse() || first == Marker.UNDEFINED) {
            return second;
        }
        return switch (first) {
            case Scalar(var term, var type)
                    when second instanceof Scalar scalar && scalar.type() == type ->
                    new Scalar(Terms.conditional(condition, term, scalar.term()), type);
            case OptionalValue(var isPresent, var content)
                    when second instanceof OptionalValue optional ->
                    new OptionalValue(
                            Terms.conditional(condition, isPresent, optional.isPresent()),
                            merge(condition, content, optional.content()));
            case SymbolicCollection elements
                    when second instanceof SymbolicCollection collection
                            && collection.isSet() == elements.isSet() ->
                    SymbolicCollection.merge(condition, elements, collection);
            case SymbolicMap map when second instanceof SymbolicMap secondMap ->
                    SymbolicMap.merge(condition, map, secondMap);
            // Moves stay apart, which gives the solver one simple case for each.
            case Composite(var type, var fields)
                    when second instanceof Composite composite
                            && composite.type() == type
                            && type != Outcome.Move.class ->
                    new Composite(
                            type,
                            IntStream.range(0, fields.size())
                                    .mapToObj(i ->
                                            merge(
                                                    condition,
                                                    fields.get(i),
                                                    composite.fields().get(i)))
                                    .toList());
            default -> new Choice(condition, first, second);
        };
    }

    /// Applies an operation to each value that this one can be.
    public static Value mapAlternatives(Value value, UnaryOperator<Value> operation) {
        return switch (value) {
            case Choice(var condition, var ifTrue, var ifFalse) ->
                    branch(
                            condition,
                            () -> mapAlternatives(ifTrue, operation),
                            () -> mapAlternatives(ifFalse, operation));
            case AnyOf(var candidates) ->
                    anyElementOf(
                            candidates.flatMap(candidate ->
                                    Failures.possiblySkipped(() ->
                                            alternativesOf(
                                                    mapAlternatives(candidate, operation)))));
            default -> value == Marker.UNDEFINED ? value : operation.apply(value);
        };
    }

    /// Returns the values that this one can be.
    public static SymbolicCollection alternativesOf(Value value) {
        return switch (value) {
            case Choice(var condition, var ifTrue, var ifFalse) ->
                    SymbolicCollection.merge(
                            condition, alternativesOf(ifTrue), alternativesOf(ifFalse));
            case AnyOf(var candidates) -> candidates;
            default ->
                    value == Marker.UNDEFINED
                            ? SymbolicCollection.EMPTY
                            : SymbolicCollection.of(value);
        };
    }

    /// Returns a collection with this one value, split by its structure. Unlike [#alternativesOf],
    /// it never has more than one element, so it can stand for the value in a collection.
    public static SymbolicCollection casesOf(Value value) {
        return switch (value) {
            case Choice(var condition, var ifTrue, var ifFalse) ->
                    SymbolicCollection.merge(condition, casesOf(ifTrue), casesOf(ifFalse));
            case AnyOf _ -> throw value.unsupportedUse();
            default -> alternativesOf(value);
        };
    }

    /// Over-approximates the first element of a collection, whose order may be unknown.
    public static Value anyElementOf(SymbolicCollection collection) {
        var candidates = collection.flatMap(Choices::alternativesOf);
        var distinctCandidates = new HashSet<Value>();
        candidates.forEachSymbolicElement(distinctCandidates::add);
        if (distinctCandidates.isEmpty()) {
            return Marker.UNDEFINED;
        }
        if (distinctCandidates.contains(Marker.NULL)) {
            throw new AnyOf(candidates).unsupportedUse();
        }
        var firstCandidate = distinctCandidates.iterator().next();
        boolean isConstant =
                firstCandidate instanceof Marker
                        || firstCandidate instanceof Scalar scalar
                                && scalar.term().dependsOnlyOn(Translation.boundVariables());
        if (isConstant && distinctCandidates.size() == 1) {
            return firstCandidate;
        }
        Translation.noteApproximation();
        return new AnyOf(candidates);
    }

    /// Returns true for a value that is known only to be one of several.
    public static boolean dependsOnOrder(Value value) {
        return switch (value) {
            case AnyOf _ -> true;
            case Choice choice ->
                    dependsOnOrder(choice.ifTrue()) || dependsOnOrder(choice.ifFalse());
            case OptionalValue optional -> dependsOnOrder(optional.content());
            default -> false;
        };
    }

    /// Applies an operation to a value, once for each possibility if it depends on an order.
    public static Value resolve(Value value, UnaryOperator<Value> operation) {
        if (!dependsOnOrder(value)) {
            return operation.apply(value);
        }
        if (value instanceof OptionalValue(var isPresent, var content)) {
            return branch(
                    isPresent,
                    () ->
                            resolve(
                                    content,
                                    it -> operation.apply(new OptionalValue(Terms.TRUE, it))),
                    () -> operation.apply(OptionalValue.EMPTY));
        }
        return mapAlternatives(value, it -> resolve(it, operation));
    }

    /// Like [#resolve], for several values.
    public static Value resolveAll(List<Value> values, Function<List<Value>, Value> operation) {
        int index = Iterables.indexOf(values, Choices::dependsOnOrder);
        return index < 0
                ? operation.apply(values)
                : resolve(
                        values.get(index),
                        it -> resolveAll(Values.replace(values, index, it), operation));
    }

    /// Returns the condition that a boolean is true for every order.
    public static Term isCertain(Value truth) {
        return dependsOnOrder(truth)
                ? alternativesOf(truth).allMatch(Value::condition)
                : truth.condition();
    }
}
