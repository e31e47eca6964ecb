package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// Tests what `generate` records and requires of a model's claims.
@Tag("integration")
class ExportedClaimsTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Gates implements Protocol<Gates.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int gates) {}
                record Gate(int number, boolean open) {}
                record Open() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().hosts(Gate.class, bounds.gates,
                            at -> Outcome.to(new Gate(at.index(), false)));
                }
                record Ask() implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        return self.open ? skip("is open") : to(new Gate(self.number, true)).send(at.self(), new Open());
                    }
                }
                record Obey() implements Receive<Gate, Open> {
                    public Outcome<Gate> step(Gate self, Packet<Open> in, Local at) {
                        return to(new Gate(self.number, true));
                    }
                }
                /// Either <b> | `a < b`.
                record Valid(At<Gate> gate) implements Invariant { public boolean holds() { return gate.state().number >= 0; } }
            }
            """;

    @TempDir private Path folder;

    private Path project() {
        return folder.resolve("it's out");
    }

    private Run generate(String source, String options) throws IOException {
        var file = Files.writeString(folder.resolve("Gates.java"), source);
        var words =
                new ArrayList<>(
                        List.of("generate", file.toString(), "--out", project().toString()));
        words.addAll(Splitter.on(' ').splitToList(options));
        return Run.of(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        ">= 0, --require proved, 0, proved, true",
        ">= 0, --require proved --set gates=1, 19, proved, false",
        ">= 0, --prove --network unordered, 0, proved, false",
        ">= 0, --require holds --max-depth 1, 19, unknown, false",
        ">= 0, --require holds --search symbolic, 0, holds, true",
        "< 3, --require holds, 0, holds, true",
        "< 3, --set gates=1, 0, holds, false",
        "< 3, --prove, 0, violated, false",
        "< 3, --prove --require holds, 19, violated, false",
        "< 1, --require holds, 19, violated, false"
    })
    void readmeAndJsonReportTheSameStatus(
            String condition, String options, int exit, String status, boolean coversServers)
            throws IOException {
        var run = generate(MODEL.replace(">= 0", condition), options + " --format json");
        assertEquals(exit, run.exit(), run::toString);
        var claim = run.json().getAsJsonArray("claims").get(0).getAsJsonObject();
        assertEquals(status, claim.get("status").getAsString());
        assertEquals(coversServers, claim.get("coversServers").getAsBoolean());
        assertEquals(exit == 0, Files.exists(project()));
        if (exit == 0) {
            var readme = Files.readString(project().resolve("README.md"));
            assertTrue(
                    readme.contains("| `Valid` | Either \\<b> \\| `a < b`. | **" + status), readme);
            assertEquals(!status.equals("violated"), readme.contains("**holds**"), readme);
            assertTrue(readme.contains("generate Gates.java --out 'it'\\''s out'"), readme);
            assertFalse(readme.contains(folder.toString()), readme);
        }
    }

    @Test
    void capacitiesAndRealClocksAreNotCovered() throws IOException {
        var limited =
                generate(
                        MODEL.replace(
                                ".mayStop()", ".mayStop().over(Network.UNORDERED).capacity(1)"),
                        "--format json");
        assertTrue(limited.out().contains("\"coversServers\":false"), limited::toString);
        var clocked =
                MODEL.replace("Ask()", "Ask(@Now int now)")
                        .replace(
                                "int gates) {}",
                                "int gates) { java.util.List<Integer> nows() { return"
                                        + " Values.range(0, 1); } }");
        var run = generate(clocked, "--require proved");
        assertEquals(19, run.exit());
        assertTrue(run.out().contains("Ask reads a real clock"), run::toString);
    }

    @Test
    void remainderByTheNumberOfHostsIsProvedToNameAHost() throws IOException {
        var source =
                MODEL.replace(
                        "send(at.self(),",
                        "send(at.role().get((self.number + 7) % at.role().size()),");
        assertEquals(0, generate(source, "--require proved").exit());
        assertEquals(
                19,
                generate(
                                source.replace("at.role().size())", "(at.role().size() + 1))"),
                                "--require proved --max-depth 1")
                        .exit());
    }

    @Test
    void proofOfAServiceStatesItsAssumptionAboutClients() throws IOException {
        var source =
                MODEL.replace(
                                ".mayStop()",
                                ".mayStop().hosts(User.class, 1, _ -> Outcome.to(new"
                                        + " User())).clients(User.class, Get.class, Got.class)")
                        .replace(
                                "record Open()",
                                "record User() {} record Get(long id, String text) implements"
                                        + " Message {} record Got(long id, String text) implements"
                                        + " Message {} record Open()");
        var run = generate(source, "--require proved");
        assertTrue(run.verdict().contains("settings, if real clients send only"), run::toString);
    }

    @Test
    void modelWithoutClaimsDoesNotHold() throws IOException {
        var source = MODEL.replaceAll("///.*|record Valid.*", "");
        assertEquals(19, generate(source, "--require holds").exit());
        assertTrue(generate(source, "--prove").verdict().contains("No claims: "));
        assertFalse(Files.readString(project().resolve("README.md")).contains("holds*"));
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.conf, --keep, true",
        "pom.xml, --keep, false",
        "src/main/java/dev/ironwright/runtime/Client.java, --keep, false",
        "pom.xml, --force, true"
    })
    void runtimeOfAnEarlierExportMovesUnlessAnEditNeedsIt(
            String editedPath, String option, boolean moves) throws IOException {
        assertEquals(0, generate(MODEL, "--workers 1").exit());
        var earlierFolder =
                Files.move(
                        project().resolve("src/main/runtime/dev"),
                        project().resolve("src/main/java/dev"));
        var manifest = project().resolve(".ironwright-generated");
        Files.writeString(
                manifest, Files.readString(manifest).replace("main/runtime/", "main/java/"));
        var edited =
                Files.writeString(project().resolve(editedPath), "\t", StandardOpenOption.APPEND);

        var run = generate(MODEL, option);

        assertEquals(0, run.exit(), run::toString);
        assertEquals(option.equals("--keep"), Files.readString(edited).endsWith("\t"));
        assertEquals(moves, Files.exists(project().resolve("src/main/runtime/dev")));
        assertEquals(!moves, Files.exists(earlierFolder));
    }

    @Test
    void livenessProofIsRecordedButDoesNotCoverTheServers() throws IOException {
        var source =
                MODEL.replace("Invariant", "Eventually")
                        .replace("number >= 0", "open")
                        .replace(".mayStop()", ".mayStop().weaklyFair(Ask.class)");
        var run = generate(source, "--liveness --format json");

        var claim = run.json().getAsJsonArray("claims").get(0).getAsJsonObject();
        assertEquals("proved", claim.get("status").getAsString(), run::toString);
        assertFalse(claim.get("coversServers").getAsBoolean());
        var readme = Files.readString(project().resolve("README.md"));
        assertTrue(readme.contains("weak fairness of Ask"), readme);
    }
}
