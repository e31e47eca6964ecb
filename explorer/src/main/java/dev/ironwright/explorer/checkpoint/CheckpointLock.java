package dev.ironwright.explorer.checkpoint;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.DurableFiles;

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

    static final String LOCK_FILE_NAME = "lock";

    private static final String MARKER_FILE_NAME = "in-use";

    /// The content of the lock file, which identifies a checkpoint folder that has no manifest
    /// yet.
    private static final byte[] LOCK_FILE_SIGNATURE =
            "Ironwright\n".getBytes(StandardCharsets.UTF_8);

    private final Path folder;
    private final @Nullable FileChannel lockFileChannel;
    private boolean isReleased;

    private CheckpointLock(Path folder, @Nullable FileChannel lockFileChannel) {
        this.folder = folder;
        this.lockFileChannel = lockFileChannel;
    }

    /// @throws CheckpointException if another search uses the folder
    static CheckpointLock acquire(Path folder) throws IOException {
        var lockFileChannel =
                DurableFiles.tryOpenChannel(
                        folder.resolve(LOCK_FILE_NAME),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        if (lockFileChannel == null) {
            createInUseMarker(folder);
        } else if (!tryLock(lockFileChannel)) {
            throw new CheckpointException(
                    ("another search is using the checkpoint in %s. Stop that search, or choose"
                                    + " another folder.")
                            .formatted(folder));
        }
        return new CheckpointLock(folder, lockFileChannel);
    }

    private static boolean tryLock(FileChannel lockFileChannel) throws IOException {
        try {
            return lockFileChannel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private static void createInUseMarker(Path folder) throws IOException {
        var markerFile = folder.resolve(MARKER_FILE_NAME);
        try {
            Files.newOutputStream(markerFile, StandardOpenOption.CREATE_NEW).close();
        } catch (FileAlreadyExistsException e) {
            throw new CheckpointException(
                    ("another search is using the checkpoint in %s. Stop that search or, if it"
                                    + " was killed, delete %s.")
                            .formatted(folder, markerFile),
                    e);
        }
    }

    /// Returns whether a search has [signed][#writeSignature] the folder.
    static boolean hasSignature(Path folder) throws IOException {
        if (!Files.exists(folder.resolve(LOCK_FILE_NAME))) {
            return false;
        }
        try (var in = Files.newInputStream(folder.resolve(LOCK_FILE_NAME))) {
            return Arrays.equals(
                    in.readNBytes(LOCK_FILE_SIGNATURE.length + 1), LOCK_FILE_SIGNATURE);
        }
    }

    /// Identifies the folder as a checkpoint folder.
    void writeSignature() throws IOException {
        if (lockFileChannel == null) {
            Files.write(folder.resolve(LOCK_FILE_NAME), LOCK_FILE_SIGNATURE);
        } else {
            lockFileChannel.write(ByteBuffer.wrap(LOCK_FILE_SIGNATURE), 0);
        }
    }

    @Override
    public void close() throws IOException {
        if (lockFileChannel != null) {
            lockFileChannel.close();
        } else if (!isReleased) {
            isReleased = true;
            Files.deleteIfExists(folder.resolve(MARKER_FILE_NAME));
        }
    }
}
