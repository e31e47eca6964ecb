package dev.ironwright.workbench.trace.detail;

import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.explain.LoopChoice;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// A code location that gains its explanation in the background, while it is visible. At most
/// one explanation is computed at a time, so holding down an arrow key builds up no backlog.
final class ExplainedCode {
    private final Threads threads;
    private final Runnable onFinished;
    private final ReadOnlyObjectWrapper<StepCodeLocation> location;
    private Threads.@Nullable Task<Optional<Explanation>> pending;
    private Optional<Function<LoopChoice, Optional<Explanation>>> explainer = Optional.empty();
    private LoopChoice choice = LoopChoice.NONE;
    private boolean isVisible = true;
    private boolean isRunning;

    /// @param onFinished runs after each attempt at an explanation
    ExplainedCode(Threads threads, StepCodeLocation initialLocation, Runnable onFinished) {
        this.onFinished = onFinished;
        this.threads = threads;
        location = new ReadOnlyObjectWrapper<>(initialLocation);
    }

    ReadOnlyObjectProperty<StepCodeLocation> locationProperty() {
        return location.getReadOnlyProperty();
    }

    void show(StepCodeLocation plainLocation) {
        pending = null;
        explainer = Optional.empty();
        location.set(plainLocation);
    }

    /// Requests the explanation of the code that is shown.
    void explain(Function<LoopChoice, Optional<Explanation>> task) {
        explainer = Optional.of(task);
        choose(LoopChoice.NONE);
    }

    /// Explains the same code again, with other iterations of its loops.
    void choose(LoopChoice newChoice) {
        choice = newChoice;
        explainer.ifPresent(it -> {
            pending = () -> it.apply(newChoice);
            startPending();
        });
    }

    void showIteration(Explanation.Iteration iteration) {
        choose(choice.with(iteration));
    }

    boolean isRunning() {
        return isRunning;
    }

    void setVisible(boolean visible) {
        isVisible = visible;
        startPending();
    }

    private void startPending() {
        var task = pending;
        if (task == null
                || isRunning
                || !isVisible
                || !(location.get()
                        instanceof
                        StepCodeLocation.Available(var name, var span, _, var changes))) {
            return;
        }
        isRunning = true;
        Consumer<Optional<Explanation>> finish =
                explanation -> {
                    isRunning = false;
                    if (task.equals(pending)) {
                        pending = null;
                        location.set(
                                new StepCodeLocation.Available(name, span, explanation, changes));
                    }
                    startPending();
                    onFinished.run();
                };
        threads.submit(task, finish, _ -> finish.accept(Optional.empty()));
    }
}
