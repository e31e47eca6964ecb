package dev.ironwright.explorer.cluster;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/// The files of a distributed breadth-first search, in a folder shared by all processes.
///
/// Each level has a subfolder with its newly discovered `values`, a summary in `finished`, and
/// three files per partition:
///
/// - `N.found`: the fingerprint of each state and of its predecessor;
/// - `N.left`: the fingerprints of states pruned by constraints;
/// - `N.states`: the states themselves, deleted once the next level is finished.
///
/// Files are checksummed and renamed into place, so tasks can be retried.
///
/// @param folder the parent folder of all levels
public record LevelFiles(Path folder) {

    private static final String PRIMARY_FOLDER_NAME = "levels";
    private static final String RECHECK_FOLDER_NAME = "levels.rechecked";

    /// Returns the level files of a checkpoint.
    public static LevelFiles ofCheckpoint(Path checkpointFolder) {
        return new LevelFiles(checkpointFolder.resolve(PRIMARY_FOLDER_NAME));
    }

    /// Returns the other of a checkpoint's two level folders, into which a recheck writes.
    public LevelFiles alternate() {
        return new LevelFiles(
                folder.resolveSibling(
                        folder.endsWith(PRIMARY_FOLDER_NAME)
                                ? RECHECK_FOLDER_NAME
                                : PRIMARY_FOLDER_NAME));
    }

    /// Returns whether the folder of the level files exists.
    public boolean exist() {
        return Files.isDirectory(folder);
    }

    private ChecksummedFile levelFile(int searchLevel, String fileName) {
        return new ChecksummedFile(
                folder, String.format(Locale.ROOT, "%05d/%s", searchLevel, fileName));
    }

    private ChecksummedFile partitionFile(int searchLevel, int partitionIndex, String extension) {
        return levelFile(searchLevel, partitionIndex + "." + extension);
    }

    private List<ChecksummedFile> filesOfLevel(
            int searchLevel, int partitionCount, boolean includeStateFiles) {
        var files =
                new ArrayList<>(
                        List.of(
                                levelFile(searchLevel, "values"),
                                levelFile(searchLevel, "finished")));
        for (int partitionIndex = 0; partitionIndex < partitionCount; partitionIndex++) {
            files.add(partitionFile(searchLevel, partitionIndex, "found"));
            files.add(partitionFile(searchLevel, partitionIndex, "left"));
            if (includeStateFiles) {
                files.add(partitionFile(searchLevel, partitionIndex, "states"));
            }
        }
        return files;
    }

    /// Verifies the content of a level's files against their checksums.
    public void verify(int searchLevel, int partitionCount, boolean includeStateFiles) {
        filesOfLevel(searchLevel, partitionCount, includeStateFiles)
                .forEach(ChecksummedFile::verifyAndGetLength);
    }

    /// Returns the sum of the checksums of a level's files.
    public long checksum(int searchLevel, int partitionCount, boolean includeStateFiles) {
        return filesOfLevel(searchLevel, partitionCount, includeStateFiles).stream()
                .mapToLong(ChecksummedFile::readStoredChecksum)
                .sum();
    }

    /// Counts a level's states by file size, which also works for files without checksums.
    public long count(int searchLevel) {
        var firstPartitionFile = partitionFile(searchLevel, 0, "found");
        try (var files =
                Files.newDirectoryStream(
                        firstPartitionFile.path().resolveSibling(""),
                        file -> String.valueOf(file.getFileName()).matches("\\d+\\.found"))) {
            long stateCount = 0;
            for (var file : files) {
                stateCount += Files.size(file) / (2 * Long.BYTES);
            }
            return stateCount;
        } catch (IOException e) {
            throw firstPartitionFile.damagedError(e);
        }
    }

