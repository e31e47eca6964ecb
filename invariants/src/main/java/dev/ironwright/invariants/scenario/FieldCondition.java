package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;

import java.util.Optional;

/// A comparison between a part of the state and an expected value, such as `acceptor0.promised
/// == 2`.
///
/// @param fieldPath a host, `shared` or `ghost`, followed by fields, parameterless methods and
///   indices, such as `replica0.log[1].value` or `ghost.chosen.size`
public record FieldCondition(
        String fieldPath, ComparisonOperator operator, ValuePattern expectedValue) {

    /// The comparison operators of scenario assertions.
    public enum ComparisonOperator {
        IS("=="),
        IS_NOT("!="),
        AT_MOST("<="),
        AT_LEAST(">="),
        LESS("<"),
        MORE(">"),
        /// A list or set has a matching element, or a map has a matching key.
        HAS("has"),
        HAS_NO("has no");

        private final String symbol;

        ComparisonOperator(String symbol) {
            this.symbol = symbol;
        }

        @Override
        public String toString() {
            return symbol;
        }
    }

    /// Returns the failure message, or empty if the condition holds in the state.
    public Optional<String> failureMessage(GlobalState state) {
        return new StatePathResolver(state).failureMessage(this);
    }

    @Override
    public String toString() {
        return fieldPath + " " + operator + " " + expectedValue;
    }
}
