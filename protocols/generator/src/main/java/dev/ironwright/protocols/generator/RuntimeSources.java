package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.compile.Classpath;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads the server runtime's sources from its jar, for copying into generated projects.
final class RuntimeSources {

    private static final String RUNTIME_PACKAGE_PATH = "dev/ironwright/runtime";

    private RuntimeSources() {}

    /// Returns the sources as files of a generated project. The simulator is a test source.
    static List<GeneratedFile> readAll() {
        var runtimeLocation = Classpath.runtime();
        try {
            if (Files.isDirectory(runtimeLocation)) {
                return sourcesUnder(runtimeLocation);
            }
            try (var jar = FileSystems.newFileSystem(runtimeLocation)) {
                return sourcesUnder(jar.getPath("/"));
            }
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's sources from " + runtimeLocation, e);
        }
    }

    private static List<GeneratedFile> sourcesUnder(Path root) throws IOException {
        try (var files = Files.walk(root.resolve(RUNTIME_PACKAGE_PATH))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .map(file -> readSource(root, file))
                    .toList();
        }
    }

    private static GeneratedFile readSource(Path root, Path file) {
        try {
            var relativePath = root.relativize(file).toString().replace('\\', '/');
            var sourceRootPrefix =
                    relativePath.startsWith(RUNTIME_PACKAGE_PATH + "/simulation/")
                            ? "src/test/java/"
                            : "src/main/java/";
            return new GeneratedFile(sourceRootPrefix + relativePath, Files.readString(file));
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's source file " + file, e);
        }
    }
}
