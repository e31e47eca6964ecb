package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Tests that a model in a jar gets the same checks as its source.
class JarModelTest {
    @TempDir private Path folder;

    private Path jar(String name, SourceFile... sources) throws IOException {
        var jar = folder.resolve(name);
        Files.createDirectories(jar.getParent());
        try (var out = Files.newOutputStream(jar)) {
            ModelJar.write(List.of(sources), out);
        }
        return jar;
    }

    private static SourceFile model(String condition, String members) {
        return ModelText.with(
                "import java.util.*;",
                "record Claimed(At<Host> host) implements Invariant { public boolean holds() {"
                        + " return"
                        + " %s; } } %s".formatted(condition, members));
    }

    private static Loaded loadFromClassPath(Path jar) throws IOException, ClassNotFoundException {
        try (var loader =
                new URLClassLoader(
                        new URL[] {jar.toUri().toURL()}, JarModelTest.class.getClassLoader())) {
            return new ProtocolClass(loader.loadClass("toys.Toy")).load(Optional.empty());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    IMPURE          | System.nanoTime() > 0 | ''
                    IMPURE          | new Random().nextBoolean() | ''
                    IMPURE          | java.util.stream.Stream.generate(Math::random).findAny().isPresent() | ''
                    IMPURE          | isLogged() | static boolean isLogged() { System.out.println(); return true; }
                    IMPURE          | START > 0 | static final long START = System.currentTimeMillis();
                    STATIC_MUTABLE  | SEEN.add(host) | static final Set<Object> SEEN = new HashSet<>();
                    STATIC_MUTABLE  | SEEN.add(host) | static final List<Object> SEEN = com.google.common.collect.Lists.newArrayList();
                    IDENTITY_EQUALS | new Key(1).equals(host) | record Key(int n) { public boolean equals(Object o) { return this == o; } }
                    """)
    void modellingErrorIsDetectedInAJarWithoutSources(
            Mistake.Kind kind, String condition, String members) throws IOException {
        var jar = jar("lib/toys.jar", model(condition, members));

        assertEquals(
                kind,
                assertThrows(MistakeException.class, () -> Loader.load(jar.toString()))
                        .mistake()
                        .kind());
        assertEquals(
                kind,
                assertThrows(MistakeException.class, () -> loadFromClassPath(jar))
                        .mistake()
                        .kind());
    }

    @Test
    void impureCodeThatTheModelCannotReachIsAccepted() throws Exception {
        var members =
                """
                enum Colour { RED }
                static final List<Colour> COLOURS = List.copyOf(new ArrayList<>(List.of(Colour.RED)));
                public static void main(String[] args) { System.out.println(System.nanoTime()); }
                """;
        var jar =
                jar(
                        "lib/toys.jar",
                        model("switch (COLOURS.getFirst()) { case RED -> true; }", members));

        assertEquals(List.of(), loadFromClassPath(jar).warnings());
    }

    @Test
    void impureHelperInAnotherPackageOfAJarCausesAWarning() throws IOException {
        var helper =
                new SourceFile(
                        "Log.java",
                        "package util; public class Log { public static boolean log() {"
                                + " System.err.println(); return true; } }");
        var jar = jar("lib/toys.jar", model("util.Log.log()", ""), helper);

        var warning = Loader.load(jar.toString()).warnings().getFirst();
        assertTrue(warning.message().contains("System.err"), warning::render);
    }

    @ParameterizedTest
    @CsvSource({
        "target/model-1.jar, true",
        "build/libs/model.jar, true",
        "lib/model-0.9.jar, false"
    })
    void sourceFilesAreAttachedToAJarOnlyIfTheirModuleBuiltIt(String jarName, boolean usesSource)
            throws Exception {
        var source = model("true", "");
        var packageFolder = Files.createDirectories(folder.resolve("model/src/main/java/toys"));
        Files.writeString(packageFolder.resolve("Toy.java"), source.text());

        var loaded = loadFromClassPath(jar("model/" + jarName, source));
        assertEquals(usesSource, loaded.sources().locate(loaded.model().type()).isPresent());
    }
}
