package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.workbench.files.FileText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A snapshot of a source file on disk.
///
/// @param text the contents, or empty if the file is missing or unreadable
/// @param readError the read error, or empty if the file was read or is missing
record FileSnapshot(String fileName, Optional<FileText> text, String readError) {

    private static final int MAX_SOURCE_FILES = 200;

    static FileSnapshot of(String fileName, String text) {
        return new FileSnapshot(fileName, Optional.of(FileText.of(text)), "");
    }

    static FileSnapshot read(Path file) {
        try {
            return new FileSnapshot(file.toString(), Optional.of(FileText.read(file)), "");
        } catch (NoSuchFileException _) {
            return new FileSnapshot(file.toString(), Optional.empty(), "");
        } catch (UndecodableException e) {
            return new FileSnapshot(file.toString(), Optional.empty(), e.getMessage());
        } catch (IOException e) {
            var errorKind = e.getClass().getSimpleName().replace("Exception", "");
            return new FileSnapshot(
                    file.toString(), Optional.empty(), errorKind + ": " + e.getMessage());
        }
    }

    /// Reads the sources of a model, each once.
    ///
    /// @param root the model's file, or its folder
    /// @param moreFiles further files, which are skipped if they are missing
    static List<FileSnapshot> readAll(Path root, List<Path> moreFiles) throws IOException {
        var files = new LinkedHashMap<Path, Path>();
        Stream.concat(listSources(root).stream(), moreFiles.stream().filter(Files::exists))
                .forEach(file -> files.putIfAbsent(file.toAbsolutePath().normalize(), file));
        return files.values().stream().map(FileSnapshot::read).toList();
    }

    private static List<Path> listSources(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of(root);
        }
        var mavenSourceFolder = root.resolve("src/main/java");
        var sourceRoot = Files.isDirectory(mavenSourceFolder) ? mavenSourceFolder : root;
        try (var paths = Files.walk(sourceRoot)) {
            return paths.filter(
                            file -> isJavaSource(file) && !isHidden(sourceRoot.relativize(file)))
                    .sorted()
                    .limit(MAX_SOURCE_FILES)
                    .toList();
        }
    }

    private static boolean isJavaSource(Path path) {
        var name = path.toString().toLowerCase(Locale.ROOT);
        return name.endsWith(".java") && !name.endsWith("-info.java") && Files.isRegularFile(path);
    }

    private static boolean isHidden(Path relativePath) {
        for (var pathElement : relativePath) {
            if (pathElement.toString().startsWith(".")) {
                return true;
            }
        }
        return false;
    }

    boolean isMissing() {
        return text.isEmpty() && readError.isEmpty();
    }
}
