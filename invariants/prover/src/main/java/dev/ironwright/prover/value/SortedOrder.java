package dev.ironwright.prover.value;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.HostId;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.HashSet;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// The positions of the elements of a sorted collection.
///
/// Distinct numbers in their natural order have an exact formula, and so has the least of any
/// numbers. Other positions are those of a [Permutations] list.
public final class SortedOrder {
    private SortedOrder() {}

    /// Returns the same set or list, in the order of a comparison.
    public static SymbolicCollection of(
            SymbolicCollection elements,
            BiFunction<Value, Value, Term> comparison,
            boolean isNatural) {
        // All positions must come from one list, whichever quantifiers surround their use.
        var scope = Translation.boundVariables();
        Supplier<SymbolicCollection> list =
                Suppliers.memoize(() ->
                        Translation.bindingOnly(
                                scope,
                                () -> Permutations.listOf(elements, Optional.of(comparison))));
        var numbered = isNatural ? numberingOf(elements) : Optional.<Function<Term, Value>>empty();
        if (numbered.isEmpty()) {
            return elements.orderedBy((condition, rank) -> list.get().select(condition, rank));
        }
        var elementWith = numbered.get();
        // The solver relates a rank only to the count of the same tuples.
        var counted = elements.isSet() ? SymbolicCollection.setOf(elements::anyMatch) : elements;
        return counted.orderedBy((condition, rank) -> {
            var matches = elements.filter(condition);
            if (rank.equals(Terms.ZERO)) {
                return elementWith.apply(Terms.least(matches.map(SortedOrder::numberOf).tuples()));
            }
            return elements.isSet()
                    ? elementWith.apply(Terms.nth(matches.tuples(), rank))
                    : list.get().select(condition, rank);
        });
    }

    private static Value numberOf(Value element) {
        return element instanceof Value.Composite ? element.field(1) : element;
    }

    /// Returns the element for each number, if all are integers, enums or hosts of one known role.
    private static Optional<Function<Term, Value>> numberingOf(SymbolicCollection elements) {
        var shapes = new HashSet<Value>();
        Failures.ignored(() -> {
            elements.forEachSymbolicElement(it -> shapes.add(withNumber(it, Terms.ZERO)));
            return shapes;
        });
        return shapes.stream()
                .filter(it -> shapes.size() == 1 && it != Value.Marker.UNDEFINED)
                .findFirst()
                .map(shape -> number -> withNumber(shape, number));
    }

    /// Replaces the number that determines an element's order. Is undefined if there is none.
    private static Value withNumber(Value element, Term number) {
        return switch (element) {
            case Value.Scalar it when it.isInteger() || it.type().isEnum() ->
                    new Value.Scalar(number, it.type());
            case Value.Composite it
                    when it.type() == HostId.class && it.field(0).term().isNumber() ->
                    Value.composite(HostId.class, it.field(0), Value.of(number));
            default -> Value.Marker.UNDEFINED;
        };
    }
}
