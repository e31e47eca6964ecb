package dev.ironwright.prover.lemmas;

import com.google.common.primitives.Longs;

import dev.ironwright.prover.logic.Operator;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import java.util.function.LongFunction;
import java.util.function.LongToIntFunction;

/// Exact arithmetic on integers with few possible values, in the order encoding.
final class UnaryNumbers {
    /// An integer. The wire `atLeast[i]` is true if it is at least `values[i]`.
    final class Unary {
        private final long[] values;
        private final int[] atLeast;

        private Unary(long[] values, int[] atLeast) {
            this.values = values;
            this.atLeast = atLeast;
        }

        List<Long> values() {
            return Longs.asList(values);
        }

        int reaches(long value) {
            for (int i = 0; i < values.length; i++) {
                if (values[i] >= value) {
                    return atLeast[i];
                }
            }
            return Circuit.FALSE;
        }

        boolean isConstant() {
            return values.length == 1;
        }

        long max() {
            return values[values.length - 1];
        }

        /// Returns the value in the circuit's assignment.
        long current() {
            int i = values.length - 1;
            while (!circuit.isTrue(atLeast[i])) {
                i--;
            }
            return values[i];
        }
    }

    /// @param operation an operator, or the wire that chooses between the operands
    private record Application(Object operation, Unary left, Unary right) {}

    private final Circuit circuit;
    private final Map<Long, Unary> constants = new HashMap<>();
    private final Map<Application, Unary> results = new HashMap<>();
    private final Map<Application, Integer> comparisons = new HashMap<>();

    UnaryNumbers(Circuit circuit) {
        this.circuit = circuit;
    }

    Unary constant(long value) {
        return constants.computeIfAbsent(
                value, it -> new Unary(new long[] {it}, new int[] {Circuit.TRUE}));
    }

    Unary unknown(List<Long> values) {
        int[] previous = {Circuit.TRUE};
        return of(
                Longs.toArray(values),
                _ -> previous[0] = circuit.and(previous[0], circuit.newInput()));
    }

    /// Builds a number from its possible values, which may repeat. The array is reused.
    ///
    /// Sums multiply the possible values, so the result keeps only those that the wires can tell
    /// apart. Without that, the encoding of a few nested sums would dominate the circuit.
    private Unary of(long[] values, LongToIntFunction reaches) {
        Arrays.sort(values);
        var wires = new int[values.length];
        wires[0] = Circuit.TRUE;
        int count = 1;
        for (long value : values) {
            boolean isRepeated = value == values[count - 1];
            int wire = isRepeated ? Circuit.FALSE : reaches.applyAsInt(value);
            if (wire == Circuit.FALSE) {
                continue;
            }
            if (wire == wires[count - 1]) {
                // Whenever the number reaches the previous value, it reaches this one too, so it
                // never equals the previous one.
                count--;
            }
            values[count] = value;
            wires[count++] = wire;
        }
        return count == 1
                ? constant(values[0])
                : new Unary(Arrays.copyOf(values, count), Arrays.copyOf(wires, count));
    }

    Unary choose(int condition, Unary a, Unary b) {
        if (condition <= Circuit.TRUE || a.equals(b)) {
            return condition == Circuit.TRUE ? a : b;
        }
        return results.computeIfAbsent(
                new Application(condition, a, b),
                _ ->
                        of(
                                Longs.concat(a.values, b.values),
                                it -> circuit.choose(condition, a.reaches(it), b.reaches(it))));
    }

    Unary plus(Unary a, Unary b) {
        return results.computeIfAbsent(
                new Application(Operator.PLUS, a, b),
                _ -> {
                    var sums = new long[a.values.length * b.values.length];
                    Arrays.setAll(
                            sums,
                            i -> a.values[i / b.values.length] + b.values[i % b.values.length]);
                    return of(sums, sum -> anyValue(b, it -> a.reaches(sum - it)));
                });
    }

    /// Returns the wire that a number reaches some value for which a condition holds.
    private int anyValue(Unary number, LongToIntFunction condition) {
        var cases = new int[number.values.length];
        Arrays.setAll(
                cases, i -> circuit.and(number.atLeast[i], condition.applyAsInt(number.values[i])));
        return circuit.or(cases);
    }

    Unary apply(Unary a, Unary b, LongBinaryOperator operation) {
        return split(b, y -> split(a, x -> constant(operation.applyAsLong(x, y))));
    }

    Unary split(Unary selector, LongFunction<Unary> cases) {
        var result = cases.apply(selector.max());
        for (int i = selector.values.length - 2; i >= 0; i--) {
            result = choose(selector.atLeast[i + 1], result, cases.apply(selector.values[i]));
        }
        return result;
    }

    int less(Unary a, Unary b) {
        if (a.isConstant()) {
            return b.reaches(a.max() + 1);
        }
        if (b.isConstant()) {
            return Circuit.not(a.reaches(b.max()));
        }
        return comparisons.computeIfAbsent(
                new Application(Operator.LESS, a, b),
                _ -> anyValue(b, it -> Circuit.not(a.reaches(it))));
    }

    int equal(Unary a, Unary b) {
        if (a.equals(b) || a.isConstant() && b.isConstant()) {
            return a.equals(b) ? Circuit.TRUE : Circuit.FALSE;
        }
        return circuit.and(Circuit.not(less(a, b)), Circuit.not(less(b, a)));
    }

    int equal(List<Unary> a, List<Unary> b) {
        var wires = new int[a.size()];
        Arrays.setAll(wires, i -> equal(a.get(i), b.get(i)));
        return circuit.and(wires);
    }
}
