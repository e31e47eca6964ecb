package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.PortableInstance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests the options, output and exit codes of the `prove` command.
class ProveTest {

    /// `WithinCapacity` holds only up to the maximum of `limit`.
    private static final String TURNSTILE =
            """
            import dev.ironwright.protocols.*;

            public final class Turnstile implements Protocol<Turnstile.Bounds> {
                record Bounds(@Default("2") @Range(min = 0, max = 3) int limit) {}

                record Gate(int visitors) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Gate.class, 1, _ -> Outcome.to(new Gate(0)));
                }

                record Enter(Bounds bounds) implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        if (self.visitors >= bounds.limit) return skip("is full");
                        return to(new Gate(self.visitors + 1));
                    }
                }

                record NeverNegative(At<Gate> gate) implements Invariant {
                    public boolean holds() {
                        return gate.state().visitors >= 0;
                    }
                }

                record WithinCapacity(At<Gate> gate) implements Invariant {
                    public boolean holds() {
                        return gate.state().visitors <= 3;
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private Run prove(String source, String options, String... furtherArguments)
            throws IOException {
        var modelFile = Files.writeString(folder.resolve("Turnstile.java"), source);
        var arguments = new ArrayList<>(List.of("prove", modelFile.toString()));
        arguments.addAll(List.of(options.split(" ")));
        arguments.addAll(List.of(furtherArguments));
        return Run.of(arguments.toArray(String[]::new));
    }

    @Tag("integration")
    @Test
    void maximumIsAssumedOnlyOnRequestAndIsThenPartOfTheVerdict() throws IOException {
        var unrestrictedRun = prove(TURNSTILE, "--seed 1");
        assertEquals(16, unrestrictedRun.exit(), unrestrictedRun.toString());
        var output = unrestrictedRun.out().replaceAll("\\s+", " ");
        assertTrue(output.contains("Enter preserves WithinCapacity"), output);
        assertTrue(output.contains("assume it with --keep-maximum limit."), output);

        var restrictedRun = prove(TURNSTILE, "--keep-maximum limit");
        assertEquals(0, restrictedRun.exit(), restrictedRun.toString());
        assertTrue(
                restrictedRun.verdict().matches("Proved: 2 claims hold .*limit .*<= 3.*"),
                restrictedRun.verdict());
    }

    @Test
    void fixedBoundIsPartOfTheVerdict() throws IOException {
        var run = prove(TURNSTILE, "--set limit=1");
        assertTrue(run.verdict().matches("Proved: .*limit = 1.*"), run.toString());
    }

    @Test
    void proofOfOnePropertyListsTheUnprovedClaimAndEmitsItsQueries() throws IOException {
        var queryFolder = folder.resolve("new/queries");
        var run =
                prove(
                        TURNSTILE,
                        "--property NeverNegative --format json --emit",
                        queryFolder.toString());
        assertEquals(0, run.exit(), run.toString());
        var json = run.json();
        assertEquals("proved", json.get("verdict").getAsString());
        assertEquals("[\"NeverNegative\"]", json.get("proved").toString());
        assertTrue(json.getAsJsonObject("omitted").has("WithinCapacity"), run.out());
        assertTrue(json.get("openObligation").isJsonNull());
        try (var files = Files.list(queryFolder)) {
            assertTrue(
                    Files.readString(files.sorted().findFirst().orElseThrow())
                            .contains("(check-sat"));
        }
    }

    @Tag("integration")
    @Test
    void falseAndVacuousClaimsReachTheVerdictAndTheJson() throws IOException {
        var source =
                TURNSTILE.replace(
                        "record NeverNegative(",
                        "record Alarm() implements Message {} record NeverNegative(Packet<Alarm>"
                                + " alarm, ");
        var json = prove(source, "--property NeverNegative --format json").json();
        assertEquals("[\"WithinCapacity\"]", json.get("falseInSamples").toString());
        assertEquals("[\"NeverNegative\"]", json.get("vacuousInCheck").toString());
        var message = json.get("message").getAsString();
        assertTrue(message.contains("A sampled state violates WithinCapacity"), message);
        assertTrue(message.contains("NeverNegative held only vacuously"), message);
    }

    @Tag("integration")
    @Test
    void propertyMayNameAProofOnlyClaimEvenIfTheModelHasNoOtherKind() throws IOException {
        var source = TURNSTILE.replaceAll("record (NeverNegative|WithinCapacity)", "@ProofOnly $0");
        var provedRun = prove(source, "--property NeverNegative");
        assertTrue(provedRun.verdict().startsWith("Proved: NeverNegative"), provedRun.toString());
        var violatedRun =
                prove(source, "--property WithinCapacity --expect violated:WithinCapacity");
        assertEquals(0, violatedRun.exit(), violatedRun.toString());
    }

    @Tag("integration")
    @Test
    void violationBeyondTheDefaultBoundsHasATraceAndExitsWith16() throws IOException {
        var source = TURNSTILE.replace(", max = 3", "");
        var run = prove(source, "--format json");
        assertEquals(16, run.exit(), run.toString());
        assertEquals(
                "{\"claim\":\"WithinCapacity\",\"action\":\"Enter\"}",
                run.json().get("openObligation").toString());
        var violation = run.json().getAsJsonObject("violation");
        assertEquals("WithinCapacity", violation.get("property").getAsString());
        assertEquals(5, violation.getAsJsonObject("trace").getAsJsonArray("states").size());
        assertEquals(0, prove(source, "--expect violated:WithinCapacity").exit());
        assertEquals(19, prove(source, "--expect proved").exit());
    }

    @Test
    void unsupportedJavaIsReportedWithItsLineAndExitsWith151() throws IOException {
        var source =
                TURNSTILE.replace(
                        "gate.state().visitors >= 0", "Math.sqrt(gate.state().visitors) >= 0");
        var run = prove(source, "--seed 0");
        assertEquals(151, run.exit(), run.toString());
        assertTrue(
                run.unwrappedErr().contains("Turnstile.java:21: prove does not support"),
                run.err());
        var jsonRun = prove(source, "--expect unsupported --format json");
        assertEquals(0, jsonRun.exit());
        assertEquals(21, jsonRun.json().getAsJsonObject("unsupported").get("line").getAsInt());
    }

    @Tag("integration")
    @Test
    void expiredTimeLimitExitsWith78() throws IOException {
        var run = prove(TURNSTILE, "--keep-maximum limit --max-time 1ms");
        assertEquals(78, run.exit(), run.toString());
        assertFalse(run.out().contains("Proved"));
    }

    @ParameterizedTest
    @CsvSource({
        "--property Enter, Enter is not a safety claim",
        "--keep-maximum size, size is not a bound with a @Range maximum",
        "--set size=1, size",
        "--assume-lemmas, needs --property",
        "--assume-lemmas --infer, cannot be combined",
        "--no-lemma-search --infer, cannot be combined",
        "--no-lemma-search --save-lemmas, cannot be combined",
        "--seed 4294967296, a number from 0 to",
        "--expect holds, not-inductive",
        "--emit pom.xml, expected a folder"
    })
    void invalidOptionIsAUsageError(String options, String expectedMessage) throws IOException {
        var run = prove(TURNSTILE, options);
        assertEquals(151, run.exit(), run.toString());
        assertTrue(run.unwrappedErr().contains(expectedMessage), run.err());
    }

    @Tag("integration")
    @Test
    void proofRepeatsTheWarningsOfACheck() throws IOException {
        var source =
                TURNSTILE.replace(">= bounds.limit", ">= 0")
                        + """
                        interface Forgotten {
                            record Leave() implements HostAction<Turnstile.Gate> {
                                public Outcome<Turnstile.Gate> step(Turnstile.Gate self, Local at) { return stay(); }
                            }
                        }
                        """;
        var output = prove(source, "--seed 0").out().replaceAll("\\s+", " ");
        assertTrue(
                output.matches(
                        ".*Warning: .*Leave.*Warning: .*Enter was never enabled.*found a proof, but"
                                + " it is in doubt.*"),
                output);
        assertEquals(2, prove(source, "--format json").json().getAsJsonArray("warnings").size());
    }

    @Tag("integration")
    @Test
    void secondEmissionReplacesTheFirstAndKeepsOtherFiles() throws IOException {
        var queries = Files.createDirectory(folder.resolve("queries"));
        var ownFile = Files.writeString(queries.resolve("0001-mine.smt2"), "(check-sat)");
        assertEquals(0, prove(TURNSTILE, "--keep-maximum limit --emit", queries.toString()).exit());
        var renamed = TURNSTILE.replace("WithinCapacity", "NotCrowded");
        var second = prove(renamed, "--keep-maximum limit --emit", queries.toString());
        assertEquals(0, second.exit());
        assertFalse(second.unwrappedErr().contains("No queries"), second::toString);
        var texts = new StringBuilder();
        try (var files = Files.newDirectoryStream(queries)) {
            for (var file : files) {
                texts.append(Files.readString(file));
            }
        }
        assertFalse(texts.toString().contains("WithinCapacity"));
        assertTrue(texts.toString().contains(":named |premise NotCrowded|"));
        assertTrue(Files.exists(ownFile));

        var ownIndex = Files.writeString(queries.resolve("index.json"), "{}");
        var rejected = prove(renamed, "--emit", queries.toString());
        assertTrue(rejected.unwrappedErr().contains("emit to another folder"), rejected::toString);
        assertEquals("{}", Files.readString(ownIndex));
    }

    @Tag("integration")
    @Test
    void resultWithAssumedLemmasIsConditional() throws IOException {
        var run = prove(TURNSTILE, "--keep-maximum limit --property NeverNegative --assume-lemmas");
        assertEquals(78, run.exit(), run::toString);
        assertTrue(run.out().contains("Conditional: "), run::out);
        assertFalse(run.out().contains("Proved"), run::out);
    }

    @Tag("integration")
    @Test
    void searchesCheckProofOnlyClaimsOnRequest() throws IOException {
        var source =
                TURNSTILE
                        .replace("record WithinCapacity", "@ProofOnly record WithinCapacity")
                        .replace("<= 3", "<= 1")
                        .replace("new Setup()", "new Setup().mayStop()");
        var model = Files.writeString(folder.resolve("Turnstile.java"), source).toString();
        var scenario = folder.resolve("lemma.scenario").toString();
        var checkpoint = folder.resolve("saved").toString();
        assertEquals(0, Run.of("check", model).exit());
        assertEquals(12, Run.of("check", model, "--lemmas", "--scenario", scenario).exit());
        assertEquals(0, Run.of("scenario", scenario).exit());
        assertEquals(12, Run.of("check", model, "--property", "WithinCapacity").exit());
        assertEquals(12, Run.of("simulate", model, "--lemmas").exit());
        assertTrue(
                Run.of("induct", model, "--invariant", "WithinCapacity")
                        .out()
                        .contains("Enter breaks WithinCapacity"));
        assertTrue(
                Run.of("infer", model, "--property", "WithinCapacity")
                        .out()
                        .contains("WithinCapacity is false"));
        assertNotEquals(
                12,
                Run.of("check", model, "--lemmas", "--max-depth", "2", "--checkpoint", checkpoint)
                        .exit());
        assertEquals(12, Run.of("resume", checkpoint, "--max-depth", "9").exit());

        var instance =
                ProofAttempt.withProofOnlyClaims(Loader.load(model))
                        .model()
                        .within(Map.of(), Optional.empty());
        assertTrue(
                PortableInstance.of(instance)
                        .instance()
                        .model()
                        .claim("WithinCapacity")
                        .isPresent());
    }

    @Tag("integration")
    @Test
    void provedLemmaThatTheBoundsDisableHasAWarning() throws IOException {
        var source =
                TURNSTILE
                        .replace(
                                "int limit) {}",
                                "int limit) { boolean isNegative() { return limit < 0; } }")
                        .replace(
                                "record WithinCapacity",
                                "@When(\"isNegative\") record WithinCapacity");
        var run = prove(source, "--property NeverNegative --format json");
        assertTrue(
                run.json()
                        .get("warnings")
                        .toString()
                        .contains("WithinCapacity was never evaluated"),
                run::toString);
    }

    @Test
    void exceptionInTheSetupIsAModellingErrorWithItsLine() throws IOException {
        var source =
                TURNSTILE.replace(
                        "Gate.class, 1,", "Gate.class, java.util.List.of(1).get(bounds.limit),");
        var run = prove(source, "--seed 0");
        assertEquals(150, run.exit(), run::toString);
        assertTrue(run.err().contains("Turnstile.java:9:"), run::err);
    }

    @Test
    void emissionWithoutQueriesIsExplained() throws IOException {
        var queries = folder.resolve("queries");
        var violated = TURNSTILE.replace("visitors <= 3", "visitors <= 1");

        var run = prove(violated, "--emit", queries.toString());

        assertEquals(16, run.exit(), run::toString);
        assertTrue(
                run.unwrappedErr().contains("because a search found the violation before"),
                run::toString);
        try (var files = Files.list(queries)) {
            assertEquals(List.of(queries.resolve("index.json")), files.toList());
        }
    }

    @Tag("integration")
    @Test
    void wrapAroundThatTheHintForAnOverflowSuggestsCanBeProved() throws IOException {
        var hashing =
                TURNSTILE
                        .replace("visitors <= 3", "visitors < 65536")
                        .replace(
                                "return to(new Gate(self.visitors + 1));",
                                "int a = 99_999_999, b = self.visitors; return to(new Gate(a * 31 +"
                                        + " b));");
        var remedy = "Math.floorMod(a * 31L + b, 65536)";

        var overflow = prove(hashing, "--no-lemma-search");
        var repaired = prove(hashing.replace("a * 31 + b", remedy), "--no-lemma-search");

        assertTrue(overflow.out().replaceAll("\\s+", " ").contains(remedy), overflow::toString);
        assertTrue(repaired.verdict().startsWith("Proved"), repaired::toString);
    }
}
