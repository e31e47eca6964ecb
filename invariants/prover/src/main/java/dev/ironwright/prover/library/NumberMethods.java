package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.ModuloAxioms;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// Integer arithmetic, and the methods of numbers, enums and strings.
public final class NumberMethods {
    private static final String FLOOR_MOD = ModuloAxioms.FUNCTION;
    private static final String REMAINDER = "remainder!";
    private static final String STRING_COMPARISON = "compareStrings!";

    /// The functions that the solver leaves uninterpreted.
    static final Map<String, ToLongFunction<List<Long>>> COMPUTED_FUNCTIONS =
            Map.of(
                    FLOOR_MOD,
                    operands ->
                            operands.get(1) == 0
                                    ? 0
                                    : Math.floorMod(operands.get(0), operands.get(1)),
                    REMAINDER,
                    operands -> operands.get(1) == 0 ? 0 : operands.get(0) % operands.get(1),
                    ModuloAxioms.QUOTIENT,
                    operands -> operands.get(1) == 0 ? 0 : operands.get(0) / operands.get(1),
                    ModuloAxioms.FLOOR_DIV,
                    operands ->
                            operands.get(1) == 0
                                    ? 0
                                    : Math.floorDiv(operands.get(0), operands.get(1)),
                    STRING_COMPARISON,
                    operands ->
                            Translation.stringOf(operands.get(0))
                                    .orElse("")
                                    .compareTo(Translation.stringOf(operands.get(1)).orElse("")));

    private NumberMethods() {}

    static Value callStatic(LibraryCall call) {
        return Value.of(
                switch (call.qualifiedSignature()) {
                    case "Math.max/2", "Integer.max/2", "Long.max/2" ->
                            Terms.conditional(
                                    Terms.less(call.integer(0), call.integer(1)),
                                    call.integer(1),
                                    call.integer(0));
                    case "Math.min/2", "Integer.min/2", "Long.min/2" ->
                            Terms.conditional(
                                    Terms.less(call.integer(0), call.integer(1)),
                                    call.integer(0),
                                    call.integer(1));
                    case "Integer.sum/2", "Long.sum/2" ->
                            Terms.plus(call.integer(0), call.integer(1));
                    case "Math.abs/1" ->
                            Terms.conditional(
                                    Terms.less(call.integer(0), Terms.ZERO),
                                    negate(call.integer(0)),
                                    call.integer(0));
                    case "Math.floorMod/2" -> floorMod(call.integer(0), call.integer(1));
                    case "Math.floorDiv/2" -> floorDiv(call.integer(0), call.integer(1));
                    case "Math.toIntExact/1", "Integer.valueOf/1", "Long.valueOf/1" ->
                            call.integer(0);
                    case "Integer.compare/2", "Long.compare/2" ->
                            compare(call.integer(0), call.integer(1));
                    case "Integer.compareUnsigned/2" ->
                            compareUnsigned(call.integer(0), call.integer(1));
                    default -> throw call.unsupported();
                });
    }

    static Value call(Value.Scalar receiver, LibraryCall call) {
        var term = receiver.term();
        return Value.of(
                switch (call.qualifiedSignature()) {
                    case "Enum.ordinal/0",
                            "Integer.intValue/0",
                            "Integer.longValue/0",
                            "Long.intValue/0",
                            "Long.longValue/0" ->
                            term;
                    case "Enum.compareTo/1" -> Terms.minus(term, call.argument(0).term());
                    case "Integer.compareTo/1", "Long.compareTo/1" ->
                            compare(term, call.integer(0));
                    case "Boolean.compareTo/1" ->
                            compare(
                                    Terms.indicator(term),
                                    Terms.indicator(call.argument(0).condition()));
                    case "String.length/0" ->
                            UnknownCalls.termOf(
                                    "String.length",
                                    int.class,
                                    receiver,
                                    it -> ((String) it).length());
                    case "String.hashCode/0" ->
                            UnknownCalls.termOf(
                                    "String.hashCode", int.class, receiver, Object::hashCode);
                    case "String.startsWith/1" ->
                            TextMethods.startsWith(receiver, call.argument(0)).term();
                    case "String.isEmpty/0" -> Equality.of(receiver, Value.constant(""));
                    case "String.compareTo/1" ->
                            compareStrings(term, call.argument(0).term(), Terms.ZERO);
                    default -> throw call.unsupported();
                });
    }

