package dev.ironwright.explorer.internal.distributed;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.checkpoint.Manifest;
import dev.ironwright.explorer.checkpoint.Subject;
import dev.ironwright.explorer.cluster.FinishedLevel;
import dev.ironwright.explorer.cluster.LevelFiles;
import dev.ironwright.explorer.cluster.ValueCoding;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.SpillFolder;
import dev.ironwright.explorer.tables.Tables;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Stores the levels of a distributed search in a temporary folder, or in a checkpoint folder
/// whose manifest is updated after each level.
///
/// Expanded levels retain only fingerprints, so after a model change they are recomputed in a
/// second folder. The manifest switches to that folder once the saved depth is reached.
public final class LevelStore implements AutoCloseable {

    private static final ImmutableLongArray NONE = ImmutableLongArray.of();
    private static final String FOLDER = "level folder";
    private static final String CHECKSUM = "level checksum";

    private final ValueCoding coding;
    private final Map<String, String> subject = new LinkedHashMap<>();
    private final Optional<Checkpoints> checkpointOptions;
    private final Optional<CheckpointFolder> checkpoint;
    private LevelFiles files;
    private int savedLevels;

    /// The depth of the checkpoint that is being rechecked, or 0.
    private int recheckDepth;

    /// The checksum of the finished levels, excluding their states.
    private long checksum;

    public LevelStore(Plan plan, Tables tables, ValueCoding coding) {
        this.coding = coding;
        checkpointOptions = plan.storage().checkpoints();
        if (checkpointOptions.isEmpty()) {
            files = createTemporaryFiles();
            checkpoint = Optional.empty();
            return;
        }
        subject.putAll(Subject.of(tables.instance(), plan));
        var folder = checkpointOptions.get().folder().toAbsolutePath();
        files = LevelFiles.ofCheckpoint(folder);
        if (checkpointOptions.get().origin() == Checkpoints.Origin.ANEW) {
            checkpoint = Optional.of(CheckpointFolder.create(folder));
            files.delete();
            return;
        }
        var manifest = CheckpointFolder.read(folder);
        if (!isOfCluster(manifest)) {
            throw new CheckpointException(
                    ("the checkpoint in %s was not written by a cluster search. Resume"
                                    + " it without a cluster.")
                            .formatted(folder));
        }
        checkpoint = Optional.of(CheckpointFolder.reopen(folder));
        try {
            resume(manifest);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /// Returns true if a cluster search wrote the manifest. Such a search has no journal.
    public static boolean isOfCluster(Manifest manifest) {
        return manifest.position().journalBytes() == 0;
    }

    private void resume(Manifest manifest) {
        var name = manifest.subject().get(FOLDER);
        if (name != null && !files.folder().endsWith(name)) {
            files = files.alternate();
        }
        if (Subject.needsRecheck(manifest.subject(), subject) || !checksumMatches(manifest)) {
            recheckDepth = manifest.position().depth();
            checksum = 0;
            files = files.alternate();
            files.delete();
        } else {
            savedLevels = manifest.position().depth();
            files.alternate().delete();
        }
    }

    /// Verifies the level files, and returns true if their total checksum matches the
    /// manifest.
    ///
    /// @throws CheckpointException if a file is damaged
    private boolean checksumMatches(Manifest manifest) {
        int partitions = read(1).partitions();
        int depth = manifest.position().depth();
        var total = "";
        for (int level = 1; level <= depth; level++) {
            files.verify(level, partitions, level == depth);
            if (level == depth) {
                total = totalChecksum(level, partitions);
            }
            checksum += files.checksum(level, partitions, false);
        }
        return total.equals(manifest.subject().get(CHECKSUM));
    }

    private String totalChecksum(int lastLevel, int partitions) {
        return Long.toHexString(checksum + files.checksum(lastLevel, partitions, true));
    }

    private static LevelFiles createTemporaryFiles() {
        try {
            return new LevelFiles(Files.createTempDirectory(SpillFolder.find(), "ironwright-"));
        } catch (IOException e) {
            throw new DiskException(
                    "cannot create a temporary folder for states in " + SpillFolder.find(), e);
        }
    }

    public LevelFiles files() {
        return files;
    }

    /// Returns the number of finished levels in the checkpoint, or 0 for a new search.
    public int saved() {
        return savedLevels;
    }

    /// Reads the summary of a finished level.
    public FinishedLevel read(int level) {
        return coding.read(files.finished(level), FinishedLevel.class);
    }

    /// Marks a level as finished, so that a resumed search starts after it.
    public void finish(int level, FinishedLevel summary) {
        files.finish(level, coding.write(summary.withoutValues()));
        checkpoint.ifPresent(folder -> save(folder, level, summary));
        if (level > 1) {
            files.forgetStates(level - 1, summary.partitions());
        }
    }

    private void save(CheckpointFolder folder, int level, FinishedLevel summary) {
        long expected = level <= recheckDepth ? files.alternate().count(level) : summary.found();
        if (summary.found() != expected) {
            throw CheckpointException.modelChanged(
                    "level %d has %d states, but its saved files have %d"
                            .formatted(level, summary.found(), expected));
        }
        subject.put(FOLDER, String.valueOf(files.folder().getFileName()));
        subject.put(CHECKSUM, totalChecksum(level, summary.partitions()));
        checksum += files.checksum(level, summary.partitions(), false);
        if (level >= recheckDepth) {
            writeManifest(folder, level);
        }
        if (level == recheckDepth) {
            recheckDepth = 0;
            files.alternate().delete();
        }
    }

    private void writeManifest(CheckpointFolder folder, int level) {
        var position = new Manifest.Position(0, 0, 0, 0, new Manifest.Level(0, 0, 0), level);
        var counts = new Manifest.Counts(0, 0, 0, 0, 0, NONE, NONE, NONE, NONE, NONE, 0);
        try {
            folder.write(
                    new Manifest(
                            subject, checkpointOptions.orElseThrow().request(), position, counts));
        } catch (IOException e) {
            throw new DiskException("cannot write the checkpoint in " + files.folder(), e);
        }
    }

    @Override
    public void close() {
        checkpoint.ifPresentOrElse(CheckpointFolder::close, files::delete);
    }
}
