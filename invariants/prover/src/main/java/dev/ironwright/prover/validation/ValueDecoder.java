package dev.ironwright.prover.validation;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// Gives the Java value that a symbolic value has in an interpretation. Its methods throw
/// [IllegalArgumentException] if there is none, for example because a constructor rejects it.
record ValueDecoder(Interpretation interpretation) {
    private static final int MAX_LIST_LENGTH = 1000;
    private static final Map<Class<?>, Object> EMPTY_VALUES =
            Map.of(
                    List.class,
                    List.of(),
                    Set.class,
                    Set.of(),
                    Map.class,
                    Map.of(),
                    String.class,
                    "",
                    int.class,
                    0,
                    long.class,
                    0L,
                    boolean.class,
                    false);

    /// An expression for elements of a collection, with the variables on which it depends.
    private record Element(Value value, List<Term> variables) {}

    Object decode(Value value) {
        return switch (value) {
            case Value.Scalar(var term, var type) ->
                    term.isBoolean()
                            ? interpretation.satisfies(term)
                            : scalarOf(interpretation.evaluate(term), type);
            case Value.Composite(var type, var fields) -> decodeRecord(type, fields);
            case Value.OptionalValue(var isPresent, var content) ->
                    interpretation.satisfies(isPresent)
                            ? Optional.of(decode(content))
                            : Optional.empty();
            case Value.Choice(var condition, var ifTrue, var ifFalse) ->
                    decode(interpretation.satisfies(condition) ? ifTrue : ifFalse);
            case SymbolicCollection collection -> {
                var elements = map(collection, this::decode);
                yield collection.isSet() ? Values.union(Set.of(), elements) : elements;
            }
            case SymbolicMap map -> {
                var entries = Map.of();
                for (var entry :
                        map(map.keys(), key -> Map.entry(decode(key), decode(map.valueAt(key))))) {
                    entries = Values.put(entries, entry.getKey(), entry.getValue());
                }
                yield entries;
            }
            default -> throw new IllegalArgumentException("not a value: " + value);
        };
    }

    private Object decodeRecord(Class<?> type, List<Value> fields) {
        var values = fields.stream().map(this::decode).toArray();
        for (int i = 0; i < values.length; i++) {
            if (Records.components(type).get(i).getType() == ImmutableSet.class) {
                values[i] = ImmutableSet.copyOf((Set<?>) values[i]);
            }
        }
        return Records.construct(type, values);
    }

    /// Reads each element, which can be evaluated only during that call. If the order is unknown, an
    /// element may be read more than once.
    <T> List<T> map(SymbolicCollection collection, Function<Value, T> reader) {
        if (collection.isOrdered()) {
            long length = interpretation.evaluate(collection.size());
            Preconditions.checkArgument(length <= MAX_LIST_LENGTH, "the list is too long");
            return LongStream.range(0, length)
                    .mapToObj(i -> reader.apply(collection.elementAt(Term.number(i))))
                    .toList();
        }
        int outerCount = Translation.boundVariables().size();
        var elements = new ArrayList<Element>();
        var body =
                collection.anyMatch(value -> {
                    var variables = Translation.boundVariables().stream().skip(outerCount).toList();
                    elements.add(new Element(value, variables));
                    return Terms.yieldTuple(
                            Values.prepend(Term.number(elements.size() - 1), variables));
                });
        var results = new ArrayList<T>();
        for (var tuple : interpretation.tuplesOf(body)) {
            var element = elements.get(Ints.checkedCast(tuple.getFirst()));
            results.add(
                    with(element.variables, Values.tail(tuple), () -> reader.apply(element.value)));
        }
        return List.copyOf(results);
    }

    /// Runs a task that decodes values in which these variables occur.
    <T> T with(List<Term> variables, List<Long> values, Supplier<T> task) {
        return Translation.binding(variables, () -> interpretation.with(variables, values, task));
    }

    /// Returns a value of an opaque type that no sampled state has, such as an empty batch.
    private static Object emptyRecordOf(Class<?> type) {
        Preconditions.checkArgument(type.isRecord(), "no known value");
        var values =
                Values.map(
                        Records.components(type),
                        it -> Optional.ofNullable(EMPTY_VALUES.get(it.getType())));
        Preconditions.checkArgument(
                values.stream().allMatch(Optional::isPresent), "no known value");
        return Records.construct(type, values.stream().map(Optional::orElseThrow).toArray());
    }

    private static Object scalarOf(long number, Class<?> type) {
        if (type == String.class) {
            return Translation.stringOf(number).orElse("text" + number);
        }
        if (OpaqueTypes.isOpaque(type)) {
            return Translation.opaqueValueOf(type, number).orElseGet(() -> emptyRecordOf(type));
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
