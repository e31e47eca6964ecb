package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.checkpoint.CheckpointErrors;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.checkpoint.Manifest.LevelChunkRange;
import dev.ironwright.explorer.checkpoint.Manifest.SearchCounts;
import dev.ironwright.explorer.checkpoint.Manifest.SearchPosition;
import dev.ironwright.explorer.checkpoint.SearchIdentity;
import dev.ironwright.explorer.internal.distributed.LevelStore;
import dev.ironwright.explorer.store.ChunkLog;
import dev.ironwright.explorer.store.CorruptStateDataException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.StateChunk;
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

    private final Checkpoints checkpointOptions;
    private final CheckpointFolder folder;
    private final Tables transitionTables;
    private final Map<String, String> searchProperties;
    private final Optional<Manifest> savedManifest;
    private final boolean needsRecheck;
    private final long queueMemoryBytes;
    private final Identity stateIdentity;
    private volatile long lastSaveNanos = System.nanoTime();

    /// @throws dev.ironwright.explorer.CheckpointException when the folder cannot be used
    CheckpointSaver(Checkpoints checkpointOptions, Tables transitionTables, Plan plan) {
        this.checkpointOptions = checkpointOptions;
        this.transitionTables = transitionTables;
        queueMemoryBytes = plan.storage().room();
        stateIdentity = plan.storage().identity();
        searchProperties = SearchIdentity.describeSearch(transitionTables.instance(), plan);
        savedManifest =
                switch (checkpointOptions.origin()) {
                    case ANEW -> Optional.empty();
                    case SAVED ->
                            Optional.of(CheckpointFolder.readManifest(checkpointOptions.folder()));
                };
        needsRecheck =
                savedManifest.isPresent()
                        && SearchIdentity.codeMayHaveChanged(
                                savedManifest.get().searchProperties(), searchProperties);
        if (savedManifest.isPresent() && LevelStore.isClusterCheckpoint(savedManifest.get())) {
            throw new CheckpointException(
                    ("the checkpoint in %s was written by a cluster search. Resume it"
                                    + " on a cluster.")
                            .formatted(checkpointOptions.folder()));
        }
        folder =
                savedManifest.isPresent()
                        ? CheckpointFolder.reopen(checkpointOptions.folder())
                        : CheckpointFolder.create(checkpointOptions.folder());
        transitionTables.journal().begin();
    }

    /// Returns the manifest of the checkpoint being resumed, if any.
    Optional<Manifest> savedManifest() {
        return savedManifest;
    }

    /// True if the saved results cannot be used without a [CheckpointRecheck].
    boolean needsRecheck() {
        return needsRecheck;
    }

    /// Opens the state log, which writes every state to disk.
    ChunkLog openStateLog() {
        long logEndOffset = savedManifest.map(it -> it.searchPosition().stateLogBytes()).orElse(0L);
        int chunkCount = savedManifest.map(it -> it.searchPosition().chunkCount()).orElse(0);
        try {
            return ChunkLog.openPersistent(
                    folder.stateLogPath(), logEndOffset, chunkCount, queueMemoryBytes);
        } catch (CorruptStateDataException e) {
            close();
            throw CheckpointErrors.damagedError(e);
        } catch (DiskException e) {
            close();
            throw new CheckpointException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Restores the id of every value, and passes all saved states to `chunkConsumer`.
    ///
    /// @return the initial states
    List<int[]> restoreStates(ChunkLog stateLog, Consumer<StateChunk> chunkConsumer) {
        transitionTables.replayJournal(
                folder.readJournal(savedManifest.orElseThrow().searchPosition()));
        var initialStates = transitionTables.initial();
        // The saved journal already contains the initial states.
        var _ = transitionTables.journal().drain();
        try {
            stateLog.readAllChunks(
                    chunk -> {
                        requireMatchingIds(chunk);
                        chunkConsumer.accept(chunk);
                    },
                    _ -> {});
        } catch (CorruptStateDataException e) {
            throw CheckpointErrors.damagedError(e);
        }
        return initialStates;
    }

    /// Verifies that the value ids in a block of saved states still refer to the same values
    /// after a checkpoint is restored. Recomputes the fingerprint of the block's first state,
    /// and throws if it differs from the saved fingerprint.
    private void requireMatchingIds(StateChunk chunk) {
        var state = new int[transitionTables.width()];
        chunk.unpackState(0, state, transitionTables.slots());
        if (stateIdentity == Identity.FINGERPRINT
                && transitionTables.fingerprint(state) != chunk.fingerprint(0)) {
            throw CheckpointErrors.damagedError(
                    "the journal does not match the saved states in " + checkpointOptions.folder());
        }
    }

    /// Returns true if the workers should pause for a checkpoint.
    boolean isCheckpointDue() {
        return System.nanoTime() - lastSaveNanos > checkpointOptions.every().toNanos();
    }

    /// Writes a checkpoint. All workers must be paused.
    ///
    /// @throws dev.ironwright.explorer.store.DiskException if the write fails
    void save(
            ChunkLog stateLog, LevelChunkRange currentLevel, int depth, SearchCounts searchCounts) {
        try {
            stateLog.syncToDisk();
            folder.appendToJournal(transitionTables.journal().drain());
            var searchPosition =
                    new SearchPosition(
                            stateLog.diskBytes(),
                            stateLog.chunkCount(),
                            folder.journalSizeBytes(),
                            folder.journalChecksum(),
                            currentLevel,
                            depth);
            folder.writeManifest(
                    new Manifest(
                            searchProperties,
                            checkpointOptions.request(),
                            searchPosition,
                            searchCounts));
            lastSaveNanos = System.nanoTime();
        } catch (NoSuchFileException _) {
            // The folder was deleted. Continue without a checkpoint rather than lose the
            // search.
            lastSaveNanos = System.nanoTime();
        } catch (IOException e) {
            throw new DiskException(
                    "cannot write the checkpoint in " + checkpointOptions.folder(), e);
        }
    }

    @Override
    public void close() {
        folder.close();
    }
}
