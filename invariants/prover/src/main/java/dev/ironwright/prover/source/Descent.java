package dev.ironwright.prover.source;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;

/// The well-founded order that justifies recursion and induction.
public final class Descent {
    /// The function that measures a value of an opaque interface.
    static final String FIELD_COUNT = "fieldCount";

    private Descent() {}

    /// Compares lexicographically: first the integers and the sizes of values of opaque
    /// interfaces, and then the lengths of lists.
    public static Term precedes(List<Value> smaller, List<Value> larger) {
        var first = measuresOf(smaller);
        var second = measuresOf(larger);
        assert first.size() == second.size();
        var result = Terms.FALSE;
        for (int i = first.size() - 1; i >= 0; i--) {
            var falls = Terms.within(first.get(i), Terms.ZERO, second.get(i));
            result = Terms.or(falls, Terms.and(Terms.equal(first.get(i), second.get(i)), result));
        }
        return result;
    }

    private static List<Term> measuresOf(List<Value> values) {
        return Values.concat(
                Values.map(values, Descent::measureOf), Values.map(values, Descent::lengthOf));
    }

    private static Term lengthOf(Value value) {
        return value instanceof SymbolicCollection list && !list.isSet() ? list.size() : Terms.ZERO;
    }

    private static Term measureOf(Value value) {
        return switch (value) {
            case Value.Scalar it when it.isInteger() -> it.term();
            case Value.Scalar it when it.type().isInterface() ->
                    UnknownCalls.termOf(
                            FIELD_COUNT, int.class, it, real -> fieldCountOf(real, it.type()));
            case Value.Choice it ->
                    Terms.conditional(
                            it.selector(), measureOf(it.ifTrue()), measureOf(it.ifFalse()));
            default -> Terms.ZERO;
        };
    }

    private static int fieldCountOf(Object value, Class<?> root) {
        return Records.components(value.getClass()).stream()
                .mapToInt(it ->
                        it.getType() == root ? 1 + fieldCountOf(Records.get(it, value), root) : 1)
                .sum();
    }

    /// Defines the measure of a value by those of its fields.
    static Term countsFields(OpaqueValues values, Value value, Term count) {
        var root = ((Value.Scalar) value).type();
        var facts = new ArrayList<>(List.of(Terms.atMost(Terms.ZERO, count)));
        for (var variant : OpaqueValues.variantsOf(root)) {
            var components = Records.components(variant);
            var sum = Term.number(components.size());
            for (int i = 0; i < components.size(); i++) {
                if (components.get(i).getType() == root) {
                    sum = Terms.plus(sum, measureOf(values.contentOf(value, variant).field(i)));
                }
            }
            facts.add(
                    Terms.implies(
                            OpaqueValues.isInstance(value, variant), Terms.equal(count, sum)));
        }
        return Terms.and(facts);
    }
}
