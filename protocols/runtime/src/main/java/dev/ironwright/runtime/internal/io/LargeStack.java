package dev.ironwright.runtime.internal.io;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// Runs code that recurses into deeply nested states.
public final class LargeStack {

    /// Enough for the nesting limit of generated codecs. Only the pages in use take memory.
    private static final long LARGE_STACK_BYTES = 512L << 20;

    private LargeStack() {}

    /// Runs a codec, and repeats it on a large stack if the current stack overflows.
    public static <T> T call(Callable<T> codec) throws IOException {
        try {
            var task = new FutureTask<>(codec);
            task.run();
            if (task.state() == Future.State.FAILED
                    && task.exceptionNow() instanceof StackOverflowError) {
                task = new FutureTask<>(codec);
                Thread.ofPlatform()
                        .daemon()
                        .name("snapshot")
                        .stackSize(LARGE_STACK_BYTES)
                        .start(task);
            }
            return task.get();
        } catch (ExecutionException e) {
            var cause = e.getCause();
            if (cause instanceof IOException failure) {
                throw failure;
            }
            // The class of a rejection adds nothing to its message.
            var reason =
                    String.valueOf(cause).replaceFirst("^java.lang.IllegalArgumentException: ", "");
            throw new IOException("the state cannot be saved or restored: " + reason, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while processing a snapshot", e);
        }
    }
}
