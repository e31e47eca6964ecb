package dev.ironwright.invariants.prover.validation;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Ints;

import dev.ironwright.invariants.prover.logic.Interpretation;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.SymbolicCollection;
import dev.ironwright.invariants.prover.value.SymbolicMap;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.invariants.prover.value.Value;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// Gives the Java value that a symbolic value has in an interpretation. Its methods throw
/// [IllegalArgumentException] if there is none, for example because a constructor rejects it.
record ValueDecoder(Interpretation interpretation) {
    private static final int MAX_LIST_LENGTH = 100;

    Object decode(Value value) {
        return toJava(literalOf(value));
    }

    /// Replaces the terms of a value by literals, apart from those in its collections.
    private Value literalOf(Value value) {
        return withScalars(value, interpretation::evaluate);
    }

    /// Replaces the terms in the order of [Equality#tupleOf].
    private Value withScalars(Value value, ToLongFunction<Term> scalars) {
        return switch (value) {
            case Value.Scalar(var term, var type) -> new Value.Scalar(literal(term, scalars), type);
            case Value.Composite(var type, var fields) ->
                    new Value.Composite(
                            type, fields.stream().map(it -> withScalars(it, scalars)).toList());
            case Value.OptionalValue(var isPresent, var content) ->
                    new Value.OptionalValue(
                            literal(isPresent, scalars), withScalars(content, scalars));
            case Value.Choice(var condition, var ifTrue, var ifFalse) ->
                    withScalars(interpretation.satisfies(condition) ? ifTrue : ifFalse, scalars);
            default -> value;
        };
    }

    private static Term literal(Term term, ToLongFunction<Term> scalars) {
        long number = scalars.applyAsLong(term);
        return term.isBoolean() ? Terms.truth(number != 0) : Term.number(number);
    }

    /// Returns the elements of a collection of an arbitrary state, with literals as their terms.
    List<Value> elementsOf(SymbolicCollection collection) {
        if (collection.isOrdered()) {
            long length = interpretation.evaluate(collection.size());
            Preconditions.checkArgument(length <= MAX_LIST_LENGTH, "the list is too long");
            return LongStream.range(0, length)
                    .mapToObj(i -> literalOf(collection.elementAt(Term.number(i))))
                    .toList();
        }
        var shapes = new ArrayList<Value>();
        collection.forEachSymbolicElement(shapes::add);
        return interpretation.tuplesOf(collection.tuples()).stream()
                .map(List::iterator)
                .map(tuple -> withScalars(shapes.getFirst(), _ -> tuple.next()))
                .toList();
    }

    private Object toJava(Value literal) {
        return switch (literal) {
            case Value.Scalar(var term, var type) ->
                    term.isBoolean() ? term.isTrue() : scalarOf(term.value(), type);
            case Value.Composite(var type, var fields) ->
                    Records.construct(type, fields.stream().map(this::toJava).toArray());
            case Value.OptionalValue(var isPresent, var content) ->
                    isPresent.isTrue() ? Optional.of(toJava(content)) : Optional.empty();
            case SymbolicCollection collection -> {
                var elements = Values.map(elementsOf(collection), this::toJava);
                yield collection.isSet() ? Values.union(Set.of(), elements) : elements;
            }
            case SymbolicMap map -> {
                var entries = Map.of();
                for (var key : elementsOf(map.keys())) {
                    entries = Values.put(entries, toJava(key), decode(map.valueAt(key)));
                }
                yield entries;
            }
            default -> throw new IllegalStateException("a state contains " + literal);
        };
    }

    private static Object scalarOf(long number, Class<?> type) {
        if (type == String.class) {
            return Translation.stringOf(number).orElse("text" + number);
        }
        if (type.isEnum()) {
            var constants = type.getEnumConstants();
            Preconditions.checkArgument(
                    0 <= number && number < constants.length, "no such constant");
            return constants[(int) number];
        }
        return type == Long.class ? (Object) number : (Object) Ints.checkedCast(number);
    }
}
