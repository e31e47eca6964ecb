package dev.ironwright.runtime.disk;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A journal that stores nothing, for in-memory servers. Peers reject such a server after a
/// restart, because it has lost its state.
public record NoJournal(long incarnation) implements Journal {

    private static final CompletableFuture<?> COMPLETED_WRITE =
            CompletableFuture.completedFuture(null);

    /// Creates a journal with a new random incarnation.
    public static NoJournal begin() {
        return new NoJournal(new SecureRandom().nextLong() | 1);
    }

    @Override
    public void replay(Replay replay) {}

    @Override
    public CompletableFuture<?> write(ByteBuffer records) {
        return COMPLETED_WRITE;
    }

    @Override
    public boolean wantsSnapshot() {
        return false;
    }

    @Override
    public void snapshot(Supplier<byte[]> stateEncoder) {}

    @Override
    public void close() {}
}
