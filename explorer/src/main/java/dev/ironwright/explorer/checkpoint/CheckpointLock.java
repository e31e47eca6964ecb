package dev.ironwright.explorer.checkpoint;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.Folders;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/// Gives one search exclusive use of a checkpoint folder.
///
/// The operating system releases a local lock when the process ends. A remote file system has no
/// locks, so the search creates a marker file instead, which remains if the process is killed.
final class CheckpointLock implements Closeable {

    static final String FILE = "lock";

    private static final String MARKER = "in-use";

    /// The content of the lock file, which identifies a checkpoint folder that has no manifest
    /// yet.
    private static final byte[] SIGNATURE = "Ironwright\n".getBytes(StandardCharsets.UTF_8);

    private final Path folder;
    private final @Nullable FileChannel channel;
    private boolean released;

    private CheckpointLock(Path folder, @Nullable FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /// @throws CheckpointException if another search uses the folder
    static CheckpointLock acquire(Path folder) throws IOException {
        var channel =
                Folders.channel(
                        folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel == null) {
            createMarker(folder);
        } else if (!tryLock(channel)) {
            throw new CheckpointException(
                    ("another search is using the checkpoint in %s. Stop that search, or choose"
                                    + " another folder.")
                            .formatted(folder));
        }
        return new CheckpointLock(folder, channel);
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private static void createMarker(Path folder) throws IOException {
        var marker = folder.resolve(MARKER);
        try {
            Files.newOutputStream(marker, StandardOpenOption.CREATE_NEW).close();
        } catch (FileAlreadyExistsException e) {
            throw new CheckpointException(
                    ("another search is using the checkpoint in %s. Stop that search or, if it"
                                    + " was killed, delete %s.")
                            .formatted(folder, marker),
                    e);
        }
    }

    /// Returns whether a search has [signed][#sign] the folder.
    static boolean isSigned(Path folder) throws IOException {
        if (!Files.exists(folder.resolve(FILE))) {
            return false;
        }
        try (var in = Files.newInputStream(folder.resolve(FILE))) {
            return Arrays.equals(in.readNBytes(SIGNATURE.length + 1), SIGNATURE);
        }
    }

    /// Identifies the folder as a checkpoint folder.
    void sign() throws IOException {
        if (channel == null) {
            Files.write(folder.resolve(FILE), SIGNATURE);
        } else {
            channel.write(ByteBuffer.wrap(SIGNATURE), 0);
        }
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        } else if (!released) {
            released = true;
            Files.deleteIfExists(folder.resolve(MARKER));
        }
    }
}
