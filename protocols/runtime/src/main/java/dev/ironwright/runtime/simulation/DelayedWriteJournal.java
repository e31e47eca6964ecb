package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.disk.Journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A deliberately faulty journal that reports each write as durable but delays it until the
/// next.
final class DelayedWriteJournal implements Journal {

    private final Journal delegate;
    private ByteBuffer delayedChanges = ByteBuffer.allocate(0);

    DelayedWriteJournal(Journal delegate) {
        this.delegate = delegate;
    }

    @Override
    public long incarnation() {
        return delegate.incarnation();
    }

    @Override
    public void replay(Replay replay) throws IOException {
        delegate.replay(replay);
    }

    @Override
    public CompletableFuture<?> write(ByteBuffer changes) {
        var writeFuture = flushDelayedChanges();
        delayedChanges = ByteBuffer.allocate(changes.remaining()).put(changes).flip();
        return writeFuture;
    }

    private CompletableFuture<?> flushDelayedChanges() {
        return delayedChanges.hasRemaining()
                ? delegate.write(delayedChanges)
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean wantsSnapshot() throws IOException {
        return delegate.wantsSnapshot();
    }

    @Override
    public void snapshot(Supplier<byte[]> stateEncoder) throws IOException {
        delayedChanges = ByteBuffer.allocate(0);
        delegate.snapshot(stateEncoder);
    }

    @Override
    public void close() throws IOException {
        var _ = flushDelayedChanges();
        delegate.close();
    }
}
