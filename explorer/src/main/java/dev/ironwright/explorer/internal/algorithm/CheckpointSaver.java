package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.checkpoint.CheckpointErrors;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.checkpoint.Manifest.Level;
import dev.ironwright.explorer.checkpoint.Manifest.Position;
import dev.ironwright.explorer.checkpoint.Subject;
import dev.ironwright.explorer.internal.distributed.LevelStore;
import dev.ironwright.explorer.store.Chunk;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.DamageException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.tables.Tables;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Writes periodic checkpoints of a breadth-first search while its workers are paused, and
/// restores them on resume.
final class CheckpointSaver implements AutoCloseable {

    private final Checkpoints options;
    private final CheckpointFolder folder;
    private final Tables tables;
    private final Map<String, String> subject;
    private final Optional<Manifest> savedManifest;
    private final boolean needsRecheck;
    private final long diskBudget;
    private final Identity identity;
    private volatile long lastSaveNanos = System.nanoTime();

    /// @throws dev.ironwright.explorer.CheckpointException when the folder cannot be used
    CheckpointSaver(Checkpoints options, Tables tables, Plan plan) {
        this.options = options;
        this.tables = tables;
        diskBudget = plan.storage().room();
        identity = plan.storage().identity();
        subject = Subject.of(tables.instance(), plan);
        savedManifest =
                switch (options.origin()) {
                    case ANEW -> Optional.empty();
                    case SAVED -> Optional.of(CheckpointFolder.read(options.folder()));
                };
        needsRecheck =
                savedManifest.isPresent()
                        && Subject.needsRecheck(savedManifest.get().subject(), subject);
        if (savedManifest.isPresent() && LevelStore.isOfCluster(savedManifest.get())) {
            throw new CheckpointException(
                    ("the checkpoint in %s was written by a cluster search. Resume it"
                                    + " on a cluster.")
                            .formatted(options.folder()));
        }
        folder =
                savedManifest.isPresent()
                        ? CheckpointFolder.reopen(options.folder())
                        : CheckpointFolder.create(options.folder());
        tables.journal().begin();
    }

    /// Returns the manifest of the checkpoint being resumed, if any.
    Optional<Manifest> saved() {
        return savedManifest;
    }

    /// True if the saved results cannot be used without a [CheckpointRecheck].
    boolean needsRecheck() {
        return needsRecheck;
    }

    /// Opens the state log, which writes every state to disk.
    ChunkLog log() {
        long end = savedManifest.map(it -> it.position().logEnd()).orElse(0L);
        int chunks = savedManifest.map(it -> it.position().chunks()).orElse(0);
        try {
            return ChunkLog.persistent(folder.log(), end, chunks, diskBudget);
        } catch (DamageException e) {
            close();
            throw CheckpointErrors.damaged(e);
        } catch (DiskException e) {
            close();
            throw new CheckpointException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Restores the id of every value, and passes all saved states to `reader`.
    ///
    /// @return the initial states
    List<int[]> restore(ChunkLog log, Consumer<Chunk> reader) {
        tables.replayJournal(folder.journal(savedManifest.orElseThrow().position()));
        var initial = tables.initial();
        // The saved journal already contains the initial states.
        var _ = tables.journal().drain();
        try {
            log.readAll(
                    chunk -> {
                        requireMatchingIds(chunk);
                        reader.accept(chunk);
                    },
                    _ -> {});
        } catch (DamageException e) {
            throw CheckpointErrors.damaged(e);
        }
        return initial;
    }

    /// Verifies that a saved block of states still has the same meaning after the interned
    /// values were restored. Recomputes the fingerprint of the block's first state, and
    /// compares it with the saved fingerprint.
    private void requireMatchingIds(Chunk chunk) {
        var state = new int[tables.width()];
        chunk.get(0, state, tables.slots());
        if (identity == Identity.FINGERPRINT && tables.fingerprint(state) != chunk.fingerprint(0)) {
            throw CheckpointErrors.damaged(
                    "the journal does not match the saved states in " + options.folder());
        }
    }

    /// Returns true if the workers should pause for a checkpoint.
    boolean isDue() {
        return System.nanoTime() - lastSaveNanos > options.every().toNanos();
    }

    /// Writes a checkpoint. All workers must be paused.
    ///
    /// @throws dev.ironwright.explorer.store.DiskException if the write fails
    void save(ChunkLog log, Level level, int depth, Counts counts) {
        try {
            log.force();
            folder.append(tables.journal().drain());
            var position =
                    new Position(
                            log.diskBytes(),
                            log.chunks(),
                            folder.journalBytes(),
                            folder.journalSum(),
                            level,
                            depth);
            folder.write(new Manifest(subject, options.request(), position, counts));
            lastSaveNanos = System.nanoTime();
        } catch (NoSuchFileException _) {
            // The folder was deleted. Continue without a checkpoint rather than lose the
            // search.
            lastSaveNanos = System.nanoTime();
        } catch (IOException e) {
            throw new DiskException("cannot write the checkpoint in " + options.folder(), e);
        }
    }

    @Override
    public void close() {
        folder.close();
    }
}
