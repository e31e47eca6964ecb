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
/// @param values the values; empty until evaluated, or if the expression is invalid
/// @param problem the compilation error, or empty
public record WatchedExpression(String expression, List<String> values, String problem) {

    static final String SHARED = "shared";
    static final String GHOST = "ghost";
    private static final String NETWORK = "network";

    public WatchedExpression {
        values = List.copyOf(values);
    }

    /// Returns an expression that has not been evaluated.
    static WatchedExpression of(String expression) {
        return new WatchedExpression(expression, List.of(), "");
    }

    /// Its value after a step; empty where there is none.
    public Optional<String> valueAt(int step) {
        return step < values.size() ? Optional.of(values.get(step)) : Optional.empty();
    }

    /// The next step that changes the value.
    public OptionalInt changeAfter(int step) {
        return IntStream.range(step + 1, values.size()).filter(this::changes).findFirst();
    }

    /// The last step before this one that changes the value.
    public OptionalInt changeBefore(int step) {
        return IntStream.iterate(Math.min(step, values.size()) - 1, i -> i > 0, i -> i - 1)
                .filter(this::changes)
                .findFirst();
    }

    private boolean changes(int step) {
        return !values.get(step).equals(values.get(step - 1));
    }

    /// Evaluates an expression in each state. May compile it, so call this in the background.
    static WatchedExpression evaluate(String expression, Loaded model, List<GlobalState> states) {
        try {
            var evaluator = fieldAccessor(expression, states.getFirst());
            var value =
                    evaluator.isPresent() ? evaluator.get() : compile(expression, model, states);
            return new WatchedExpression(expression, texts(value, states), "");
        } catch (LoadException e) {
            return new WatchedExpression(expression, List.of(), String.valueOf(e.getMessage()));
        }
    }

    private static List<String> texts(
            Function<GlobalState, @Nullable Object> value, List<GlobalState> states) {
        var texts = new ArrayList<String>();
        Object last = null;
        for (var state : states) {
            Object current;
            try {
                current = value.apply(state);
            } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
                current = thrown.getClass(); // Exceptions of one class count as equal values.
                texts.add("✕ " + thrown.getClass().getSimpleName() + message(thrown));
                last = current;
                continue;
            }
            // Most steps change little: equal values share one text.
            texts.add(
                    !texts.isEmpty() && Objects.equals(current, last)
                            ? texts.getLast()
                            : ValueText.of(current));
            last = current;
        }
        return texts;
    }

    private static String message(Throwable thrown) {
        return thrown.getMessage() == null ? "" : ": " + thrown.getMessage();
    }

    /// Returns a function that reads the field by reflection, if the expression has the form
    /// `variable.field`. Such expressions then need not be compiled.
    private static Optional<Function<GlobalState, @Nullable Object>> fieldAccessor(
            String expression, GlobalState first) {
        var names = expression.split("\\.", -1);
        if (names.length != 2 || !(variables(first).get(names[0]) instanceof Record record)) {
            return Optional.empty();
        }
        return Records.components(record.getClass()).stream()
                .filter(each -> each.getName().equals(names[1]))
                .findFirst()
                .map(each ->
                        state ->
                                Records.get(
                                        each,
                                        (Record)
                                                Objects.requireNonNull(
                                                        variables(state).get(names[0]))));
    }

    private static Function<GlobalState, @Nullable Object> compile(
            String expression, Loaded model, List<GlobalState> states) {
        var types = new LinkedHashMap<String, String>();
        variables(states.getFirst()).forEach((name, value) -> types.put(name, type(name, value)));
        var evaluator = StateExpression.compile(model, expression, types);
        return state -> evaluator.valueOf(List.copyOf(variables(state).values()));
    }

    private static String type(String name, Object value) {
        return name.equals(NETWORK)
                ? "java.util.List<" + Packet.class.getName() + "<?>>"
                : Optional.ofNullable(value.getClass().getCanonicalName()).orElse("Object");
    }

    /// Returns the variables that an expression can use: each host, `shared`, `ghost` and
    /// `network`.
    private static Map<String, Object> variables(GlobalState state) {
        var variables = new LinkedHashMap<String, Object>();
        state.hosts().forEach(host -> variables.put(host.id().toString(), host.state()));
        state.shared().ifPresent(it -> variables.put(SHARED, it));
        state.ghost().ifPresent(it -> variables.put(GHOST, it));
        variables.put(NETWORK, state.network());
        return variables;
    }
}
