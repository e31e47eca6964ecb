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
/// Files are checksummed and replaced atomically, so tasks can be retried.
///
/// @param folder the parent folder of all levels
public record LevelFiles(Path folder) {

    private static final String PRIMARY = "levels";
    private static final String ALTERNATE = "levels.rechecked";

    /// Returns the level files of a checkpoint.
    public static LevelFiles ofCheckpoint(Path checkpoint) {
        return new LevelFiles(checkpoint.resolve(PRIMARY));
    }

    /// Returns the other of a checkpoint's two level folders, into which a recheck writes.
    public LevelFiles alternate() {
        return new LevelFiles(
                folder.resolveSibling(folder.endsWith(PRIMARY) ? ALTERNATE : PRIMARY));
    }

    /// Returns whether the folder of the level files exists.
    public boolean exist() {
        return Files.isDirectory(folder);
    }

    private ChecksummedFile file(int level, String name) {
        return new ChecksummedFile(folder, String.format(Locale.ROOT, "%05d/%s", level, name));
    }

    private ChecksummedFile file(int level, int partition, String kind) {
        return file(level, partition + "." + kind);
    }

    private List<ChecksummedFile> files(int level, int partitions, boolean withStates) {
        var files = new ArrayList<>(List.of(file(level, "values"), file(level, "finished")));
        for (int partition = 0; partition < partitions; partition++) {
            files.add(file(level, partition, "found"));
            files.add(file(level, partition, "left"));
            if (withStates) {
                files.add(file(level, partition, "states"));
            }
        }
        return files;
    }

    /// Verifies the content of a level's files against their checksums.
    public void verify(int level, int partitions, boolean withStates) {
        files(level, partitions, withStates).forEach(ChecksummedFile::verify);
    }

    /// Returns the sum of the checksums of a level's files.
    public long checksum(int level, int partitions, boolean withStates) {
        return files(level, partitions, withStates).stream()
                .mapToLong(ChecksummedFile::checksum)
                .sum();
    }

    /// Counts a level's states by file size, which also works for files without checksums.
    public long count(int level) {
        var first = file(level, 0, "found");
        try (var files =
                Files.newDirectoryStream(
                        first.path().resolveSibling(""),
                        file -> String.valueOf(file.getFileName()).matches("\\d+\\.found"))) {
            long states = 0;
            for (var file : files) {
                states += Files.size(file) / (2 * Long.BYTES);
            }
            return states;
        } catch (IOException e) {
            throw first.damaged(e);
        }
    }

    /// A callback that writes the content of a file.
    @FunctionalInterface
    public interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    /// Writes a file and returns its size. The file is synced to disk only if it is part of a
    /// checkpoint, because temporary files need not survive a crash.
    private long write(ChecksummedFile file, Writing content) {
        return file.write(content, folder.endsWith(PRIMARY) || folder.endsWith(ALTERNATE));
    }

    /// Writes the states of a partition, and returns the file size.
    public long writeStates(int level, int partition, Writing states) {
        return write(file(level, partition, "states"), states);
    }

    /// Reads the states of a partition.
    public DataInputStream states(int level, int partition) {
        try {
            return file(level, partition, "states").open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes pairs of state and predecessor fingerprints, and returns the file size.
    public long writeFound(int level, int partition, Writing pairs) {
        return write(file(level, partition, "found"), pairs);
    }

    /// Writes the fingerprints of pruned states, and returns the file size.
    public long writeLeftOut(int level, int partition, Writing fingerprints) {
        return write(file(level, partition, "left"), fingerprints);
    }

    /// Passes every fingerprint of a partition and level to `action`, including those of pruned
    /// states.
    public void fingerprints(int level, int partition, LongConsumer action) {
        forEachLong(file(level, partition, "found"), 2, action);
        forEachLong(file(level, partition, "left"), 1, action);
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
    public OptionalLong before(int level, int partition, long fingerprint) {
        try (var in = file(level, partition, "found").open()) {
            while (in.available() > 0) {
                long state = in.readLong();
                long predecessor = in.readLong();
                if (state == fingerprint) {
                    return OptionalLong.of(predecessor);
                }
            }
            return OptionalLong.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the model values that first occur in a level.
    public void writeValues(int level, byte[] values) {
        var _ = write(file(level, "values"), out -> out.write(values));
    }

    /// Reads the data written by [#writeValues].
    public byte[] values(int level) {
        return bytes(level, "values");
    }

    /// Writes the summary that completes a level.
    public void finish(int level, byte[] summary) {
        var _ = write(file(level, "finished"), out -> out.write(summary));
    }

    /// Reads the summary written by [#finish].
    public byte[] finished(int level) {
        return bytes(level, "finished");
    }

    private byte[] bytes(int level, String name) {
        try (var in = file(level, name).open()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes the states of a level that was expanded.
    public void forgetStates(int level, int partitions) {
        try {
            for (int partition = 0; partition < partitions; partition++) {
                Files.deleteIfExists(file(level, partition, "states").path());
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
