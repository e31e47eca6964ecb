package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_16LE;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests how the commands find, print, save and export lemmas.
class SavedLemmasTest {
    /// Each claim needs a lemma about `armed`.
    private static final String BELL =
            """
            import dev.ironwright.protocols.*;

            /// Déjà vu.
            public class Bell implements Protocol<Bell.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int gates) {}
                record Gate(boolean armed, boolean muted, boolean dim, boolean rings, boolean shines) {}
                public Setup setup(Bounds bounds) {
                    var idle = new Gate(false, false, false, false, false);
                    return new Setup().hosts(Gate.class, bounds.gates(), _ -> Outcome.to(idle));
                }
                record Arm() implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        return to(new Gate(true, true, true, self.rings, self.shines));
                    }
                }
                record Ring() implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        if (!self.armed) return skip("is off");
                        return to(new Gate(true, self.muted, self.dim, !self.muted, !self.dim));
                    }
                }
                record Quiet(At<Gate> gate) implements Invariant {
                    public boolean holds() { return !gate.state().rings(); }
                }
                record Dark(At<Gate> gate) implements Invariant {
                    public boolean holds() { return !gate.state().shines(); }
                }
            }
            """;

    @TempDir private Path folder;

    private Path file() {
        return folder.resolve("Bell.java");
    }

    private Run run(int exit, String command, String... options) {
        var run =
                Run.of(
                        Values.concat(List.of(command, file().toString()), List.of(options))
                                .toArray(String[]::new));
        assertEquals(exit, run.exit(), run::toString);
        return run;
    }

    @Tag("extended")
    @Test
    void searchIsTheDefaultUnlessAFailureIsExpectedAndItsOutputCanBePasted() throws IOException {
        Files.writeString(file(), BELL);
        run(0, "prove", "--expect", "not-inductive");
        run(16, "prove", "--no-lemma-search");
        var report = run(0, "prove", "--expect", "proved").out();
        assertTrue(report.contains("Lemmas that were found and proved:"), report);
        assertFalse(report.contains("Warning"), report);
        assertEquals(BELL, Files.readString(file()));

        var lemmas = Pattern.compile("(?sm)^ {4}@ProofOnly.*?^ {4}}").matcher(report);
        assertTrue(lemmas.find(), report);
        Files.writeString(
                file(), new StringBuilder(BELL).insert(BELL.lastIndexOf('}'), lemmas.group()));
        run(0, "prove", "--no-lemma-search");
    }

    @Tag("extended")
    @Test
    void savingForOneClaimAfterAnotherKeepsTheEncodingAndTheLineEndings() throws IOException {
        var imports =
                Stream.of(
                                "Protocol Default Range Setup Outcome HostAction Local At Invariant"
                                        .split(" ", -1))
                        .map("import dev.ironwright.protocols.%s;"::formatted)
                        .collect(Collectors.joining("\n"));
        var source =
                "\uFEFF"
                        + BELL.replaceFirst("import .*", imports)
                                .replace("record Gate", "private record Gate")
                                .replace("\n", "\r\n");
        Files.writeString(file(), source, UTF_16LE);
        for (var claim : List.of("Quiet", "Dark")) {
            var run = run(0, "prove", "--property", claim, "--save-lemmas");
            assertTrue(run.err().contains("Saved "), run::toString);
        }
        var saved = Files.readString(file(), UTF_16LE);
        assertTrue(saved.startsWith(source.substring(0, source.lastIndexOf('}'))), saved);
        assertFalse(saved.replace("\r\n", "").contains("\n"));

        var again = run(0, "prove", "--save-lemmas", "--format", "json");
        assertTrue(again.json().get("inference").isJsonNull(), again::out);
        assertEquals(saved, Files.readString(file(), UTF_16LE));
    }

    @Tag("extended")
    @Test
    void lemmasThatAreFalseOrDoNotCompileAreReplacedWithABackup() throws IOException {
        Files.writeString(file(), BELL);
        run(0, "prove", "--save-lemmas");
        var changed =
                Files.readString(file())
                        .replace("true, true, true", "true, false, true")
                        .replace("!self.muted", "self.muted");
        Files.writeString(file(), changed);
        var stale = run(16, "prove", "--save-lemmas");
        assertTrue(stale.verdict().endsWith("--infer --save-lemmas."), stale::out);
        run(0, "prove", "--infer", "--save-lemmas");

        var renamed = Files.readString(file()).replaceAll("(boolean |self\\.)dim", "$1faint");
        Files.writeString(file(), renamed);
        assertTrue(run(150, "prove").unwrappedErr().contains("--infer --save-lemmas"));
        run(0, "prove", "--infer", "--save-lemmas");
        run(0, "prove", "--no-lemma-search");
        assertEquals(changed, Files.readString(folder.resolve("Bell.java.bak")));
        assertEquals(renamed, Files.readString(folder.resolve("Bell.java.2.bak")));
    }

    @Tag("extended")
    @Test
    void exportHasTheLemmasButItsCodeDoesNotDependOnThem(@TempDir Path project) throws IOException {
        Files.writeString(file(), BELL);
        var out = project.toString();
        run(19, "generate", "--out", out, "--require", "proved", "--no-lemma-search");
        run(0, "generate", "--out", out, "--require", "proved", "--no-simulation");
        assertTrue(Files.readString(project.resolve("README.md")).contains("without a search"));
        var copy = project.resolve("model-sources/Bell.java").toString();
        var proof = Run.of("prove", copy, "--no-lemma-search");
        assertEquals(0, proof.exit(), proof::toString);
        assertEquals(BELL, Files.readString(file()));
        assertEquals(
                Generator.generate(Loader.load(file().toString())).files(),
                Generator.generate(Loader.load(copy)).files());

        var again = run(0, "generate", "--out", out, "--prove", "--keep", "--no-simulation");
        assertFalse(again.out().contains("was edited"), again::out);
    }

    @Test
    void builtInAndReadOnlyModelsAreRejectedBeforeTheProof() throws IOException {
        var builtIn = Run.of("prove", "lock", "--save-lemmas");
        assertEquals(151, builtIn.exit());
        assertTrue(builtIn.unwrappedErr().contains("built-in"), builtIn::err);
        assertTrue(Files.writeString(file(), BELL).toFile().setReadOnly());
        assertTrue(run(151, "prove", "--save-lemmas").unwrappedErr().contains("read-only"));
    }
}
