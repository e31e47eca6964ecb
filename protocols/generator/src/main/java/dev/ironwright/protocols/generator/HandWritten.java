package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.internal.LineEndings;
import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that a user has edited or added in a generated project.
///
/// A host class may be reimplemented, for example for speed, as long as it keeps its
/// constructor, action methods and state accessors. [Conformance] uses these to test it against
/// the model.
///
/// @param changed the contents of edited generated files, by path
/// @param added the contents of added Java files, by path
public record HandWritten(Map<String, String> changed, Map<String, String> added) {

    /// No edited or added files.
    public static final HandWritten NONE = new HandWritten(Map.of(), Map.of());

    private static final String MAIN_SOURCE_FOLDER = "src/main/java";

    public HandWritten {
        changed = Collections.unmodifiableMap(new LinkedHashMap<>(changed));
        added = Collections.unmodifiableMap(new LinkedHashMap<>(added));
    }

    /// Finds the edited and added files in a folder. A missing folder has none.
    ///
    /// @param project the project that is about to be written to the folder
    /// @throws GenerationException if a file cannot be read
    public static HandWritten in(Path projectFolder, GeneratedProject project) {
        var writer = new ProjectWriter(projectFolder);
        var changedFiles = new LinkedHashMap<String, String>();
        var addedFiles = new LinkedHashMap<String, String>();
        try {
            for (var path : writer.editedPaths(project.files())) {
                changedFiles.put(path, readText(projectFolder.resolve(path)));
            }
            var generatedPaths = writer.generatedPaths();
            for (var path : javaFilePaths(projectFolder, MAIN_SOURCE_FOLDER)) {
                if (!generatedPaths.contains(path) && project.file(path).isEmpty()) {
                    addedFiles.put(path, readText(projectFolder.resolve(path)));
                }
            }
            return new HandWritten(changedFiles, addedFiles);
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the edited files in %s: %s"
                            .formatted(projectFolder, e.getMessage()),
                    e);
        }
    }

    /// Reads a file with the generator's line endings, so that the two can be compared.
    static String readText(Path file) throws IOException {
        return LineEndings.normalize(TextFile.read(file));
    }

    static List<String> javaFilePaths(Path projectFolder, String subfolder) throws IOException {
        var sourceFolder = projectFolder.resolve(subfolder);
        if (!Files.isDirectory(sourceFolder)) {
            return List.of();
        }
        try (var files = Files.walk(sourceFolder)) {
            return files.filter(HandWritten::isJavaFile)
                    .map(file -> projectFolder.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }

    /// Returns whether the path is a Java source file. Hidden files, which editors and macOS
    /// create, do not count.
    private static boolean isJavaFile(Path file) {
        var name = file.getFileName().toString();
        return name.endsWith(".java") && !name.startsWith(".") && Files.isRegularFile(file);
    }

    /// Returns the paths of the edited files, followed by those of the added files.
    public List<String> paths() {
        return Stream.concat(changed.keySet().stream(), added.keySet().stream()).toList();
    }

    public boolean isEmpty() {
        return changed.isEmpty() && added.isEmpty();
    }

    /// Returns the project with these edits and additions applied.
    public GeneratedProject in(GeneratedProject project) {
        var files = new ArrayList<GeneratedFile>();
        for (var file : project.files()) {
            var text = changed.getOrDefault(file.path(), file.text());
            files.add(new GeneratedFile(file.path(), text));
        }
        added.forEach((path, text) -> files.add(new GeneratedFile(path, text)));
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }
}
