package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.disk.Journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A deliberately faulty journal that reports each write as durable but delays it until the
/// next.
final class LateJournal implements Journal {

    private final Journal journal;
    private ByteBuffer delayedChanges = ByteBuffer.allocate(0);

    LateJournal(Journal journal) {
        this.journal = journal;
    }

    @Override
    public long incarnation() {
        return journal.incarnation();
    }

    @Override
    public void replay(Replay replay) throws IOException {
        journal.replay(replay);
    }

    @Override
    public CompletableFuture<?> write(ByteBuffer changes) {
        var writeFuture = writeDelayed();
        delayedChanges = ByteBuffer.allocate(changes.remaining()).put(changes).flip();
        return writeFuture;
    }

    private CompletableFuture<?> writeDelayed() {
        return delayedChanges.hasRemaining()
                ? journal.write(delayedChanges)
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean wantsSnapshot() throws IOException {
        return journal.wantsSnapshot();
    }

    @Override
    public void snapshot(Supplier<byte[]> state) throws IOException {
        delayedChanges = ByteBuffer.allocate(0);
        journal.snapshot(state);
    }

    @Override
    public void close() throws IOException {
        var _ = writeDelayed();
        journal.close();
    }
}
