package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.parts.SchemaFile;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.runtime.HostCode;

import org.junit.jupiter.api.function.Executable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds versions of a model, and inspects the data that their servers leave.
final class ModelVersions {

    private ModelVersions() {}

    /// Returns the guide's model after replacing the first text by the second, and so on.
    static String todo(String... replacements) throws IOException {
        var source =
                Files.readString(
                        Path.of(System.getProperty("tests.root"), "samples/tutorial/Todo.java"));
        return edited(source, replacements);
    }

    /// Returns a proved lease of 1 s with a skew of 200 ms, after the same kind of replacements.
    static String lease(String... replacements) throws IOException {
        return edited(
                Resources.toString(
                        Resources.getResource("leases/AskedLease.java"), StandardCharsets.UTF_8),
                replacements);
    }

    /// Returns a server class as releases before 0.3.0 generated it, without its choice of a clock.
    static String withoutClockMethods(String source) {
        assertContains("limitsClockSkew", source);
        return source.replaceAll("@Override\\s+public \\S+ (clockEpoch|limitsClockSkew)[^}]*}", "");
    }

    static String edited(String source, String... replacements) {
        var result = source;
        for (int i = 0; i < replacements.length; i += 2) {
            assertContains(replacements[i], result);
            result = result.replace(replacements[i], replacements[i + 1]);
        }
        return result;
    }

    static Loaded load(String source) {
        var name = source.replaceFirst("(?s).*class (\\w+) implements Protocol.*", "$1.java");
        return Loader.compile(List.of(new SourceFile(name, source)));
    }

    static GeneratedProject project(String source) {
        return Generator.generate(load(source));
    }

    /// Returns the project as releases before 0.3.0 generated it, with the same code digest.
    static GeneratedProject withoutSchema(GeneratedProject project) {
        var files =
                project.files().stream()
                        .filter(it -> !it.path().endsWith(SchemaFile.PATH_SUFFIX))
                        .toList();
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }

    static HostCode compile(GeneratedProject project, Path folder) throws IOException {
        return GeneratedServers.compile(project, Files.createTempDirectory(folder, "classes"))
                .code();
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), () -> "no \"" + part + "\" in " + text);
    }

    static void assertRejectedWithoutChanges(String reason, Path data, Executable start)
            throws IOException {
        var before = contents(data);
        assertContains(reason, assertThrows(IOException.class, start).getMessage());
        assertEquals(before, contents(data));
    }

    static Map<Path, ByteBuffer> contents(Path folder) throws IOException {
        var contents = new TreeMap<Path, ByteBuffer>();
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }
}
