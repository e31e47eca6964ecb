package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests which source files of a project the loader includes in a model.
class ProjectLoadingTest {

    private static final String TOY = ModelText.with("", "").text();
    private static final String BODY = " { public boolean holds() { return true; } }";
    private static final String SMALL = "record Small(At<Toy.Host> a) implements Invariant" + BODY;
    private static final String RULES =
            "public class Rules { public static int start() { return 7; } }";

    @TempDir private Path folder;

    private String write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    private String source(String set, String packageName, String name, String text)
            throws IOException {
        return write(
                "src/%s/java/%s/%s.java".formatted(set, packageName, name),
                "package %s;\nimport dev.ironwright.protocols.*;\n%s".formatted(packageName, text));
    }

    private String toy() throws IOException {
        return write("src/main/java/toys/Toy.java", TOY);
    }

    private static List<String> claims(String modelName) {
        return Loader.load(modelName).model().claims().stream().map(ClaimType::name).toList();
    }

    private static List<String> files(Loaded loaded) {
        return loaded.sources().files().stream().map(SourceFile::simpleName).toList();
    }

    @Tag("integration")
    @Test
    void proofFilesAreSelectedForTheirOwnProtocolOnly() throws IOException {
        source("main", "toys", "Plan", "@ProofOnly @Theorem(Toy.Small.class) interface Plan {}");
        source(
                "main",
                "toys",
                "Terms",
                "record Terms(Toy.Host host) implements Contract { public boolean holds() { return"
                        + " true; } }");
        source(
                "main",
                "toys",
                "Again",
                "@ProofOnly interface Again { interface Often extends Recurs { Toy toy(); } }");
        source(
                "main",
                "toys",
                "BigPlan",
                "@ProofOnly @Theorem(Toy.Small.class) interface BigPlan { Big big(); }");
        var big = source("main", "toys", "Big", "class Big extends Toy {}");
        var toy =
                write(
                        "src/main/java/toys/Toy.java",
                        ModelText.with("", SMALL).text().replace("final class", "class"));

        var loaded = Loader.load(toy);
        assertEquals(
                Set.of("Toy.java", "Plan.java", "Terms.java", "Again.java"),
                Set.copyOf(files(loaded)));
        assertEquals(List.of(), loaded.warnings());
        var bigFiles = files(Loader.load(big));
        assertTrue(
                bigFiles.contains("BigPlan.java") && !bigFiles.contains("Plan.java"),
                bigFiles::toString);
    }

    @Test
    void subpackagesAreFoundBelowAFolderThatIsNotNamedAfterItsPackage() throws IOException {
        var header = "package toys.lemmas;\nimport dev.ironwright.protocols.*;\nimport toys.Toy;\n";
        write("copy/lemmas/Plan.java", header + "@ProofOnly interface Plan { Toy toy(Terms t); }");
        write("copy/lemmas/Terms.java", header + "interface Terms {}");
        write("copy/other/Plan.java", header + "@ProofOnly interface Other { Toy toy(); }");

        var loaded = Loader.load(write("copy/Toy.java", TOY));

        assertEquals(List.of("Toy.java", "Plan.java", "Terms.java"), files(loaded));
        assertEquals(List.of(), loaded.warnings());
    }

    @Test
    void impureHelperFromMainSourcesCausesOnlyWarning() throws IOException {
        source(
                "main",
                "core",
                "Rules",
                RULES.replace("} }", "} long now() { return System.nanoTime(); } }"));
        source("main", "core", "Host", "public class Host extends Missing {}");
        var text = ModelText.with("import core.*;", "int start() { return Rules.start(); }").text();
        var loaded = Loader.load(write("src/test/java/toys/Toy.java", text));
        assertEquals(List.of("Toy.java", "Rules.java"), files(loaded));
        assertTrue(loaded.warnings().getFirst().render().contains("Rules.java:3"));
        assertEquals("toy", Loader.recompile(loaded.model(), loaded.sources().files()).name());
    }

    @Tag("integration")
    @Test
    void claimsAndActionsAreFoundInEveryPackage() throws IOException {
        source("main", "core", "Rules", RULES);
        source("main", "toys", "Small", SMALL.replace("true", "core.Rules.start() > 0"));
        source("main", "core", "Safety", "public interface Safety extends Invariant {}");
        source(
                "test",
                "checks",
                "Far",
                "import toys.Toy.Host; record Far(At<Host> a) implements core.Safety" + BODY);
        source(
                "main",
                "steps",
                "Wait",
                """
                import static toys.Toy.*;
                record Wait() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return stay(); }
                }
                """);
        for (var modelName : List.of(toy(), folder.toString(), folder + "/src/main/java/toys")) {
            assertEquals(List.of("Far", "Small"), claims(modelName), modelName);
            assertTrue(Loader.load(modelName).model().action("Wait").isPresent(), modelName);
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "true;>true",
                "} }>}",
                "true>\"true",
                "Invariant>Invarient",
                "a)>a",
                "implements>implement",
                "record>recrod",
                " >\u00a0",
                "true>Gone.x()",
                "record>/* record"
            })
    void claimThatDoesNotCompileFailsLoading(String edit) throws IOException {
        var model = toy();
        var change = edit.split(">", 2);
        for (var packageName : List.of("toys", "checks")) {
            var file =
                    source(
                            "main",
                            packageName,
                            "Small",
                            "import toys.*;" + SMALL.replace(change[0], change[1]));
            var thrown = assertThrows(LoadException.class, () -> Loader.load(model));
            assertEquals(file, thrown.diagnostics().getFirst().file());
            Files.delete(Path.of(file));
        }
    }

