package dev.ironwright.prover.value;

import dev.ironwright.prover.logic.Term;

import java.util.function.Supplier;

/// Applies the assumption that no integer overflows, so that a step can use `Integer.MAX_VALUE`
/// as a limit that is never exceeded.
///
/// The assumption concerns real executions, which steps and claims describe. It is false of the
/// solver's other integers, which contracts, definitions and the facts about loops cover too.
public final class Overflows {
    private static final ScopedValue<Boolean> ARE_ADMITTED = ScopedValue.newInstance();

    private Overflows() {}

    /// Evaluates a formula that must be right for integers of any size.
    public static <T> T admitted(Supplier<T> evaluation) {
        return ScopedValue.where(ARE_ADMITTED, true).call(evaluation::get);
    }

    /// Returns true if the assumption applies, and implies that no `int` exceeds the limit.
    public static boolean excludeIntsAbove(Term limit) {
        return limit.equals(Term.number(Integer.MAX_VALUE))
                && !Translation.unfolds()
                && !ARE_ADMITTED.isBound();
    }
}
