package dev.ironwright.explorer.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// Makes directory entries durable.
public final class Folders {

    private Folders() {}

    /// Creates a folder and any missing parents, and syncs the new entries.
    public static void create(Path folder) throws IOException {
        var parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            create(parent);
            Files.createDirectories(folder);
            sync(parent);
        }
    }

    /// Syncs a folder's entries to disk, where the platform supports it.
    public static void sync(Path folder) {
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        } catch (IOException _) {
            // Windows and some network file systems cannot sync a directory.
        }
    }
}
