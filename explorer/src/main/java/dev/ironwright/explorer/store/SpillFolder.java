package dev.ironwright.explorer.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a disk-backed temporary folder for states that do not fit in memory, since `/tmp` is
/// often RAM-backed.
public final class SpillFolder {

    private static final List<String> RAM_FILE_SYSTEMS = List.of("tmpfs", "ramfs");

    private SpillFolder() {}

    /// Returns the first disk-backed folder among `TMPDIR`, `java.io.tmpdir`, `/var/tmp` and
    /// `~/.cache`. Falls back to `java.io.tmpdir`.
    public static Path find() {
        var defaultFolder = Path.of(System.getProperty("java.io.tmpdir"));
        return firstOnDisk(
                        Stream.of(
                                        Optional.ofNullable(System.getenv("TMPDIR")).map(Path::of),
                                        Optional.of(defaultFolder),
                                        Optional.of(Path.of("/var/tmp")),
                                        Optional.of(
                                                Path.of(System.getProperty("user.home"), ".cache")))
                                .flatMap(Optional::stream)
                                .toList())
                .orElse(defaultFolder);
    }

    static Optional<Path> firstOnDisk(List<Path> folders) {
        return folders.stream()
                .filter(folder -> Files.isDirectory(folder) && Files.isWritable(folder))
                .filter(folder -> !isRamBacked(folder))
                .findFirst();
    }

    /// Returns true if the folder is on a RAM-backed file system.
    static boolean isRamBacked(Path folder) {
        try {
            return RAM_FILE_SYSTEMS.contains(Files.getFileStore(folder).type());
        } catch (IOException _) {
            return false;
        }
    }
}
