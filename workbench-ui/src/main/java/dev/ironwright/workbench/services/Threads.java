package dev.ironwright.workbench.services;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The executors for background work and UI updates.
///
/// @param backgroundExecutor runs blocking tasks, possibly concurrently
/// @param fxExecutor the JavaFX thread, which owns all properties and nodes
/// @param failureHandler receives unhandled task failures on the JavaFX thread
public record Threads(
        Executor backgroundExecutor, Executor fxExecutor, Consumer<Throwable> failureHandler) {

    /// A background computation that returns a result or throws.
    @FunctionalInterface
    public interface Task<T> {
        T run() throws Exception;
    }

    /// Runs the task in the background and hands its result over on the fx thread.
    public <T> void submit(Task<T> task, Consumer<? super T> onResult) {
        submit(task, onResult, failureHandler);
    }

    /// Runs the task in the background, and passes its result or exception to the JavaFX
    /// thread.
    public <T> void submit(
            Task<T> task, Consumer<? super T> onResult, Consumer<Throwable> onFailure) {
        backgroundExecutor.execute(() -> {
            try {
                var result = task.run();
                fxExecutor.execute(() -> onResult.accept(result));
            } catch (Throwable failure) {
                fxExecutor.execute(() -> onFailure.accept(failure));
            }
        });
    }
}
