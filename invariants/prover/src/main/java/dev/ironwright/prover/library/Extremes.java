package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;
import dev.ironwright.prover.value.Value.Scalar;

import java.util.HashSet;
import java.util.List;
import java.util.function.UnaryOperator;

/// The least and the greatest of a collection of integers.
public final class Extremes {

    /// An `OptionalInt` or an `OptionalLong`, which is never equal to an `Optional`.
    record OptionalNumber(OptionalValue optional) {
        Value call(LibraryCall call) {
            return OptionalMethods.call(optional, call);
        }
    }

    private Extremes() {}

    /// Returns the least or the greatest element, which is meaningless if there is none.
    public static Value of(SymbolicCollection integers, boolean isGreatest) {
        UnaryOperator<Term> oriented = term -> isGreatest ? NumberMethods.negate(term) : term;
        var integerClasses = new HashSet<Class<?>>();
        var tuples =
                integers.map(
                                element -> {
                                    if (element instanceof Scalar scalar && scalar.isInteger()) {
                                        integerClasses.add(scalar.type());
                                    } else if (element != Marker.UNDEFINED) {
                                        throw new UnsupportedConstructException(
                                                "the minimum or maximum of anything but integers",
                                                "Make the element a parameter, and compare it with"
                                                        + " the others by allMatch.");
                                    }
                                    return Value.of(oriented.apply(element.term()));
                                })
                        .tuples();
        return new Scalar(
                oriented.apply(Terms.least(tuples)),
                integerClasses.contains(Long.class) ? Long.class : Integer.class);
    }

    /// Evaluates `Collections.min` or `Collections.max`.
    static Value ofCollection(LibraryCall call) {
        Failures.failIf(call.collection(0).isEmpty());
        boolean isNatural = call.arguments().size() == 1;
        var areIntegers =
                call.collection(0)
                        .allMatch(it ->
                                Terms.truth(it instanceof Scalar scalar && scalar.isInteger()));
        if (isNatural && areIntegers.isTrue()) {
            return of(call.collection(0), call.name().equals("max"));
        }
        var order = isNatural ? call.naturalOrder() : Ordering.of(call.argument(1));
        return order.extremeOf(call.collection(0), call).content();
    }

    /// Returns the first or the last element of a sorted set, and records a failure if it is empty.
    static Value ofSorted(SymbolicCollection set, boolean isLast, LibraryCall call) {
        return ofCollection(
                new LibraryCall(
                        "Collections", isLast ? "max" : "min", List.of(set), call.naturalOrder()));
    }

    /// Evaluates `min` or `max` on a primitive stream.
    static Value ofStream(SymbolicCollection integers, LibraryCall call) {
        return new Value.Internal(
                new OptionalNumber(
                        new OptionalValue(
                                Terms.not(integers.isEmpty()),
                                of(integers, call.name().equals("max")))));
    }
}
