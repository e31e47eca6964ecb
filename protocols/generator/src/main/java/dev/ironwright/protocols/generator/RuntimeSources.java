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
    ///
    /// @param sourceFolder the name of their folder in `src/main` and `src/test`
    static List<GeneratedFile> readAll(String sourceFolder) {
        var runtimeLocation = Classpath.runtime();
        try {
            if (Files.isDirectory(runtimeLocation)) {
                return sourcesUnder(runtimeLocation, sourceFolder);
            }
            try (var jar = FileSystems.newFileSystem(runtimeLocation)) {
                return sourcesUnder(jar.getPath("/"), sourceFolder);
            }
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's sources from " + runtimeLocation, e);
        }
    }

    private static List<GeneratedFile> sourcesUnder(Path root, String sourceFolder)
            throws IOException {
        try (var files = Files.walk(root.resolve(RUNTIME_PACKAGE_PATH))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .map(file -> readSource(root, file, sourceFolder))
                    .toList();
        }
    }

    private static GeneratedFile readSource(Path root, Path file, String sourceFolder) {
        try {
            var relativePath = root.relativize(file).toString().replace('\\', '/');
            var sourceRootPrefix =
                    relativePath.startsWith(RUNTIME_PACKAGE_PATH + "/simulation/")
                            ? "src/test/"
                            : "src/main/";
            return new GeneratedFile(
                    sourceRootPrefix + sourceFolder + "/" + relativePath, Files.readString(file));
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the server runtime's source file " + file, e);
        }
    }
}
