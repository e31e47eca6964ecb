package dev.ironwright.prover.liveness;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicState;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A part of the state that cannot change forever if it moves in only one direction.
///
/// @param changes tells whether it differs between two states
/// @param limit states that the limit of [Finiteness] exceeds its final value
/// @param value gives the value, if it is a single boolean or integer
/// @param frontier a fact about any state, which replaces an induction on the hosts of a ring
record Measure(
        String name,
        List<Direction> directions,
        BiFunction<SymbolicState, SymbolicState, Term> changes,
        Function<SymbolicState, Term> limit,
        Optional<Function<SymbolicState, Term>> value,
        Function<SymbolicState, Term> frontier) {

    /// A well-founded order.
    ///
    /// @param description completes a sentence that starts with the measure's name
    /// @param isViolated tells whether a step changes the measure in any other way
    /// @param rankMethod the `@Rank` method that defines the order
    record Direction(
            String description,
            BiFunction<SymbolicState, SymbolicState, Term> isViolated,
            Optional<Method> rankMethod) {
        Direction(String description, BiFunction<SymbolicState, SymbolicState, Term> isViolated) {
            this(description, isViolated, Optional.empty());
        }
    }

    Measure(
            String name,
            List<Direction> directions,
            BiFunction<SymbolicState, SymbolicState, Term> changes) {
        this(name, directions, changes, _ -> Terms.TRUE, Optional.empty(), _ -> Terms.TRUE);
    }
}
