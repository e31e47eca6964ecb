package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The watch expressions evaluated at every step of a trace. They carry over to the next trace.
public final class WatchList {

    private final Threads threads;
    private final ReadOnlyObjectWrapper<List<WatchedExpression>> watches =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<String>> selectedExpression =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<WatchedTrace> watchedTrace = Optional.empty();

    private record WatchedTrace(WatchEvaluator evaluator, Instance instance, Trace trace) {}

    public WatchList(Threads threads) {
        this.threads = threads;
    }

    public ReadOnlyObjectProperty<List<WatchedExpression>> watchesProperty() {
        return watches.getReadOnlyProperty();
    }

    /// The expression that the next-change and previous-change commands follow.
    public ReadOnlyObjectProperty<Optional<String>> selectedExpressionProperty() {
        return selectedExpression.getReadOnlyProperty();
    }

    public boolean isWatched(String expression) {
        return findWatch(expression).isPresent();
    }

    /// Returns the selected expression with its values.
    public Optional<WatchedExpression> selectedWatch() {
        return selectedExpression.get().flatMap(this::findWatch);
    }

    private Optional<WatchedExpression> findWatch(String expression) {
        return watches.get().stream().filter(it -> it.expression().equals(expression)).findFirst();
    }

    public void select(String expression) {
        selectedExpression.set(Optional.of(expression));
    }

    /// Adds an expression unless it is present, and selects it.
    public void add(String expression) {
        var trimmedExpression = expression.strip();
        if (!trimmedExpression.isEmpty()) {
            if (!isWatched(trimmedExpression)) {
                watches.set(
                        Stream.concat(
                                        watches.get().stream(),
                                        Stream.of(WatchedExpression.unevaluated(trimmedExpression)))
                                .toList());
                evaluate(trimmedExpression);
            }
            select(trimmedExpression);
        }
    }

    public void remove(String expression) {
        watches.set(
                watches.get().stream().filter(it -> !it.expression().equals(expression)).toList());
        if (selectedExpression.get().filter(expression::equals).isPresent()) {
            selectedExpression.set(
                    watches.get().stream().map(WatchedExpression::expression).findFirst());
        }
    }

    /// Removes all expressions.
    public void clear() {
        watches.set(List.of());
        selectedExpression.set(Optional.empty());
    }

    /// Adds an expression, or removes it if it is present.
    public void toggleWatch(String expression) {
        if (isWatched(expression)) {
            remove(expression);
        } else {
            add(expression);
        }
    }

    /// Replaces an expression in its position. A blank replacement removes it.
    public void replace(String expression, String replacement) {
        var newExpression = replacement.strip();
        if (newExpression.equals(expression)) {
            return;
        }
        if (newExpression.isEmpty() || isWatched(newExpression) || !isWatched(expression)) {
            remove(expression);
        } else {
            store(expression, WatchedExpression.unevaluated(newExpression));
            evaluate(newExpression);
        }
        add(newExpression);
    }

    /// Evaluates all expressions along a trace, in the background.
    public void evaluateAll(Loaded loadedModel, Instance instance, Trace trace) {
        var evaluator =
                watchedTrace
                        .map(WatchedTrace::evaluator)
                        .filter(it -> it.isFor(loadedModel))
                        .orElseGet(() -> new WatchEvaluator(loadedModel));
        watchedTrace = Optional.of(new WatchedTrace(evaluator, instance, trace));
        watches.set(
                watches.get().stream()
                        .map(it -> WatchedExpression.unevaluated(it.expression()))
                        .toList());
        watches.get().forEach(it -> evaluate(it.expression()));
    }

    private void evaluate(String expression) {
        evaluate(expression, watch -> store(expression, watch));
    }

    /// Discards the result if another trace is opened meanwhile.
    @SuppressWarnings("ReferenceEquality")
    private void evaluate(String expression, Consumer<WatchedExpression> onEvaluated) {
        watchedTrace.ifPresent(it ->
                threads.submit(
                        () -> it.evaluator.evaluate(expression, it.instance, it.trace),
                        watch -> {
                            if (watchedTrace.orElseThrow() == it) {
                                onEvaluated.accept(watch);
                            }
                        }));
    }

    private void store(String expression, WatchedExpression watch) {
        watches.set(
                watches.get().stream()
                        .map(it -> it.expression().equals(expression) ? watch : it)
                        .toList());
    }

    /// The values after a step, such as `server0.part  LEADER`.
    public List<String> valuesAt(int stepIndex) {
        return watches.get().stream()
                .flatMap(it ->
                        it.valueAt(stepIndex).map(value -> it.expression() + "  " + value).stream())
                .toList();
    }
}
