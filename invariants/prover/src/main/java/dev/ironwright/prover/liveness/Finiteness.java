package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.implies;
import static dev.ironwright.prover.logic.Terms.less;
import static dev.ironwright.prover.logic.Terms.truth;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Value;

import java.util.List;

/// Shows that values come from a finite set, by comparing them with one unknown limit. The limit is
/// any number that exceeds the bounds, the tuple, and the integers that have stopped changing.
///
/// @param hasFewStrings whether all strings are constants, because no code is opaque
record Finiteness(boolean hasFewStrings) {
    private static final Term LIMIT = Term.function("rank!limit", false, List.of());

    /// Lets the limit cover sums and small multiples of the numbers that it exceeds.
    private static final int MARGIN = 16;

    private static final int LEAST_LIMIT = 1_000_000;

    static Term isLarge() {
        return less(Term.number(LEAST_LIMIT), LIMIT);
    }

    /// Returns the assumption that the limit is well above a number, which must not change any more.
    static Term exceeds(Term number) {
        return isWithin(Terms.times(Term.number(MARGIN), number));
    }

    static Term isWithin(Term number) {
        return and(isAbove(number), isBelow(number));
    }

    static Term isAbove(Term number) {
        return atMost(Terms.ZERO, Terms.plus(number, LIMIT));
    }

    static Term isBelow(Term number) {
        return atMost(number, LIMIT);
    }

    /// Returns a condition that only finitely many values satisfy.
    Term isSmall(Value value) {
        return switch (value) {
            case Value.Scalar scalar when scalar.isInteger() -> isWithin(scalar.term());
            case Value.Scalar(var term, var type) ->
                    truth(
                            term.isBoolean()
                                    || type.isEnum()
                                    || (type == String.class
                                            && (hasFewStrings || term.isLiteral())));
            case Value.Composite composite -> and(Values.map(composite.fields(), this::isSmall));
            case Value.OptionalValue(var isPresent, var content) ->
                    implies(isPresent, isSmall(content));
            case Value.Choice(var condition, var ifTrue, var ifFalse) ->
                    Terms.conditional(condition, isSmall(ifTrue), isSmall(ifFalse));
            case SymbolicCollection elements ->
                    and(
                            elements.isSet() ? Terms.TRUE : isBelow(elements.size()),
                            elements.allMatch(this::isSmall));
            case SymbolicMap map -> isSmall(map.entries());
            default -> Terms.FALSE;
        };
    }
}
