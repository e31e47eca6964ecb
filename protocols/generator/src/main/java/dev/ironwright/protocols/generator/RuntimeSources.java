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

    /// Returns the sources as files of a generated project. The simulator is a test source.
    static List<GeneratedFile> files() {
        var location = Classpath.runtime();
        try {
            if (Files.isDirectory(location)) {
                return sourcesUnder(location);
            }
            try (var jar = FileSystems.newFileSystem(location)) {
                return sourcesUnder(jar.getPath("/"));
            }
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's sources from " + location, e);
        }
    }

    private static List<GeneratedFile> sourcesUnder(Path root) throws IOException {
        try (var files = Files.walk(root.resolve(PACKAGE))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .map(file -> readSource(root, file))
                    .toList();
        }
    }

    private static GeneratedFile readSource(Path root, Path file) {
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
