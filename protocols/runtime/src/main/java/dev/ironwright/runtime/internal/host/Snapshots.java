package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostSetup;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Encodes and decodes snapshots, including those of deeply nested states.
public final class Snapshots {

    /// Enough for the nesting limit of generated codecs. Only the pages in use take memory.
    private static final long STACK_BYTES = 512L << 20;

    private Snapshots() {}

    /// Captures the state. The supplier cancels a snapshot that cannot be restored.
    public static Supplier<byte[]> capture(DurableHost host, Consumer<String> reports) {
        var state = host.state();
        return () -> {
            try {
                return verified(state, host.setup());
            } catch (IOException e) {
                reports.accept("The journal is kept and will grow, because " + e.getMessage());
                throw new CancellationException(e.getMessage());
            }
        };
    }

    /// Encodes a state and checks that the result decodes to the same state.
    public static byte[] verified(Supplier<byte[]> state, HostSetup setup) throws IOException {
        try {
            var bytes = withLargeStack(state::get);
            var copy = new DurableHost(setup);
            copy.replay().snapshot(bytes);
            var reencodedState = withLargeStack(copy.state()::get);
            if (ReplayDigests.unorderedHash(bytes) != ReplayDigests.unorderedHash(reencodedState)) {
                throw new IOException("the restored state differs. Check save() and restore().");
            }
            return bytes;
        } catch (IOException e) {
            throw new IOException("the snapshot cannot be read back: " + e.getMessage(), e);
        }
    }

    /// Runs a codec, and repeats it on a large stack if the current stack overflows.
    public static <T> T withLargeStack(Callable<T> codec) throws IOException {
        try {
            var task = new FutureTask<>(codec);
            task.run();
            if (task.state() == Future.State.FAILED
                    && task.exceptionNow() instanceof StackOverflowError) {
                task = new FutureTask<>(codec);
                Thread.ofPlatform().daemon().name("snapshot").stackSize(STACK_BYTES).start(task);
            }
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException("the state cannot be saved or restored: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while processing a snapshot", e);
        }
    }
}
