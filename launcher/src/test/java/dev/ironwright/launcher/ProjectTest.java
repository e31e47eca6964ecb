package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Commands on a model that uses another package, from source or from `--class-path`.
@Tag("integration")
class ProjectTest {

    private static final String RULES =
            """
            package acme.core;
            public class Rules { public static int next(int n) { return (n + 1) % 6; } }
            """;
    private static final String MODEL =
            """
            package acme.model;
            import acme.core.Rules;
            import dev.ironwright.protocols.*;
            public final class Ring implements Protocol<Ring.Bounds> {
                public record Bounds(@Default("1") int hosts) {}
                public record Host(int n) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(0)));
                }
                record Turn() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (self.n() > 9) return skip("too large");
                        return to(new Host(Rules.next(self.n())));
                    }
                }
            }
            """;
    private static final String CLAIM =
            """
            package acme.checks;
            import dev.ironwright.protocols.*;
            record Low(At<acme.model.Ring.Host> a) implements Invariant {
                public boolean holds() { return acme.core.Rules.next(a.state().n()) < 4; }
            }
            """;

    @TempDir private Path folder;
    private String model = "";

    @BeforeEach
    void writeModel() throws IOException {
        model = write("model/Ring.java", MODEL);
    }

    private String write(String name, String text) throws IOException {
        var file = folder.resolve("src/main/java/acme").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    private String library(String text) throws IOException {
        try (var out = Files.newOutputStream(folder.resolve("rules.jar"))) {
            ModelJar.write(List.of(new SourceFile("Rules.java", text)), out);
        }
        return "--class-path=" + folder + "/*";
    }

    private static void expect(int exit, String text, String... arguments) {
        var run = Run.of(arguments);
        assertEquals(exit, run.exit(), run::toString);
        assertTrue((run.out() + run.err()).contains(text), run::toString);
    }

    @Test
    void checkAndGenerateAcceptAModelThatUsesOtherPackages() throws IOException {
        write("core/Rules.java", RULES);
        expect(0, "6 states", "check", model);
        expect(0, "", "generate", model, "--out", folder + "/generated");
        write("checks/Low.java", CLAIM);
        expect(12, "Violated: Low", "check", model);
    }

    @Test
    void traceFileRecordsTheClassPath() throws IOException {
        write("checks/Low.java", CLAIM);
        var trace = folder + "/low.itf.json";
        expect(12, "Violated: Low", "check", model, library(RULES), "--trace", trace);
        var withoutConsent = Run.of("trace", trace);
        assertEquals(151, withoutConsent.exit());
        assertTrue(withoutConsent.err().contains("compiled"), withoutConsent.err());
        expect(0, "Turn", "trace", trace, model);
    }

    @Test
    void checkpointRecordsTheClassPath() throws IOException {
        var checkpointFolder = folder + "/saved";
        expect(
                78,
                "",
                "check",
                model,
                library(RULES),
                "--checkpoint",
                checkpointFolder,
                "--max-depth",
                "2");
        expect(0, "6 states", "resume", checkpointFolder, "--max-depth", "99");
    }

    @Test
    void mutantsAreCompiledWithTheClassPath() throws IOException {
        var run = Run.of("mutate", model, library(RULES));
        assertTrue(run.out().contains("drops the guard: same behaviour"), run::toString);
        assertTrue(run.out().contains("--class-path"), run::toString);
    }

    @Test
    void missingClassPathEntryIsRejected() {
        expect(151, "jar or folder: gone.jar", "check", model, "--class-path", "gone.jar");
    }

    @ParameterizedTest
    @CsvSource({
        "acme.core.*, Rules.next",
        "java.util.*, acme.core.Rules.next",
        "static acme.core.Rules.next, next",
        "static acme.core.Rules.*, next"
    })
    void generateSucceedsForEveryWayOfImportingAHelperFromAnotherPackage(
            String imported, String call) throws IOException {
        write("core/Rules.java", RULES);
        write(
                "model/Ring.java",
                MODEL.replace("Rules.next", call).replace("acme.core.Rules;", imported + ";"));
        expect(0, "", "generate", model, "--out", folder + "/generated");
    }
}
