package dev.ironwright.protocols.generator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Writes a generated project to a folder without overwriting the user's work. A manifest of
/// paths and SHA-256 digests distinguishes generated files from edited and added ones.
record ProjectWriter(Path projectFolder) {

    private static final String MANIFEST_FILE = ".ironwright-generated";

    /// A manifest entry: the path and digest of one generated version of a file.
    private record ManifestEntry(String path, String digest) {

        static ManifestEntry of(GeneratedFile file) {
            return new ManifestEntry(file.path(), ProjectWriter.sha256Hex(file.text()));
        }
    }

    /// Writes all files except the kept ones.
    ///
    /// @param keptPaths paths of files that were changed by hand since they were generated
    /// @throws GenerationException if a user's file or edit would be overwritten
    void write(List<GeneratedFile> files, Set<String> keptPaths) {
        write(
                files,
                keptPaths,
                () -> {
                    var oldEntries = readManifestOrReject();
                    var newEntries = files.stream().map(ManifestEntry::of).toList();
                    for (var file : files) {
                        rejectOverwritingUserFile(file, oldEntries);
                    }
                    for (var entry : oldEntries) {
                        if (!keptPaths.contains(entry.path())
                                && isEdited(entry.path(), oldEntries, newEntries)) {
                            throw editedFileError(projectFolder.resolve(entry.path()));
                        }
                    }
                    return oldEntries;
                });
    }

    /// Overwrites existing files unconditionally. Keeps obsolete ones, except for a copy of the
    /// runtime in its earlier place, whose classes would otherwise be declared twice.
    void overwriteFiles(List<GeneratedFile> files) {
        write(
                files,
                Set.of(),
                () ->
                        readManifest().stream()
                                .filter(entry ->
                                        entry.path().contains("/java/dev/ironwright/runtime/"))
                                .toList());
    }

    /// Returns the paths of those given files that the user has edited since they were
    /// generated.
    List<String> editedPaths(List<GeneratedFile> files) throws IOException {
        var oldEntries = readManifest();
        var newEntries = files.stream().map(ManifestEntry::of).toList();
        var editedPaths = new ArrayList<String>();
        for (var entry : newEntries) {
            if (wasGenerated(entry.path()) && isEdited(entry.path(), oldEntries, newEntries)) {
                editedPaths.add(entry.path());
            }
        }
        return editedPaths;
    }

    /// Returns whether the manifest lists the path, even if the file was edited or deleted.
    boolean wasGenerated(String path) throws IOException {
        return readManifest().stream().anyMatch(entry -> entry.path().equals(path));
    }

    /// Reads the previous manifest and verifies that its files can be overwritten.
    @FunctionalInterface
    private interface ManifestLoader {
        List<ManifestEntry> read() throws IOException;
    }

    private void write(
            List<GeneratedFile> files, Set<String> keptPaths, ManifestLoader manifestLoader) {
        try {
            var oldEntries = manifestLoader.read();
            var newEntries = files.stream().map(ManifestEntry::of).toList();
            Files.createDirectories(projectFolder);
            // List both versions of each file, so that an interrupted write can be repeated.
            writeManifest(
                    Stream.concat(oldEntries.stream(), newEntries.stream()).distinct().toList());
            for (var file : files) {
                if (!keptPaths.contains(file.path())) {
                    writeAtomically(projectFolder.resolve(file.path()), file.text());
                }
            }
            for (var entry : oldEntries) {
                if (files.stream().noneMatch(file -> file.path().equals(entry.path()))) {
                    deleteWithEmptyParents(Path.of(entry.path()));
                }
            }
            writeManifest(newEntries);
        } catch (IOException e) {
            throw new GenerationException(
                    ("cannot write the generated project to %s: %s; check the"
                                    + " permissions and free space, or choose another folder")
                            .formatted(projectFolder, e.getMessage()),
                    e);
        }
    }

    private void deleteWithEmptyParents(Path relativePath) throws IOException {
        Files.deleteIfExists(projectFolder.resolve(relativePath));
        var parent = relativePath.getParent();
        if (parent != null && isEmptyFolder(projectFolder.resolve(parent))) {
            deleteWithEmptyParents(parent);
        }
    }

    /// Returns whether the folder is absent, empty or a generated project.
    boolean isFolderUsable() throws IOException {
        return Files.exists(projectFolder.resolve(MANIFEST_FILE))
                || !Files.exists(projectFolder)
                || isEmptyFolder(projectFolder);
    }

    private List<ManifestEntry> readManifestOrReject() throws IOException {
        if (!isFolderUsable()) {
            throw new GenerationException(
                    "the output folder is neither empty nor a generated project:"
                            + " %s; choose another folder".formatted(projectFolder));
        }
        return readManifest();
    }

    private List<ManifestEntry> readManifest() throws IOException {
        var manifest = projectFolder.resolve(MANIFEST_FILE);
        if (!Files.exists(manifest)) {
            return List.of();
        }
        return Files.readAllLines(manifest).stream()
                .map(line -> line.split(" {2}", 2))
                .filter(digestAndPath -> digestAndPath.length == 2)
                .map(digestAndPath -> new ManifestEntry(digestAndPath[1], digestAndPath[0]))
                .toList();
    }

    private static boolean isEmptyFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (var entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    private void rejectOverwritingUserFile(GeneratedFile file, List<ManifestEntry> oldEntries) {
        var isGenerated = oldEntries.stream().anyMatch(entry -> entry.path().equals(file.path()));
        if (!isGenerated && Files.exists(projectFolder.resolve(file.path()))) {
            throw new GenerationException(
                    "generating would overwrite your file %s; move it, or choose another"
                                    .formatted(projectFolder.resolve(file.path()))
                            + " folder");
        }
    }

    private boolean isEdited(
            String path, List<ManifestEntry> oldEntries, List<ManifestEntry> newEntries)
            throws IOException {
        var file = projectFolder.resolve(path);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        var entryOnDisk = new ManifestEntry(path, sha256Hex(Files.readAllBytes(file)));
        return !oldEntries.contains(entryOnDisk) && !newEntries.contains(entryOnDisk);
    }

    private static GenerationException editedFileError(Path file) {
        return new GenerationException(
                file,
                ("the generated file %s has been edited; use --keep to keep it and"
                                        + " test it against the model,")
                                .formatted(file)
                        + " move it to have it regenerated, or choose another folder");
    }

    private void writeManifest(List<ManifestEntry> entries) throws IOException {
        var manifestText = new StringBuilder();
        entries.forEach(entry ->
                manifestText.append(entry.digest()).append("  ").append(entry.path()).append('\n'));
        writeAtomically(projectFolder.resolve(MANIFEST_FILE), manifestText.toString());
    }

    /// Writes through a temporary file, so that readers never see partial contents.
    private static void writeAtomically(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        var tempFile = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(tempFile, text);
            Files.move(tempFile, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }

    private static String sha256Hex(String text) {
        return sha256Hex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String sha256Hex(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }
}
