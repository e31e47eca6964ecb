package dev.ironwright.prover.solver;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// Deletes the copies of Z3 that earlier processes have left on Windows.
///
/// Z3's loader unpacks its libraries into a new temporary folder, which it cannot delete on exit
/// because they are still loaded. For the same reason, the copy of a running process survives.
final class StaleLibraries {
    /// A younger folder may belong to a process that has yet to load its libraries.
    private static final Duration MIN_AGE = Duration.ofMinutes(2);

    private static final Set<String> LIBRARY_NAMES =
            Set.of("libz3.dll", "libz3java.dll", "vcruntime140.dll", "vcruntime140_1.dll");

    private StaleLibraries() {}

    /// Cleans the temporary folder of this process.
    static void delete() {
        deleteIn(Path.of(System.getProperty("java.io.tmpdir")), Instant.now());
    }

    /// Deletes the loader's old folders that contain nothing but Z3's libraries, where possible.
    static void deleteIn(Path temporaryFolder, Instant now) {
        try {
            for (var folder : list(temporaryFolder)) {
                if (folder.getFileName().toString().matches("turnkey\\d+")) {
                    deleteIfStale(folder, now);
                }
            }
        } catch (IOException _) {
            // The loader reports a temporary folder that is unusable.
        }
    }

    private static void deleteIfStale(Path folder, Instant now) {
        try {
            if (!Files.isDirectory(folder, NOFOLLOW_LINKS)
                    || Files.getLastModifiedTime(folder).toInstant().plus(MIN_AGE).isAfter(now)) {
                return;
            }
            var files = list(folder);
            var names = files.stream().map(it -> it.getFileName().toString()).toList();
            if (names.contains("libz3.dll") && LIBRARY_NAMES.containsAll(names)) {
                for (var file : files) {
                    Files.delete(file);
                }
                Files.delete(folder);
            }
        } catch (IOException _) {
            // The libraries are in use, or another process is deleting them.
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (var entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }
}
