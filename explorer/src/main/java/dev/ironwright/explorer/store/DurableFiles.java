package dev.ironwright.explorer.store;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Makes files and directory entries durable.
public final class DurableFiles {

    private DurableFiles() {}

    /// Creates a folder and any missing parents, and syncs the new entries.
    public static void createFolder(Path folder) throws IOException {
        var parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            createFolder(parent);
            Files.createDirectories(folder);
            syncFolder(parent);
        }
    }

    /// Opens a file channel, or returns null on a remote file system, which has only streams.
    public static @Nullable FileChannel tryOpenChannel(Path file, OpenOption... options)
            throws IOException {
        try {
            return FileChannel.open(file, options);
        } catch (UnsupportedOperationException _) {
            return null;
        }
    }

    /// Syncs a file's content to disk. A remote file system does so when the file is closed.
    public static void syncFile(Path file) throws IOException {
        try (var channel = tryOpenChannel(file, StandardOpenOption.WRITE)) {
            if (channel != null) {
                channel.force(true);
            }
        }
    }

    /// Syncs a folder's entries to disk, where the platform supports it.
    public static void syncFolder(Path folder) {
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        } catch (IOException | UnsupportedOperationException _) {
            // Windows and some network file systems cannot sync a directory.
        }
    }
}
