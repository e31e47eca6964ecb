package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// The versions of a checkout's source files at one time.
///
/// @param versions a word for each file, which changes with the file
record Snapshot(Map<SourceFile, String> versions) {

    /// Equals no version of a file, and also differs from its absence.
    private static final String UNKNOWN = "?";

    /// Identifies the files by their contents, because a restored copy can have any time.
    static Snapshot ofContents(Path root, Collection<SourceFile> files) throws IOException {
        var versions = new HashMap<SourceFile, String>();
        for (var file : files) {
            var bytes = Files.readAllBytes(file.in(root));
            var checksum = new CRC32C();
            checksum.update(bytes);
            versions.put(file, bytes.length + "-" + checksum.getValue());
        }
        return new Snapshot(versions);
    }

    /// Identifies the files by their sizes and modification times, without opening them.
    static Snapshot ofAttributes(Path root, Collection<SourceFile> files) throws IOException {
        var versions = new HashMap<SourceFile, String>();
        for (var file : files) {
            var attributes = Files.readAttributes(file.in(root), BasicFileAttributes.class);
            versions.put(file, attributes.size() + "-" + attributes.lastModifiedTime().toMillis());
        }
        return new Snapshot(versions);
    }

    /// Returns the stored snapshot, or an empty one if there is none.
    static Snapshot read(Path file) throws IOException {
        var versions = new HashMap<SourceFile, String>();
        if (Files.exists(file)) {
            for (var line : Files.readAllLines(file)) {
                // A line that a crash has truncated makes its file count as changed.
                int space = line.indexOf(' ');
                if (space > 0) {
                    versions.put(
                            new SourceFile(line.substring(space + 1)), line.substring(0, space));
                }
            }
        }
        return new Snapshot(versions);
    }

    void write(Path file) throws IOException {
        var lines =
                versions.entrySet().stream().map(it -> it.getValue() + " " + it.getKey().path());
        Files.write(file, lines.toList());
    }

    /// Returns the files that were added, changed or deleted between the two snapshots.
    Set<SourceFile> differences(Snapshot other) {
        return Stream.concat(versions.keySet().stream(), other.versions.keySet().stream())
                .filter(file -> !Objects.equals(versions.get(file), other.versions.get(file)))
                .collect(Collectors.toSet());
    }

    /// Returns a copy in which the given files differ from those of every checkout.
    Snapshot withUnknown(Collection<SourceFile> files) {
        var copy = new HashMap<>(versions);
        files.forEach(file -> copy.put(file, UNKNOWN));
        return new Snapshot(copy);
    }
}