    /// A callback that writes the content of a file.
    @FunctionalInterface
    public interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    /// Writes a file and returns its size. The file is synced to disk only if it is part of a
    /// checkpoint, because temporary files need not survive a crash.
    private long writeFile(ChecksummedFile file, Writing contentWriter) {
        return file.write(
                contentWriter,
                folder.endsWith(PRIMARY_FOLDER_NAME) || folder.endsWith(RECHECK_FOLDER_NAME));
    }

    /// Writes the states of a partition, and returns the file size.
    public long writeStates(int searchLevel, int partitionIndex, Writing statesWriter) {
        return writeFile(partitionFile(searchLevel, partitionIndex, "states"), statesWriter);
    }

    /// Reads the states of a partition.
    public DataInputStream states(int searchLevel, int partitionIndex) {
        try {
            return partitionFile(searchLevel, partitionIndex, "states").open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes pairs of state and predecessor fingerprints, and returns the file size.
    public long writeFound(int searchLevel, int partitionIndex, Writing predecessorPairsWriter) {
        return writeFile(
                partitionFile(searchLevel, partitionIndex, "found"), predecessorPairsWriter);
    }

    /// Writes the fingerprints of pruned states, and returns the file size.
    public long writeLeftOut(int searchLevel, int partitionIndex, Writing fingerprintsWriter) {
        return writeFile(partitionFile(searchLevel, partitionIndex, "left"), fingerprintsWriter);
    }

    /// Passes every fingerprint of a partition and level to `action`, including those of pruned
    /// states.
    public void fingerprints(int searchLevel, int partitionIndex, LongConsumer action) {
        forEachLong(partitionFile(searchLevel, partitionIndex, "found"), 2, action);
        forEachLong(partitionFile(searchLevel, partitionIndex, "left"), 1, action);
    }

    /// Passes every `stride`-th long of a file to `action`, starting with the first.
    private static void forEachLong(ChecksummedFile file, int stride, LongConsumer action) {
        try (var channel = Channels.newChannel(file.open())) {
            var bytes = ByteBuffer.allocate(1 << 16);
            while (channel.read(bytes) >= 0) {
                bytes.flip();
                while (bytes.remaining() >= stride * Long.BYTES) {
                    action.accept(bytes.getLong());
                    bytes.position(bytes.position() + (stride - 1) * Long.BYTES);
                }
                bytes.compact();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the fingerprint of a state's predecessor, or empty if the state is not in this
    /// level.
    public OptionalLong before(int searchLevel, int partitionIndex, long fingerprint) {
        try (var in = partitionFile(searchLevel, partitionIndex, "found").open()) {
            while (in.available() > 0) {
                long stateFingerprint = in.readLong();
                long predecessorFingerprint = in.readLong();
                if (stateFingerprint == fingerprint) {
                    return OptionalLong.of(predecessorFingerprint);
                }
            }
            return OptionalLong.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the model values that first occur in a level.
    public void writeValues(int searchLevel, byte[] serializedValues) {
        var _ = writeFile(levelFile(searchLevel, "values"), out -> out.write(serializedValues));
    }

    /// Reads the data written by [#writeValues].
    public byte[] values(int searchLevel) {
        return readLevelFile(searchLevel, "values");
    }

    /// Writes the summary that completes a level.
    public void finish(int searchLevel, byte[] serializedSummary) {
        var _ = writeFile(levelFile(searchLevel, "finished"), out -> out.write(serializedSummary));
    }

    /// Reads the summary written by [#finish].
    public byte[] finished(int searchLevel) {
        return readLevelFile(searchLevel, "finished");
    }

    private byte[] readLevelFile(int searchLevel, String fileName) {
        try (var in = levelFile(searchLevel, fileName).open()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes the states of a level that was expanded.
    public void forgetStates(int searchLevel, int partitionCount) {
        try {
            for (int partitionIndex = 0; partitionIndex < partitionCount; partitionIndex++) {
                Files.deleteIfExists(partitionFile(searchLevel, partitionIndex, "states").path());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes all levels.
    public void delete() {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
