package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.StateExpression;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A Java expression, such as `replica0.log.size()`, and its value in each state of a trace.
///
/// @param valuesByStep the values; empty until evaluated, or if the expression is invalid
/// @param compileError the compilation error, or empty
public record WatchedExpression(String expression, List<String> valuesByStep, String compileError) {

    static final String SHARED_VARIABLE = "shared";
    static final String GHOST_VARIABLE = "ghost";
    private static final String NETWORK_VARIABLE = "network";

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
        return !valuesByStep.get(stepIndex).equals(valuesByStep.get(stepIndex - 1));
    }

    /// Evaluates an expression in each state. May compile it, so call this in the background.
    static WatchedExpression evaluate(
            String expression, Loaded loadedModel, List<GlobalState> states) {
        try {
            var fieldReader = fieldAccessor(expression, states.getFirst());
            var evaluator =
                    fieldReader.isPresent()
                            ? fieldReader.get()
                            : compile(expression, loadedModel, states);
            return new WatchedExpression(expression, formatValues(evaluator, states), "");
        } catch (LoadException e) {
            return new WatchedExpression(expression, List.of(), String.valueOf(e.getMessage()));
        }
    }

    private static List<String> formatValues(
            Function<GlobalState, @Nullable Object> evaluator, List<GlobalState> states) {
        var valueTexts = new ArrayList<String>();
        Object previousValue = null;
        for (var state : states) {
            Object currentValue;
            try {
                currentValue = evaluator.apply(state);
            } catch (RuntimeException | StackOverflowError | AssertionError failure) {
                currentValue = failure.getClass(); // Exceptions of one class count as equal values.
                valueTexts.add("✕ " + failure.getClass().getSimpleName() + messageSuffix(failure));
                previousValue = currentValue;
                continue;
            }
            // Most steps change little: equal values share one text.
            valueTexts.add(
                    !valueTexts.isEmpty() && Objects.equals(currentValue, previousValue)
                            ? valueTexts.getLast()
                            : ValueText.of(currentValue));
            previousValue = currentValue;
        }
        return valueTexts;
    }

    private static String messageSuffix(Throwable failure) {
        return failure.getMessage() == null ? "" : ": " + failure.getMessage();
    }

    /// Returns a function that reads the field by reflection, if the expression has the form
    /// `variable.field`. Such expressions then need not be compiled.
    private static Optional<Function<GlobalState, @Nullable Object>> fieldAccessor(
            String expression, GlobalState firstState) {
        var nameSegments = expression.split("\\.", -1);
        if (nameSegments.length != 2
                || !(variableValues(firstState).get(nameSegments[0])
                        instanceof Record variableRecord)) {
            return Optional.empty();
        }
        return Records.components(variableRecord.getClass()).stream()
                .filter(component -> component.getName().equals(nameSegments[1]))
                .findFirst()
                .map(component ->
                        state ->
                                Records.get(
                                        component,
                                        (Record)
                                                Objects.requireNonNull(
                                                        variableValues(state)
                                                                .get(nameSegments[0]))));
    }

    private static Function<GlobalState, @Nullable Object> compile(
            String expression, Loaded loadedModel, List<GlobalState> states) {
        var typesByVariable = new LinkedHashMap<String, String>();
        variableValues(states.getFirst())
                .forEach((name, value) -> typesByVariable.put(name, javaTypeName(name, value)));
        var evaluator = StateExpression.compile(loadedModel, expression, typesByVariable);
        return state -> evaluator.valueOf(List.copyOf(variableValues(state).values()));
    }

    private static String javaTypeName(String name, Object value) {
        return name.equals(NETWORK_VARIABLE)
                ? "java.util.List<" + Packet.class.getName() + "<?>>"
                : Optional.ofNullable(value.getClass().getCanonicalName()).orElse("Object");
    }

    /// Returns the values of the variables that a watch expression can use, keyed by name.
    /// There is one for each host's state, and `shared`, `ghost` and `network` for the shared
    /// variables, ghost variables and packets.
    private static Map<String, Object> variableValues(GlobalState state) {
        var valuesByVariable = new LinkedHashMap<String, Object>();
        state.hosts().forEach(host -> valuesByVariable.put(host.id().toString(), host.state()));
        state.shared().ifPresent(it -> valuesByVariable.put(SHARED_VARIABLE, it));
        state.ghost().ifPresent(it -> valuesByVariable.put(GHOST_VARIABLE, it));
        valuesByVariable.put(NETWORK_VARIABLE, state.network());
        return valuesByVariable;
    }
}
