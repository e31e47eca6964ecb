package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests loader behaviour that requires a separate JVM, such as a missing compiler.
class FreshJvmTest {

    /// Loads the model named by its argument, and prints the result.
    static final class Load {

        static void main(String[] args) {
            try {
                System.out.println("loaded " + Loader.load(args[0]).name());
            } catch (LoadException e) {
                System.out.println("refused " + e.getMessage());
            }
        }
    }

    private static String load(List<String> options, String modelName) throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Load.class.getName(), modelName));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var reader = process.inputReader()) {
            return String.join("\n", reader.lines().toList());
        }
    }

    @Test
    void builtInProtocolLoadsWithoutCompilerParserOrSource() throws IOException {
        var output = load(List.of("-Xlog:class+load:stdout"), "lamp-post");
        assertTrue(output.contains("loaded lamp-post"), output);
        assertFalse(output.contains("com.github.javaparser"), "the parser was loaded");
        assertFalse(output.contains("com.sun.tools.javac"), "the compiler was loaded");
        assertFalse(output.contains("ZipFileSystem"), "a source was looked for");
    }

    @Tag("integration")
    @Test
    void missingCompilerIsReportedOnlyWhenNeeded() throws IOException {
        var options = List.of("--limit-modules", "java.compiler,java.logging,jdk.zipfs");
        var output = load(options, "lamp-post:stays-dark");
        assertTrue(output.contains("refused the Java runtime at "), output);
        assertTrue(load(options, "lamp-post").contains("loaded lamp-post"));
    }
}
