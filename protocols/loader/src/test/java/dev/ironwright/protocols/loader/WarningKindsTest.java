package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.protocols.loader.internal.source.Warning;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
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
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/// Tests which findings reject a model, which put its verdict in doubt, and which are remarks.
@Tag("integration")
class WarningKindsTest {
    private static final String HELPER =
            """
            package util;
            public class Util {
                static int count;
                public int pure() { return 1; }
                public long now() { return System.nanoTime(); }
                public static int next() { return count++; }
                public static boolean has(java.util.Set<Long> all) { return all.contains(1); }
            }
            """;

    @TempDir private Path folder;

    private Path write(String name, String text) throws IOException {
        var file = folder.resolve("src").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Loaded load(String members) throws IOException {
        return Loader.load(write("toys/Toy.java", ModelText.with("", members).text()).toString());
    }

    private static List<Warning.Kind> doubtfulKinds(Loaded model) {
        assertEquals(model.warnings().size(), model.sources().warnings().size());
        return model.sources().warnings().stream()
                .map(Warning::kind)
                .filter(it -> it != Warning.Kind.REMARK)
                .toList();
    }

    private static void assertSuspectsAComparison(Loaded model) {
        assertEquals(List.of(Warning.Kind.SUSPECT_COMPARISON), doubtfulKinds(model));
    }

    @ParameterizedTest
    @CsvSource({
        "new util.Util().pure(), false",
        "new util.Util().now(), true",
        "util.Util.next(), true"
    })
    void impureHelperIsADoubtOnlyIfTheModelMayRunIt(String call, boolean isDoubt)
            throws IOException {
        write("util/Util.java", HELPER);
        assertEquals(
                isDoubt ? List.of(Warning.Kind.IMPURE_HELPER) : List.of(),
                doubtfulKinds(load("long value() { return " + call + "; }")));
    }

    @Test
    void mismatchInAHelperThatTheModelCallsIsADoubt() throws IOException {
        write("util/Util.java", HELPER);
        assertSuspectsAComparison(
                load("boolean has() { return util.Util.has(java.util.Set.of()); }"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "record Never() implements Invariant { public boolean holds() { return false; } } |"
                        + " true",
                "interface More { record Stay() implements HostAction<Toy.Host> { public"
                    + " Outcome<Toy.Host> step(Toy.Host h, Local at) { return to(h); } } } | true",
                "class Broken { int x = ; } | false"
            })
    void omittedActionOrClaimIsADoubt(String declaration, boolean isDoubt) throws IOException {
        write("toys/Other.java", "package toys; import dev.ironwright.protocols.*; " + declaration);
        var model = load("");
        assertEquals(1, model.warnings().size());
        assertEquals(
                isDoubt ? List.of(Warning.Kind.OMITTED_DECLARATION) : List.of(),
                doubtfulKinds(model));
    }

    @Test
    void fileThatTheSourceScanCannotParseIsScannedAsBytecode() {
        var error =
                assertThrows(
                        MistakeException.class,
                        () ->
                                load(
                                        "long now() { int non = 2, sealed = 1; return non-sealed +"
                                                + " System.nanoTime(); }"));
        assertEquals(Mistake.Kind.IMPURE, error.mistake().kind());
    }

    @Test
    void mismatchInAJarWithSourcesIsADoubt() throws IOException {
        var source = ModelText.with("", "boolean is(At<Host> a) { return a.id().equals(a); }");
        var jar = folder.resolve("toy.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (var entry :
                    Compilation.compile(List.of(source), List.of()).classFiles().entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey().replace('.', '/') + ".class"));
                out.write(entry.getValue());
            }
            out.putNextEntry(new JarEntry("toys/Toy.java"));
            out.write(source.text().getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
        assertSuspectsAComparison(Loader.load(jar.toString()));
    }

    @Test
    void mismatchConcernsOnlyTheNestedProtocolThatHasIt() throws Exception {
        var test =
                new SourceFile(
                        "ToyTest.java",
                        """
                        package toys;
                        import dev.ironwright.protocols.*;
                        class ToyTest {
                            static class Sound extends Toy {}
                            static class Faulty extends Toy {
                                boolean is(At<Host> host) { return host.id().equals(host); }
                            }
                            boolean differs() { return !"1".equals(1); }
                        }
                        """);
        var toy =
                new SourceFile(
                        "Toy.java", ModelText.with("", "").text().replace("final class", "class"));
        write("toys/Toy.java", toy.text());
        write("toys/ToyTest.java", test.text());
        var classes = Files.createDirectories(folder.resolve("classes/toys")).getParent();
        for (var entry :
                Compilation.compile(List.of(toy, test), List.of()).classFiles().entrySet()) {
            Files.write(
                    classes.resolve(entry.getKey().replace('.', '/') + ".class"), entry.getValue());
        }
        try (var loader =
                new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            var faulty = new ProtocolClass(loader.loadClass("toys.ToyTest$Faulty"));
            assertSuspectsAComparison(faulty.load(Optional.empty()));
            var sound = new ProtocolClass(loader.loadClass("toys.ToyTest$Sound"));
            assertEquals(List.of(), sound.load(Optional.empty()).warnings());
        }
    }
}
