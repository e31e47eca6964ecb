package dev.ironwright.workbench.trace.model;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// A Java expression, such as `replica0.log.size()`, and its value in each state of a trace.
///
/// @param valuesByStep the values; empty until evaluated, or if the expression is invalid
/// @param compileError the compilation error, or empty
public record WatchedExpression(String expression, List<String> valuesByStep, String compileError) {

    static final String SHARED_VARIABLE = "shared";
    static final String GHOST_VARIABLE = "ghost";

    /// The text at a step to which the expression does not apply, such as one without `in`.
    static final String NO_VALUE = "–";

    public WatchedExpression {
        valuesByStep = List.copyOf(valuesByStep);
    }

    /// Returns an expression that has not been evaluated.
    static WatchedExpression unevaluated(String expression) {
        return new WatchedExpression(expression, List.of(), "");
    }

    /// Its value after a step; empty where there is none.
    public Optional<String> valueAt(int stepIndex) {
        return stepIndex < valuesByStep.size()
                ? Optional.of(valuesByStep.get(stepIndex))
                : Optional.empty();
    }

    /// The next step that changes the value.
    public OptionalInt nextChangeAfter(int stepIndex) {
        return IntStream.range(stepIndex + 1, valuesByStep.size())
                .filter(this::changesAt)
                .findFirst();
    }

    /// The last step before this one that changes the value.
    public OptionalInt lastChangeBefore(int stepIndex) {
        return IntStream.iterate(
                        Math.min(stepIndex, valuesByStep.size()) - 1, i -> i > 0, i -> i - 1)
                .filter(this::changesAt)
                .findFirst();
    }

    private boolean changesAt(int stepIndex) {
        var value = valuesByStep.get(stepIndex);
        return !value.equals(NO_VALUE) && !value.equals(valuesByStep.get(stepIndex - 1));
    }
}
