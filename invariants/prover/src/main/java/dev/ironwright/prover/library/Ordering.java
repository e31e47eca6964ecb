package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Permutations;
import dev.ironwright.prover.value.SortedOrder;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A `Comparator`.
///
/// @param isKnownFor whether only the JDK's orders compare such a value, so that the result is consistent
public record Ordering(BiFunction<Value, Value, Term> comparison, Predicate<Value> isKnownFor) {

    /// Returns the natural order, given the evaluation of `compareTo`.
    public static Ordering natural(BiFunction<Value, Value, Term> compareTo) {
        return new Ordering(compareTo, MapMethods::isNaturallyOrdered);
    }

    /// Returns the order that a comparator, which may be a lambda, defines.
    public static Ordering of(Value comparator) {
        return comparator instanceof Value.Internal(Ordering ordering)
                ? ordering
                : new Ordering((a, b) -> comparator.call(a, b).term(), _ -> false);
    }

    static Value callStatic(LibraryCall call) {
        return new Value.Internal(
                switch (call.signature()) {
                    case "naturalOrder/0" -> call.naturalOrder();
                    case "reverseOrder/0" -> call.naturalOrder().reversed();
                    case "comparingByKey/0" -> call.naturalOrder().on(entry -> entry.field(0));
                    case "comparingByValue/0" -> call.naturalOrder().on(entry -> entry.field(1));
                    case "comparing/1", "comparing/2", "comparingInt/1", "comparingLong/1" ->
                            ofArguments(call);
                    default -> throw call.unsupported();
                });
    }

    /// Reads a comparator, or a key with an optional comparator.
    private static Ordering ofArguments(LibraryCall call) {
        if (call.argument(0) instanceof Value.Internal(Ordering ordering)) {
            return ordering;
        }
        var keyOrder = call.arguments().size() == 2 ? of(call.argument(1)) : call.naturalOrder();
        return keyOrder.on(call.argument(0)::call);
    }

    Value call(LibraryCall call) {
        return switch (call.name()) {
            case "compare" -> Value.of(comparison.apply(call.argument(0), call.argument(1)));
            case "reversed" -> new Value.Internal(reversed());
            case "thenComparing", "thenComparingInt", "thenComparingLong" ->
                    new Value.Internal(then(ofArguments(call)));
            default -> throw call.unsupported();
        };
    }

    private Ordering reversed() {
        return new Ordering((a, b) -> comparison.apply(b, a), isKnownFor);
    }

    private Ordering on(UnaryOperator<Value> key) {
        return new Ordering(
                (a, b) -> comparison.apply(key.apply(a), key.apply(b)),
                it -> isKnownFor.test(key.apply(it)));
    }

    private Ordering then(Ordering next) {
        return new Ordering(
                (a, b) -> {
                    var first = comparison.apply(a, b);
                    var isTie = Terms.equal(first, Terms.ZERO);
                    return replaceZero(
                            first,
                            Failures.guarded(isTie, Terms.ZERO, () -> next.comparison.apply(a, b)));
                },
                isKnownFor.and(next.isKnownFor));
    }

    private static Term replaceZero(Term number, Term replacement) {
        return number.is(Operator.CONDITIONAL)
                ? Terms.conditional(
                        number.argument(0),
                        replaceZero(number.argument(1), replacement),
                        replaceZero(number.argument(2), replacement))
                : Terms.conditional(Terms.equal(number, Terms.ZERO), replacement, number);
    }

    /// Evaluates `max` or `min` of a stream or of `Collections`. Any of several tied elements may be
    /// the result. An inconsistent comparator counts as an exception.
    Value.OptionalValue extremeOf(SymbolicCollection elements, LibraryCall call) {
        // A stream passes the best element so far as the first argument, and Collections as the
        // second.
        boolean isStream = !call.owner().equals("Collections");
        BiFunction<Value, Value, Term> losesTo =
                (best, next) -> {
                    var result =
                            isStream ? comparison.apply(best, next) : comparison.apply(next, best);
                    return call.name().equals("max") == isStream
                            ? Terms.less(result, Terms.ZERO)
                            : Terms.less(Terms.ZERO, result);
                };
        Function<Value, SymbolicCollection> betterThan =
                element -> elements.filter(it -> losesTo.apply(element, it));
        if (!Failures.ignored(() -> elements.allMatch(it -> Terms.truth(isKnownFor.test(it))))
                .isTrue()) {
            Failures.failIf(elements.anyMatch(it -> losesTo.apply(it, it)));
            Failures.failIf(
                    elements.anyMatch(a ->
                            betterThan
                                    .apply(a)
                                    .flatMap(betterThan)
                                    .anyMatch(c -> Terms.not(losesTo.apply(a, c)))));
        }
        var extremes = elements.filter(it -> betterThan.apply(it).isEmpty());
        return new Value.OptionalValue(
                Terms.not(elements.isEmpty()), Choices.anyElementOf(extremes));
    }

    /// Sorts by one of the JDK's orders. Ties may have any order.
    ///
    /// @param elements is a set if the elements are known to be distinct
    Value sort(SymbolicCollection elements, LibraryCall call) {
        if (!elements.allMatch(it -> Terms.truth(isKnownFor.test(it))).isTrue()) {
            throw new UnsupportedConstructException(
                    "sorting by a comparison of your own",
                    "Use Comparator.comparing with keys that are numbers, strings, enums or host"
                            + " ids.");
        }
        if (Translation.unfolds()) {
            elements.forEachSymbolicElement(it -> {
                var _ = comparison.apply(it, it); // A key may throw.
            });
            return Permutations.listOf(elements, Optional.of(comparison));
        }
        elements.map(it -> Value.of(comparison.apply(it, it))).evaluated();
        return arrange(elements, equals(call.naturalOrder())).asList();
    }

    /// Returns the same set or list in this order, which only code that reads a position pays for.
    public SymbolicCollection arrange(SymbolicCollection elements, boolean isNatural) {
        return SortedOrder.of(elements, comparison, isNatural);
    }
}
