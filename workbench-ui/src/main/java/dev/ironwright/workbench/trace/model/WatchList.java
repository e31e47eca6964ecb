package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/// The watch expressions evaluated at every step of a trace. They carry over to the next trace.
public final class WatchList {

    private final Threads threads;
    private final ReadOnlyObjectWrapper<List<WatchedExpression>> watches =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<String>> selectedExpression =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Loaded> currentModel = Optional.empty();
    private List<GlobalState> states = List.of();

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

    /// Evaluates all expressions in these states, in the background.
    public void evaluateAll(Loaded loadedModel, List<GlobalState> traceStates) {
        currentModel = Optional.of(loadedModel);
        states = traceStates;
        watches.set(
                watches.get().stream()
                        .map(it -> WatchedExpression.unevaluated(it.expression()))
                        .toList());
        watches.get().forEach(it -> evaluate(it.expression()));
    }

    /// Finds the step, up to `stepIndex`, that gave an expression its value there. Passes 0 if
    /// the value has never changed.
    public void findLastChange(String expression, int stepIndex, IntConsumer onFound) {
        var traceStates = states;
        currentModel.ifPresent(loadedModel ->
                threads.submit(
                        () -> WatchedExpression.evaluate(expression, loadedModel, traceStates),
                        evaluatedWatch -> {
                            if (traceStates.equals(states)) {
                                onFound.accept(
                                        evaluatedWatch.lastChangeBefore(stepIndex + 1).orElse(0));
                            }
                        }));
    }

    private void evaluate(String expression) {
        var traceStates = states;
        currentModel
                .filter(_ -> !traceStates.isEmpty())
                .ifPresent(loadedModel ->
                        threads.submit(
                                () ->
                                        WatchedExpression.evaluate(
                                                expression, loadedModel, traceStates),
                                evaluatedWatch -> storeResult(evaluatedWatch, traceStates)));
    }

    /// Stores the computed values of a watch expression. Discards them if the watch was
    /// removed or another trace was opened meanwhile.
    @SuppressWarnings("ReferenceEquality")
    private void storeResult(WatchedExpression evaluatedWatch, List<GlobalState> traceStates) {
        if (traceStates == states && isWatched(evaluatedWatch.expression())) {
            var updatedWatches = new ArrayList<>(watches.get());
            updatedWatches.replaceAll(it ->
                    it.expression().equals(evaluatedWatch.expression()) ? evaluatedWatch : it);
            watches.set(List.copyOf(updatedWatches));
        }
    }

    /// The values after a step, such as `server0.part  LEADER`.
    public List<String> valuesAt(int stepIndex) {
        return watches.get().stream()
                .flatMap(it ->
                        it.valueAt(stepIndex).map(value -> it.expression() + "  " + value).stream())
                .toList();
    }
}