    static Term compareHostIds(Value first, Value second) {
        return compareStrings(
                first.field(0).term(),
                second.field(0).term(),
                compare(Role.indexOf(first), Role.indexOf(second)));
    }

    private static Term compareStrings(Term first, Term second, Term resultIfEqual) {
        return Terms.conditional(
                Terms.equal(first, second),
                resultIfEqual,
                Term.function(STRING_COMPARISON, false, List.of(first, second)));
    }

    private static Term compare(Term first, Term second) {
        return comparisonResult(Terms.less(first, second), Terms.equal(first, second));
    }

    /// Negative numbers are greater than all others.
    private static Term compareUnsigned(Term first, Term second) {
        var isFirstNegative = Terms.less(first, Terms.ZERO);
        var haveSameSign = Terms.equal(isFirstNegative, Terms.less(second, Terms.ZERO));
        return comparisonResult(
                Terms.conditional(
                        haveSameSign, Terms.less(first, second), Terms.not(isFirstNegative)),
                Terms.equal(first, second));
    }

    private static Term comparisonResult(Term isLess, Term isEqual) {
        return Terms.conditional(isLess, Term.number(-1), Terms.indicator(Terms.not(isEqual)));
    }

    public static Term negate(Term number) {
        return Terms.minus(Terms.ZERO, number);
    }

    /// Evaluates `/`, which rounds toward zero.
    public static Term divide(Term dividend, Term divisor) {
        long constantDivisor = positiveConstant(divisor);
        return Terms.conditional(
                Terms.less(dividend, Terms.ZERO),
                negate(Terms.floorDiv(negate(dividend), constantDivisor)),
                Terms.floorDiv(dividend, constantDivisor));
    }

    /// Evaluates `/` for a variable divisor, in the proof of a contract.
    public static Term quotient(Term dividend, Term divisor) {
        Failures.failIf(Terms.equal(divisor, Terms.ZERO));
        return Term.function(ModuloAxioms.QUOTIENT, false, List.of(dividend, divisor));
    }

    /// A variable divisor needs products of unknowns, which only a contract's small proof can afford.
    private static Term floorDiv(Term dividend, Term divisor) {
        if (divisor.isNumber() || !Translation.unfolds()) {
            return Terms.floorDiv(dividend, positiveConstant(divisor));
        }
        Failures.failIf(Terms.equal(divisor, Terms.ZERO));
        return Term.function(ModuloAxioms.FLOOR_DIV, false, List.of(dividend, divisor));
    }

    private static long positiveConstant(Term divisor) {
        if (!divisor.isNumber() || divisor.value() <= 0) {
            throw new UnsupportedConstructException(
                    "a division by anything but a positive constant",
                    "Multiply the other side of the comparison instead.");
        }
        return divisor.value();
    }

    /// Evaluates `%`, which the solver understands only for operands that are not negative.
    public static Term remainder(Term dividend, Term divisor) {
        return Terms.conditional(
                Terms.and(Terms.atMost(Terms.ZERO, dividend), Terms.less(Terms.ZERO, divisor)),
                floorMod(dividend, divisor),
                Term.function(REMAINDER, false, List.of(dividend, divisor)));
    }

    /// For a variable divisor, the result is linear within one turn of a ring. Beyond that, only
    /// its range is known.
    public static Term floorMod(Term dividend, Term divisor) {
        Failures.failIf(Terms.equal(divisor, Terms.ZERO));
        if (divisor.isNumber() && divisor.value() > 0) {
            return Terms.floorMod(dividend, divisor.value());
        }
        var function = Term.function(FLOOR_MOD, false, List.of(dividend, divisor));
        // True of the real function. The condition gives the solver its range without an axiom.
        var isInRange =
                Terms.or(
                        Terms.atMost(divisor, Terms.ZERO),
                        Terms.within(function, Terms.ZERO, divisor));
        var result = Terms.conditional(isInRange, function, Terms.ZERO);
        for (var candidate :
                List.of(Terms.plus(dividend, divisor), Terms.minus(dividend, divisor), dividend)) {
            result =
                    Terms.conditional(
                            Terms.within(candidate, Terms.ZERO, divisor), candidate, result);
        }
        return result;
    }
}
