package dev.ironwright.explorer.cluster;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/// The files of finished levels, in a folder that every process of a search sees.
///
/// A level has a folder with its `values`, which no process had told before, a summary in `finished`, and
/// for each partition:
///
/// - `N.found`: each state's fingerprint and that of the state before it;
/// - `N.left`: the fingerprints of states that a constraint leaves out;
/// - `N.states`: blocks of the states themselves, which are deleted once the next level is finished.
///
/// Each is a [ChecksummedFile], so a retried task replaces whole files.
///
/// @param folder of all levels
public record LevelFiles(Path folder) {

    private static final String PRIMARY = "levels";
    private static final String ALTERNATE = "levels.rechecked";

    /// Those in the folder of a checkpoint.
    public static LevelFiles ofCheckpoint(Path checkpoint) {
        return new LevelFiles(checkpoint.resolve(PRIMARY));
    }

    /// The other of a checkpoint's two level folders, into which a recheck writes.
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
                Files.newDirectoryStream(first.path().resolveSibling(""), "[0-9]*.found")) {
            long states = 0;
            for (var file : files) {
                states += Files.size(file) / (2 * Long.BYTES);
            }
            return states;
        } catch (IOException e) {
            throw first.damaged(e);
        }
    }

    /// Writes what a file is to hold.
    @FunctionalInterface
    public interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    /// Temporary levels do not outlive the search, so only those of a checkpoint are synced.
    private long write(ChecksummedFile file, Writing writing) {
        return file.write(writing, folder.endsWith(PRIMARY) || folder.endsWith(ALTERNATE));
    }

    /// Writes the states of a partition; gives the bytes.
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

    /// Writes which states were found from which; gives the bytes.
    public long writeFound(int level, int partition, Writing pairs) {
        return write(file(level, partition, "found"), pairs);
    }

    /// Writes which states were left out; gives the bytes.
    public long writeLeftOut(int level, int partition, Writing fingerprints) {
        return write(file(level, partition, "left"), fingerprints);
    }

    /// Calls back for every fingerprint of a partition in a level, those left out included.
    public void fingerprints(int level, int partition, LongConsumer action) {
        longs(file(level, partition, "found"), 2, action);
        longs(file(level, partition, "left"), 1, action);
    }

    /// Calls back for every `step`-th word of a file.
    private static void longs(ChecksummedFile file, int step, LongConsumer action) {
        try (var channel = Channels.newChannel(file.open())) {
            var bytes = ByteBuffer.allocate(1 << 16);
            while (channel.read(bytes) >= 0) {
                bytes.flip();
                while (bytes.remaining() >= step * Long.BYTES) {
                    action.accept(bytes.getLong());
                    bytes.position(bytes.position() + (step - 1) * Long.BYTES);
                }
                bytes.compact();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The fingerprint of the state from which one was found; empty when it is not of this level.
    public OptionalLong before(int level, int partition, long fingerprint) {
        try (var in = file(level, partition, "found").open()) {
            while (in.available() > 0) {
                long state = in.readLong();
                long from = in.readLong();
                if (state == fingerprint) {
                    return OptionalLong.of(from);
                }
            }
            return OptionalLong.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the values that a level needs and none before it did.
    public void writeValues(int level, byte[] values) {
        var _ = write(file(level, "values"), out -> out.write(values));
    }

    /// What [#writeValues] wrote.
    public byte[] values(int level) {
        return bytes(level, "values");
    }

    /// Writes what else is to be known of a level, which is finished with it.
    public void finish(int level, byte[] summary) {
        var _ = write(file(level, "finished"), out -> out.write(summary));
    }

    /// What [#finish] wrote.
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
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
