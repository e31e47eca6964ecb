package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The watch expressions evaluated at every step of a trace. They carry over to the next trace.
public final class WatchList {

    private final Threads threads;
    private final ReadOnlyObjectWrapper<List<WatchedExpression>> watches =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<String>> selected =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Loaded> model = Optional.empty();
    private List<GlobalState> states = List.of();

    public WatchList(Threads threads) {
        this.threads = threads;
    }

    public ReadOnlyObjectProperty<List<WatchedExpression>> watchesProperty() {
        return watches.getReadOnlyProperty();
    }

    /// The expression that the next-change and previous-change commands follow.
    public ReadOnlyObjectProperty<Optional<String>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    public boolean has(String expression) {
        return find(expression).isPresent();
    }

    /// Returns the selected expression with its values.
    public Optional<WatchedExpression> selected() {
        return selected.get().flatMap(this::find);
    }

    private Optional<WatchedExpression> find(String expression) {
        return watches.get().stream().filter(it -> it.expression().equals(expression)).findFirst();
    }

    public void select(String expression) {
        selected.set(Optional.of(expression));
    }

    /// Adds an expression unless it is present, and selects it.
    public void add(String expression) {
        var trimmedExpression = expression.strip();
        if (!trimmedExpression.isEmpty()) {
            if (!has(trimmedExpression)) {
                watches.set(
                        Stream.concat(
                                        watches.get().stream(),
                                        Stream.of(WatchedExpression.of(trimmedExpression)))
                                .toList());
                evaluate(trimmedExpression);
            }
            select(trimmedExpression);
        }
    }

    public void remove(String expression) {
        watches.set(
                watches.get().stream().filter(it -> !it.expression().equals(expression)).toList());
        if (selected.get().filter(expression::equals).isPresent()) {
            selected.set(watches.get().stream().map(WatchedExpression::expression).findFirst());
        }
    }

    /// Removes all expressions.
    public void clear() {
        watches.set(List.of());
        selected.set(Optional.empty());
    }

    /// Adds an expression, or removes it if it is present.
    public void toggle(String expression) {
        if (has(expression)) {
            remove(expression);
        } else {
            add(expression);
        }
    }

    /// Evaluates all expressions in these states, in the background.
    public void evaluateAll(Loaded loadedModel, List<GlobalState> traceStates) {
        model = Optional.of(loadedModel);
        states = traceStates;
        watches.set(
                watches.get().stream().map(it -> WatchedExpression.of(it.expression())).toList());
        watches.get().forEach(it -> evaluate(it.expression()));
    }

    private void evaluate(String expression) {
        var traceStates = states;
        model.filter(_ -> !traceStates.isEmpty())
                .ifPresent(loadedModel ->
                        threads.submit(
                                () ->
                                        WatchedExpression.evaluate(
                                                expression, loadedModel, traceStates),
                                result -> storeResult(result, traceStates)));
    }

    /// Stores the computed values of a watch expression. Discards them if the watch was
    /// removed or another trace was opened meanwhile.
    @SuppressWarnings("ReferenceEquality")
    private void storeResult(WatchedExpression result, List<GlobalState> traceStates) {
        if (traceStates == states && has(result.expression())) {
            var next = new ArrayList<>(watches.get());
            next.replaceAll(it -> it.expression().equals(result.expression()) ? result : it);
            watches.set(List.copyOf(next));
        }
    }

    /// The values after a step, such as `server0.part  LEADER`.
    public List<String> valuesAt(int step) {
        return watches.get().stream()
                .flatMap(it ->
                        it.valueAt(step).map(value -> it.expression() + "  " + value).stream())
                .toList();
    }
}
