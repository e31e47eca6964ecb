package dev.ironwright.launcher.grading;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;

/// A zip archive for students, with a lab's handout and, for offline use, optionally
/// Ironwright.
///
/// @param name the archive's top-level folder
/// @param program a `.zip` or `.tar.gz` built by `./ironwright package`
public record LabArchive(String name, Handout handout, Optional<Path> program) {

    private static final String PROGRAM = "program";

    private static final String START_SCRIPT =
            """
            #!/bin/sh
            exec "$(dirname -- "$0")/program/bin/ironwright" "$@"
            """;

    private static final String WINDOWS_START_SCRIPT =
            "@call \"%~dp0program\\bin\\ironwright.cmd\" %*\r\n";

    /// Writes the archive, preserving execute permissions.
    public void write(Path file) throws IOException {
        Files.deleteIfExists(file);
        var options = Map.of("create", "true", "enablePosixFileAttributes", "true");
        var uri = URI.create("jar:" + file.toAbsolutePath().toUri());
        try (var zip = FileSystems.newFileSystem(uri, options)) {
            var root = Files.createDirectory(zip.getPath(name));
            for (var each : handout.files().entrySet()) {
                var to = root.resolve(each.getKey());
                Files.createDirectories(to.getParent());
                Files.write(to, each.getValue());
            }
            if (program.isPresent()) {
                addProgram(program.get(), root);
            }
        }
    }

    private static void addProgram(Path archive, Path root) throws IOException {
        var start = Files.writeString(root.resolve("ironwright"), START_SCRIPT);
        Files.setPosixFilePermissions(start, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(root.resolve("ironwright.cmd"), WINDOWS_START_SCRIPT);
        if (Lab.nameOf(archive).endsWith(".zip")) {
            try (var zipFileSystem =
                    FileSystems.newFileSystem(
                            archive, Map.of("enablePosixFileAttributes", "true"))) {
                copy(zipFileSystem.getPath("/ironwright"), root.resolve(PROGRAM));
            }
            return;
        }
        var folder = Files.createTempDirectory("ironwright-pack");
        try {
            var tar =
                    new ProcessBuilder("tar", "-xzf", archive.toAbsolutePath().toString())
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            if (tar.onExit().join().exitValue() != 0) {
                throw new IOException("tar cannot unpack " + archive);
            }
            copy(folder.resolve("ironwright"), root.resolve(PROGRAM));
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) {
            throw new LabException(
                    "--program requires an archive built by ./ironwright package;"
                            + " this one lacks "
                            + from);
        }
        try (var paths = Files.walk(from)) {
            for (var file : paths.toList()) {
                var copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                    continue;
                }
                Files.copy(file, copy);
                var permissions = Files.getFileAttributeView(file, PosixFileAttributeView.class);
                if (permissions != null) {
                    Files.setPosixFilePermissions(copy, permissions.readAttributes().permissions());
                }
            }
        }
    }
}
