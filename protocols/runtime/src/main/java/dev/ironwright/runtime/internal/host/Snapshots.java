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
    private static final long LARGE_STACK_BYTES = 512L << 20;

    private Snapshots() {}

    /// Captures the state. The supplier cancels a snapshot that cannot be restored.
    public static Supplier<byte[]> capture(DurableHost host, Consumer<String> errorReporter) {
        var stateEncoder = host.captureSnapshot();
        return () -> {
            try {
                return encodeAndVerify(stateEncoder, host.setup());
            } catch (IOException e) {
                errorReporter.accept(
                        "The journal is kept and will grow, because " + e.getMessage());
                throw new CancellationException(e.getMessage());
            }
        };
    }

    /// Encodes a state and checks that the result decodes to the same state.
    public static byte[] encodeAndVerify(Supplier<byte[]> stateEncoder, HostSetup setup)
            throws IOException {
        try {
            var encodedState = callWithLargeStack(stateEncoder::get);
            var restoredHost = new DurableHost(setup);
            restoredHost.journalReplayer().snapshot(encodedState);
            var reencodedState = callWithLargeStack(restoredHost.captureSnapshot()::get);
            if (ReplayDigests.unorderedHash(encodedState)
                    != ReplayDigests.unorderedHash(reencodedState)) {
                throw new IOException("the restored state differs. Check save() and restore().");
            }
            return encodedState;
        } catch (IOException e) {
            throw new IOException("the snapshot cannot be read back: " + e.getMessage(), e);
        }
    }

    /// Runs a codec, and repeats it on a large stack if the current stack overflows.
    public static <T> T callWithLargeStack(Callable<T> codec) throws IOException {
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
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException("the state cannot be saved or restored: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while processing a snapshot", e);
        }
    }
}
