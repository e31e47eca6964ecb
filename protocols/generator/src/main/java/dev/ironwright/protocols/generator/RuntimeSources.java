package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.compile.Classpath;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads the server runtime's sources from its jar, for copying into generated projects.
final class RuntimeSources {

    private static final String PACKAGE = "dev/ironwright/runtime";

    private RuntimeSources() {}

    /// Returns them as files of a generated project. The simulator is a test source.
    static List<GeneratedFile> files() {
        var place = Classpath.runtime();
        try {
            if (Files.isDirectory(place)) {
                return below(place);
            }
            try (var jar = FileSystems.newFileSystem(place)) {
                return below(jar.getPath("/"));
            }
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's sources from " + place, e);
        }
    }

    private static List<GeneratedFile> below(Path root) throws IOException {
        try (var files = Files.walk(root.resolve(PACKAGE))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .map(file -> file(root, file))
                    .toList();
        }
    }

    private static GeneratedFile file(Path root, Path file) {
        try {
            var name = root.relativize(file).toString().replace('\\', '/');
            var sources =
                    name.startsWith(PACKAGE + "/simulation/") ? "src/test/java/" : "src/main/java/";
            return new GeneratedFile(sources + name, Files.readString(file));
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's source file " + file, e);
        }
    }
}