    @Test
    void aClaimInsideAnUnclosedCommentIsAnError() throws IOException {
        source(
                "main",
                "toys",
                "Small",
                "/** Small.\n" + SMALL.replace("public", "/** True. */ public"));
        var model = toy();
        assertThrows(LoadException.class, () -> Loader.load(model));
    }

    @Test
    void claimWithoutImplementsClauseIsRejected() throws IOException {
        source("main", "toys", "Small", SMALL.replace("implements Invariant", ""));
        var model = toy();
        assertThrows(MistakeException.class, () -> Loader.load(model));
    }

    @Test
    void uncompilableSiblingFileAndClaimUnrelatedToTheModelCauseOnlyWarnings() throws IOException {
        var note = source("main", "toys", "Note", "class Note { int x = ; }");
        var claim =
                source(
                        "main",
                        "checks",
                        "Small",
                        SMALL.replace("At<Toy.Host>", "Packets<Message>"));
        assertEquals(
                List.of(note, claim),
                Loader.load(toy()).warnings().stream().map(Diagnostic::file).toList());
    }

    @Test
    void claimFileInUnsupportedEncodingFailsLoading() throws IOException {
        var file = Path.of(source("main", "toys", "Small", SMALL + "// é"));
        Files.writeString(file, Files.readString(file), StandardCharsets.ISO_8859_1);
        var model = toy();
        var thrown = assertThrows(LoadException.class, () -> Loader.load(model));
        assertEquals(file.toString(), thrown.diagnostics().getFirst().file());
    }

    @Test
    void uncompilableFileThatIsUnrelatedToTheModelCausesOnlyAWarning() throws IOException {
        var unrelatedFile =
                source("main", "toys", "Small", "// Not for Toy.\n" + SMALL.replace("Toy", "Gone"));
        assertEquals(
                List.of(unrelatedFile),
                Loader.load(toy()).warnings().stream().map(Diagnostic::file).toList());
    }

    @Tag("integration")
    @Test
    void protocolsThatShareAHelperKeepTheirOwnClaims() throws IOException {
        source("main", "core", "Rules", RULES);
        var text = TOY.replace("Host(0)", "Host(core.Rules.start())");
        var toy = write("src/main/java/toys/Toy.java", text);
        var doll = write("src/main/java/toys/Doll.java", text.replace("Toy", "Doll"));
        var ofDoll = SMALL.replace("Toy", "Doll").replace("true", "core.Rules.start() > 0");
        source("main", "toys", "Small", ofDoll);
        assertEquals(List.of("Toy.java", "Rules.java"), files(Loader.load(toy)));
        source("main", "toys", "Both", SMALL.replace("Small", "A") + ofDoll.replace("Small", "B"));
        assertEquals(List.of("A"), claims(toy));
        assertEquals(List.of("B", "Small"), claims(doll));
    }

    @Test
    void portableCopyOfAModelIncludesClassesFromItsLibraryJars() throws IOException {
        var jar = folder.resolve("rules.jar");
        try (var out = Files.newOutputStream(jar)) {
            ModelJar.write(List.of(new SourceFile("Rules.java", "package core;" + RULES)), out);
        }
        var model = write("Toy.java", TOY.replace("bounds.hosts()", "core.Rules.start()"));
        var instance = Loader.load(model, List.of(jar)).model().within(Map.of(), Optional.empty());
        assertEquals(7, PortableInstance.of(instance).instance().hosts().size());
        write("core/Rules.java", "package core;" + RULES.replace("7", "4"));
        var edited = Loader.load(model, List.of(jar)).model().within(Map.of(), Optional.empty());
        assertEquals(4, edited.hosts().size(), "sources take precedence over stale classes");
    }

    @Test
    void libraryCodeCausesAWarningOnlyForDiscardedResultsThatCouldHideAViolation()
            throws IOException {
        var library =
                """
                package core;
                import dev.ironwright.protocols.*;
                public record Rules(int start) {
                    Rules next() { return new Rules(start + 1); }
                    public static <S> Outcome<S> commit(S next) {
                        new Rules(0).next();
                        var move = Outcome.to(next);
                        move.write(next);
                        return move;
                    }
                    public static void unused() { new Setup().over(Network.UNORDERED); }
                }
                """;
        var jar = folder.resolve("rules.jar");
        try (var out = Files.newOutputStream(jar)) {
            ModelJar.write(List.of(new SourceFile("Rules.java", library)), out);
        }
        var model = write("Toy.java", TOY.replace(": to(", ": core.Rules.commit("));
        var warnings = Loader.load(model, List.of(jar)).warnings();
        assertEquals(List.of("core.Rules"), warnings.stream().map(Diagnostic::file).toList());
        assertTrue(warnings.getFirst().render().contains("the result of write(…) is discarded"));
    }

    @Test
    void discoveryFindsEveryConcreteProtocol() throws IOException {
        var wrapped =
                write("a/Toy.java", TOY.replace("implements Protocol", "implements\nProtocol"));
        var brokenFile = write("b/Toy.java", TOY.replace("return", "retur {"));
        write("c/Toy.java", TOY.replace("final class", "abstract class"));
        var two =
                write(
                        "c/Two.java",
                        "package toys; class Two extends Toy {} class Three extends Toy {}");
        write("c/Note.java", "// implements Protocol<Bounds>\nclass Note {}");
        write("d/Http.java", "interface Protocol<T> {} class Http implements Protocol<String> {}");
        assertEquals(
                List.of(wrapped, brokenFile, two, two + ":Three"),
                Loader.discover(folder, List.of()));
        var three = Loader.load(two + ":Three");
        assertEquals("three", three.name());
        assertTrue(three.model().action("Count").isPresent());
        assertThrows(LoadException.class, () -> Loader.load(wrapped + ":Count"));
    }
}
