package dev.ironwright.grader;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.protocols.internal.FileNames;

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
/// @param rootFolderName the archive's top-level folder
/// @param programArchive a `.zip` or `.tar.gz` built by `./ironwright package`
public record LabArchive(String rootFolderName, Handout handout, Optional<Path> programArchive) {

    private static final String PROGRAM_FOLDER = "program";

    private static final String START_COMMAND =
            """
            exec "$(dirname -- "$0")/program/bin/ironwright" "$@"
            """;

    private static final String WINDOWS_START_COMMAND =
            "@call \"%~dp0program\\bin\\ironwright.cmd\" %*\r\n";

    /// Writes the archive, preserving execute permissions.
    ///
    /// @return the platform of the included program, if it is known
    public Optional<ProgramPlatform> write(Path file) throws IOException {
        Files.deleteIfExists(file);
        var zipOptions = Map.of("create", "true", "enablePosixFileAttributes", "true");
        var uri = URI.create("jar:" + file.toAbsolutePath().toUri());
        try (var zipFileSystem = FileSystems.newFileSystem(uri, zipOptions)) {
            var root = Files.createDirectory(zipFileSystem.getPath(rootFolderName));
            for (var fileEntry : handout.contentsByPath().entrySet()) {
                var targetFile = root.resolve(fileEntry.getKey());
                Files.createDirectories(targetFile.getParent());
                Files.write(targetFile, fileEntry.getValue());
            }
            if (programArchive.isEmpty()) {
                return Optional.empty();
            }
            addProgram(programArchive.get(), root);
            var platform = ProgramPlatform.of(root.resolve(PROGRAM_FOLDER));
            addStartScripts(root, platform);
            if (platform.isPresent()) {
                Files.writeString(root.resolve("PLATFORM.txt"), platform.get().label() + "\n");
            }
            return platform;
        }
    }

    private static void addStartScripts(Path root, Optional<ProgramPlatform> platform)
            throws IOException {
        var shellWarning = platform.map(ProgramPlatform::shellWarning).orElse("");
        var startScript = root.resolve("ironwright");
        Files.writeString(startScript, "#!/bin/sh\n" + shellWarning + START_COMMAND);
        Files.setPosixFilePermissions(startScript, PosixFilePermissions.fromString("rwxr-xr-x"));
        var batchWarning = platform.map(ProgramPlatform::batchWarning).orElse("");
        Files.writeString(root.resolve("ironwright.cmd"), batchWarning + WINDOWS_START_COMMAND);
    }

    private static void addProgram(Path archive, Path root) throws IOException {
        if (FileNames.hasExtension(CourseLab.fileNameOf(archive), ".zip")) {
            try (var zipFileSystem =
                    FileSystems.newFileSystem(
                            archive, Map.of("enablePosixFileAttributes", "true"))) {
                copyProgram(zipFileSystem.getPath("/ironwright"), root.resolve(PROGRAM_FOLDER));
            }
            return;
        }
        var unpackFolder = Files.createTempDirectory("ironwright-pack");
        try {
            var tarProcess =
                    new ProcessBuilder("tar", "-xzf", archive.toAbsolutePath().toString())
                            .directory(unpackFolder.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            if (tarProcess.onExit().join().exitValue() != 0) {
                throw new IOException("tar cannot unpack " + archive);
            }
            copyProgram(unpackFolder.resolve("ironwright"), root.resolve(PROGRAM_FOLDER));
        } finally {
            MoreFiles.deleteRecursively(unpackFolder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private static void copyProgram(Path sourceFolder, Path targetFolder) throws IOException {
        if (!Files.isDirectory(sourceFolder)) {
            throw new LabException(
                    "--program requires an archive built by ./ironwright package;"
                            + " this one lacks "
                            + sourceFolder);
        }
        try (var paths = Files.walk(sourceFolder)) {
            for (var file :
                    paths.filter(it -> !isLabMaterial(sourceFolder.relativize(it))).toList()) {
                var targetFile = targetFolder.resolve(sourceFolder.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(targetFile);
                    continue;
                }
                Files.copy(file, targetFile);
                var posixAttributes =
                        Files.getFileAttributeView(file, PosixFileAttributeView.class);
                if (posixAttributes != null) {
                    Files.setPosixFilePermissions(
                            targetFile, posixAttributes.readAttributes().permissions());
                }
            }
        }
    }

    /// The package's course has the hidden claims of its labs, and only its README is public.
    private static boolean isLabMaterial(Path file) {
        return file.startsWith("course")
                && file.getNameCount() > 1
                && !(file.getNameCount() == 2 && file.endsWith("README.md"));
    }
}
