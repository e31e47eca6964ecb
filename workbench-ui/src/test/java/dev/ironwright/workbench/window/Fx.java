package dev.ironwright.workbench.window;

import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Runs test code on the JavaFX thread and waits for UI conditions without sleeping.
final class Fx {

    private static final int TIMEOUT_SECONDS = Integer.getInteger("tests.window.timeout", 120);
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private Fx() {}

    static void start() {
        if (STARTED.compareAndSet(false, true)) {
            var ready = new CompletableFuture<Boolean>();
            Platform.startup(() -> ready.complete(true));
            get(ready);
            Platform.setImplicitExit(false);
        }
    }

    static <T> T call(Callable<T> task) {
        var result = new CompletableFuture<T>();
        Platform.runLater(() -> {
            try {
                result.complete(task.call());
            } catch (Throwable thrown) {
                result.completeExceptionally(thrown);
            }
        });
        return get(result);
    }

    static void run(Runnable task) {
        call(() -> {
            task.run();
            return true;
        });
    }

    /// Waits until the value satisfies the condition, and returns it.
    ///
    /// @param diagnostics supplies details for the timeout message, on the JavaFX thread
    static <T> T await(
            ObservableValue<T> value,
            Predicate<? super T> condition,
            Supplier<String> diagnostics) {
        return awaitWith(
                value,
                condition,
                matched -> get(matched, () -> "a value never came; " + call(diagnostics::get)));
    }

    /// Waits without a timeout, for the end of a task that limits its own work.
    static <T> T awaitUntimed(ObservableValue<T> value, Predicate<? super T> condition) {
        return awaitWith(value, condition, CompletableFuture::join);
    }

    private static <T> T awaitWith(
            ObservableValue<T> value,
            Predicate<? super T> condition,
            Function<CompletableFuture<T>, T> waiter) {
        var matched = new CompletableFuture<T>();
        var subscription =
                call(() ->
                        value.subscribe(current -> {
                            if (condition.test(current)) {
                                matched.complete(current);
                            }
                        }));
        try {
            return waiter.apply(matched);
        } finally {
            run(subscription::unsubscribe);
        }
    }

    /// Waits until the condition is true in some frame.
    ///
    /// @param description names the condition in the timeout message
    /// @param diagnostics supplies details for the timeout message, on the JavaFX thread
    static void until(String description, BooleanSupplier condition, Supplier<String> diagnostics) {
        var done = new CompletableFuture<Boolean>();
        var timer =
                new AnimationTimer() {
                    @Override
                    public void handle(long now) {
                        try {
                            if (condition.getAsBoolean()) {
                                done.complete(true);
                            }
                        } catch (Throwable thrown) {
                            done.completeExceptionally(thrown);
                        }
                    }
                };
        run(timer::start);
        try {
            get(done, () -> description + " never came; " + call(diagnostics::get));
        } finally {
            run(timer::stop);
        }
    }

    /// Waits until the window was drawn this many times.
    static void awaitPulses(int count) {
        var done = new CompletableFuture<Boolean>();
        run(() ->
                new AnimationTimer() {
                    private int remaining = count;

                    @Override
                    public void handle(long now) {
                        if (remaining-- == 0) {
                            stop();
                            done.complete(true);
                        }
                    }
                }.start());
        get(done);
    }

    private static <T> T get(CompletableFuture<T> future) {
        return get(future, () -> "the window did not answer");
    }

    /// Waits for a future, and fails the test on a timeout. The timeout is long, so that tests
    /// pass on slow machines.
    private static <T> T get(CompletableFuture<T> future, Supplier<String> timeoutMessage) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError(
                    "waited %d s: %s".formatted(TIMEOUT_SECONDS, timeoutMessage.get()), e);
        } catch (ExecutionException e) {
            throw new AssertionError(String.valueOf(e.getCause().getMessage()), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
