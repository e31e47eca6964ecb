package dev.ironwright.prover.value;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Terms;

import java.util.ArrayList;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The result of `Collectors.toMap`, which throws if two elements have equal keys.
public record MapCollector(UnaryOperator<Value> keyOf, UnaryOperator<Value> valueOf) {

    public SymbolicMap collect(SymbolicCollection elements) {
        var keys = elements.map(keyOf).evaluated();
        elements.map(valueOf).evaluated();
        Failures.failIf(
                keys.anyMatch(
                        key -> Terms.less(Terms.ONE, keys.count(it -> Equality.of(it, key)))));
        return new SymbolicMap(SymbolicCollection.setOf(keys::anyMatch), lookupIn(elements));
    }

    private UnaryOperator<Value> lookupIn(SymbolicCollection elements) {
        if (Failures.ignored(() -> elements.allMatch(it -> Terms.truth(keyOf.apply(it).equals(it))))
                .isTrue()) {
            return valueOf;
        }
        if (!elements.isOrdered() && !UnknownValues.hasTuples(elements.map(valueOf))) {
            throw new UnsupportedConstructException(
                    "toMap on a stream of unknown order, with values that contain collections or"
                            + " sealed types",
                    "Use mapOf(keys, key -> value) or restrict from Values.");
        }
        return key -> {
            var matches = elements.filter(it -> Equality.of(keyOf.apply(it), key)).map(valueOf);
            return matches.isOrdered() ? matches.elementAt(Terms.ZERO) : onlyElementOf(matches);
        };
    }

    /// Each scalar of the only element is the least of that scalar in all elements.
    private static Value onlyElementOf(SymbolicCollection values) {
        var samples = new ArrayList<Value>();
        values.forEachSymbolicElement(samples::add);
        if (samples.isEmpty()) {
            return Value.Marker.UNDEFINED;
        }
        if (Set.copyOf(Values.map(samples, Equality::shapeOf)).size() > 1) {
            throw new UnsupportedConstructException(
                    "toMap with values of different classes",
                    "Use mapOf(keys, key -> value) from Values.");
        }
        return leastScalars(samples.getFirst(), values);
    }

    private static Value leastScalars(Value sample, SymbolicCollection values) {
        return switch (sample) {
            case Value.Scalar(var term, var type) when term.isBoolean() ->
                    new Value.Scalar(values.anyMatch(Value::condition), type);
            case Value.Scalar(var _, var type) ->
                    new Value.Scalar(Terms.least(values.tuples()), type);
            case Value.OptionalValue optional -> {
                var present = values.filter(it -> ((Value.OptionalValue) it).isPresent());
                var contents = present.map(it -> ((Value.OptionalValue) it).content());
                yield new Value.OptionalValue(
                        Terms.not(present.isEmpty()), leastScalars(optional.content(), contents));
            }
            case Value.Composite(var type, var fields) ->
                    new Value.Composite(
                            type,
                            IntStream.range(0, fields.size())
                                    .mapToObj(i ->
                                            leastScalars(
                                                    fields.get(i), values.map(it -> it.field(i))))
                                    .toList());
            default -> throw sample.unsupportedUse();
        };
    }
}
