package dev.ironwright.testing;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/// Folders that are filled once for all test JVMs of a module, and that tests must not modify.
///
/// Each Maven run has its own parent folder, `-Dtests.shared`, so no result outlives the code that
/// produced it. Without that property, nothing is shared with other JVMs.
public final class SharedFolders {

    private static final Path ROOT =
            Path.of(System.getProperty("tests.shared", "target/shared-" + UUID.randomUUID()));

    private SharedFolders() {}

    /// Writes the contents of a folder.
    @FunctionalInterface
    public interface Filler {
        void fill(Path folder) throws IOException, InterruptedException;
    }

    /// Returns the folder with this key, after filling it or waiting for the JVM that does. If the
    /// filler throws, the next call tries again.
    public static synchronized Path get(String key, Filler filler) {
        var name = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
        try {
            var folder = Files.createDirectories(ROOT.resolve(name.toString())).toAbsolutePath();
            var completionMarker = ROOT.resolve(name + ".complete");
            try (var channel = FileChannel.open(ROOT.resolve(name + ".lock"), CREATE, WRITE);
                    var _ = channel.lock()) {
                if (!Files.exists(completionMarker)) {
                    filler.fill(folder);
                    Files.createFile(completionMarker);
                }
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while preparing " + key, e);
        }
    }
}
