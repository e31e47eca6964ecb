package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Control;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofRequest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests `prove --infer`, and how inference reports failures at other bounds.
class InferredProofTest {
    /// The simplest lemma for `Quiet`, that no gate is armed, is false above `THRESHOLD`.
    private static final String ALARM =
            """
            import dev.ironwright.protocols.*;
            public class Alarm implements Protocol<Alarm.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int gates,
                        @Default("1") @Range(min = 1) int level) {}
                record Gate(boolean armed, boolean muted, boolean rings) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(
                            Gate.class, bounds.gates(), _ -> Outcome.to(new Gate(false, false, false)));
                }
                record Arm(Bounds bounds) implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        if (bounds.level() <= THRESHOLD) return skip("is off");
                        return to(new Gate(true, true, self.rings));
                    }
                }
                record Ring() implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        return to(new Gate(self.armed, self.muted, self.armed && !self.muted));
                    }
                }
                record Quiet(At<Gate> gate) implements Invariant {
                    public boolean holds() { return !gate.state().rings(); }
                }
                @ProofOnly
                record Handwritten(At<Gate> gate) implements Invariant {
                    public boolean holds() { return !gate.state().armed() || gate.state().muted(); }
                }
            }
            """;

    /// `Quiet` holds, but its only lemma of the supported form is false above `THRESHOLD`.
    private static final String UNMUTED_ALARM =
            ALARM.replace("true, true", "true, false")
                    .replace("Ring()", "Ring(Bounds bounds)")
                    .replace("!self.muted", "bounds.level() <= THRESHOLD");

    @TempDir private Path folder;

    private String save(String source, int threshold) throws IOException {
        return Files.writeString(
                        folder.resolve("Alarm.java"),
                        source.replace("THRESHOLD", Integer.toString(threshold)))
                .toString();
    }

    private static JsonObject prove(String model, String verdict, String... options) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "prove",
                                model,
                                "--infer",
                                "--format",
                                "json",
                                "--expect",
                                verdict));
        arguments.addAll(List.of(options));
        var run = Run.of(arguments.toArray(String[]::new));
        assertEquals(0, run.exit(), run.out() + run.err());
        return run.json();
    }

    private static List<String> lemmaValues(JsonObject proof, String key) {
        return proof.getAsJsonObject("inference").getAsJsonArray("lemmas").asList().stream()
                .map(it -> it.getAsJsonObject().get(key).getAsString())
                .toList();
    }

    private static void assertUsesOnlyInferredLemmas(JsonObject proof, String property) {
        var names = new HashSet<>(lemmaValues(proof, "name"));
        assertFalse(names.isEmpty());
        names.add(property);
        assertEquals(
                names,
                proof.getAsJsonArray("proved").asList().stream()
                        .map(JsonElement::getAsString)
                        .collect(Collectors.toSet()));
    }

    @Tag("integration")
    @Test
    void lemmaThatFailsAtLargeBoundsIsAvoidedAndThePrintedLemmasProveTheProperty()
            throws IOException {
        var proof = prove(save(ALARM, 6), "proved");
        assertUsesOnlyInferredLemmas(proof, "Quiet");
        assertTrue(lemmaValues(proof, "source").toString().contains("muted"), proof::toString);
        var source =
                ALARM.substring(0, ALARM.indexOf("@ProofOnly"))
                        + String.join("\n", lemmaValues(proof, "source"))
                        + "}";
        assertEquals(0, Run.of("prove", save(source, 6), "--no-lemma-search").exit());
    }

    @Tag("integration")
    @Test
    void bugAtLargeBoundsIsAViolationUnlessTheBoundIsFixed() throws IOException {
        var file = save(ALARM.replace("true, true", "true, false"), 6);
        var failure = prove(file, "violated:Quiet");
        assertTrue(
                failure.getAsJsonObject("violation")
                                .getAsJsonObject("bounds")
                                .get("level")
                                .getAsInt()
                        > 6);
        assertEquals(List.of(), lemmaValues(failure, "name"));
        assertTrue(
                prove(file, "proved", "--set", "level=6")
                        .get("parameters")
                        .toString()
                        .contains("6"));
    }

    @Test
    void errorAtALargerValueOfTheLastBoundIsAFailureWithATraceAndNotEvidence() throws IOException {
        var file = save(ALARM.replace("true, true", "true, 1 / at.index() > 0"), 2);
        var json = Run.of("infer", file, "--format", "json").json();
        var failure = json.getAsJsonArray("failsAt").get(0).getAsJsonObject();
        assertTrue(failure.get("error").getAsString().contains("zero"), failure::toString);
        assertTrue(failure.getAsJsonObject("trace").has("states"));
        for (var exploration : json.getAsJsonArray("validatedAt")) {
            assertTrue(
                    exploration.getAsJsonObject().getAsJsonObject("bounds").get("level").getAsInt()
                            <= 2);
        }
    }

    @Test
    void lemmaThatIsFalseAtOtherBoundsIsPartOfTheVerdictWithATrace() throws IOException {
        var report = Run.of("infer", save(UNMUTED_ALARM, 2)).out().replaceAll("\\s+", " ");
        assertTrue(report.contains("(but a lemma is false at gates=1 level=3)"), report);
        assertTrue(report.contains("this execution violates the lemma"), report);
        assertTrue(report.contains("armed: false → true"), report);
        assertTrue(report.contains("is withheld, because it is false"), report);
        assertFalse(report.contains("implements Invariant"), report);
    }

    @Test
    void falseLemmaIsWithheldFromJson() throws IOException {
        var run = Run.of("infer", save(UNMUTED_ALARM, 2), "--format", "json");
        var json = run.json();
        assertEquals(78, run.exit());
        assertEquals("in-doubt", json.get("verdict").getAsString());
        var doubt = json.getAsJsonArray("doubts").get(0).getAsJsonObject();
        assertEquals("unconfirmed-lemmas", doubt.get("kind").getAsString());
        assertTrue(json.getAsJsonArray("lemmas").isEmpty(), json::toString);
        assertFalse(json.get("confirmed").getAsBoolean());
        assertFalse(json.getAsJsonArray("failsAt").isEmpty());
    }

    @Test
    void withheldLemmaPassesOnlyIfItsDoubtIsAccepted() throws IOException {
        var file = save(UNMUTED_ALARM, 2);
        assertEquals(78, Run.of("infer", file, "--expect", "inductive").exit());
        var accepted = Run.of("infer", file, "--accept", "unconfirmed-lemmas", "--format", "json");
        assertEquals(0, accepted.exit());
        assertEquals("inductive", accepted.json().get("verdict").getAsString());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void failedProofSuggestsNoFalseLemma(int threshold) throws IOException {
        var proof = prove(save(UNMUTED_ALARM, threshold), "not-inductive");
        assertFalse(proof.toString().contains("implements Invariant"), proof::toString);
        assertFalse(proof.getAsJsonObject("inference").get("why").isJsonNull());
    }

    @Tag("integration")
    @Test
    void failureShowsOneStateAndAHintFinishesTheProof() throws IOException {
        var source = UNMUTED_ALARM.substring(0, UNMUTED_ALARM.indexOf("@ProofOnly"));
        var failure = Run.of("prove", save(source + "}", 2));
        assertEquals(16, failure.exit(), failure::toString);
        assertTrue(failure.out().contains("The lemma search failed: "), failure::out);
        assertEquals(1, failure.out().lines().filter(it -> it.contains("breaks Quiet")).count());
        assertFalse(failure.out().contains("Open obligations"), failure::out);
        assertTrue(failure.verdict().endsWith("one may finish the proof."), failure::out);

        var hint =
                """
                @ProofOnly
                record Hint(At<Gate> gate, Bounds bounds) implements Invariant {
                    public boolean holds() { return !gate.state().armed() || bounds.level() > THRESHOLD; }
                }
                """;
        assertEquals(0, Run.of("prove", save(source + hint + "}", 2)).exit());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"searching for lemmas", "with 1 lemma"})
    void cancellationDuringInferenceOrALaterAttemptProvesAndSuggestsNothing(String phase)
            throws IOException {
        var control = new Control();
        var document =
                new ProofAttempt(Loader.load(save(ALARM, 0)), ProofRequest.DEFAULT)
                        .runAndReport(
                                LemmaPolicy.INFER,
                                control,
                                progress -> {
                                    if (progress.startsWith(phase)) {
                                        control.stop();
                                    }
                                });
        assertTrue(document.verdictSentence().toString().contains("cancelled"), document::toString);
        assertEquals(List.of(), document.proofReport().provedClaims());
        assertEquals(List.of(), document.inferredLemmas());
        assertTrue(document.proofReport().findings().failures().getFirst().breaksClaim());
        assertTrue(document.fullReport().toString().contains("may be unreachable"));
    }

    @Tag("integration")
    @Test
    void stoppedSearchListsItsLemmasAsNotProved() throws IOException {
        var control = new Control();
        var document =
                new ProofAttempt(Loader.load(save(ALARM, 0)), ProofRequest.DEFAULT)
                        .runAndReport(
                                LemmaPolicy.INFER,
                                control,
                                progress -> {
                                    if (progress.startsWith("with 1 lemma")) {
                                        control.stop();
                                    }
                                });
        assertEquals(List.of(), document.inferredLemmas());
        // The window shows the summary.
        for (var report : List.of(document.fullReport(), document.summaryReport())) {
            assertTrue(report.toString().contains("found but not proved"), report::toString);
            assertTrue(report.toString().contains("gate.muted`"), report::toString);
        }
    }

    @Tag("integration")
    @Test
    void searchThatGivesUpListsItsLemmasAsNotProved() throws IOException {
        // The claim needs "no gate is armed", which rests on a sum that no lemma can express.
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Alarm implements Protocol<Alarm.Bounds> {
                    record Bounds(@Default("1") @Range(min = 1) int gates) {}
                    record Gate(boolean armed, boolean rings, int a, int b, int sum) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Gate.class, bounds.gates(), _ -> Outcome.to(new Gate(false, false, 0, 0, 0)));
                    }
                    record Add(boolean first) implements HostAction<Gate> {
                        public Outcome<Gate> step(Gate self, Local at) {
                            if (self.sum >= 6) return skip("is full");
                            return to(new Gate(self.armed, self.rings, self.a + (first ? 1 : 0), self.b + (first ? 0 : 1), self.sum + 1));
                        }
                    }
                    record Ring() implements HostAction<Gate> {
                        public Outcome<Gate> step(Gate self, Local at) {
                            return to(new Gate(self.a + self.b != self.sum, self.armed, self.a, self.b, self.sum));
                        }
                    }
                    record Quiet(At<Gate> gate) implements Invariant {
                        public boolean holds() { return !gate.state().rings(); }
                    }
                }
                """;
        var report = Run.of("prove", save(source, 0)).out().replaceAll("\\s+", " ");
        assertTrue(report.contains("The lemma search failed: "), report);
        assertTrue(report.matches(".*not proved, and may be false: For each `gate`: .*"), report);
    }

    @Tag("long")
    @Test
    void lemmasAboutTheOrderOfPacketsAreFound() throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Alarm implements Protocol<Alarm.Bounds> {
                    record Bounds(@Default("1") @Range(min = 1) int gates) {}
                    record Gate(boolean started, boolean armed, boolean rings) {}
                    record Order(boolean arms) implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().over(Network.ORDERED)
                                .hosts(Gate.class, bounds.gates(), _ -> Outcome.to(new Gate(false, false, false)));
                    }
                    record Start() implements HostAction<Gate> {
                        public Outcome<Gate> step(Gate self, Local at) {
                            if (self.started) return skip("has started");
                            return to(new Gate(true, self.armed, self.rings))
                                    .send(at.self(), new Order(true)).send(at.self(), new Order(false));
                        }
                    }
                    record Obey() implements Receive<Gate, Order> {
                        public Outcome<Gate> step(Gate self, Packet<Order> in, Local at) {
                            boolean arms = in.message().arms();
                            return to(new Gate(self.started, self.armed || arms, self.rings || !arms));
                        }
                    }
                    record RingsOnlyIfArmed(At<Gate> gate) implements Invariant {
                        public boolean holds() { return !gate.state().rings() || gate.state().armed(); }
                    }
                }
                """;
        var report = Run.of("prove", save(source, 0)).out().replaceAll("\\s+", " ");
        assertTrue(report.contains("Queued<Order>"), report);
        assertTrue(report.contains("Proved: RingsOnlyIfArmed holds"), report);
    }

    @Tag("integration")
    @Test
    void reportsSayThatALoopInvariantDisablesTheSearch() throws IOException {
        var source =
                ALARM.substring(0, ALARM.indexOf("@ProofOnly"))
                                .replace(
                                        "return to(new Gate(true, true,",
                                        "int n = 1; for (int i = 0; i < bounds.level(); i++) { BODY"
                                                + " n += n; } return to(new Gate(n > 0, true,")
                        + "}";
        var rejection = Run.of("prove", save(source.replace("BODY", ""), 0));
        var advice = (rejection.out() + rejection.err()).replaceAll("\\s+", " ");
        assertTrue(advice.contains("loop invariant, which disables the lemma search"), advice);

        var report =
                Run.of("prove", save(source.replace("BODY", "assert n > 0;"), 0))
                        .out()
                        .replaceAll("\\s+", " ");
        assertTrue(report.contains("A loop invariant disables the lemma search"), report);
        assertFalse(report.contains("write an invariant"), report);
        assertFalse(report.contains("implements Invariant"), report);
    }

    @Test
    void counterexampleOnAnOrderedNetworkMentionsTheIgnoredOrder() throws IOException {
        var report =
                Run.of("induct", save(ALARM, 2), "--network", "ordered")
                        .out()
                        .replaceAll("\\s+", " ");
        assertTrue(report.contains("The order of packets is ignored"), report);
        assertFalse(report.contains("Strengthen"), report);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "lock-server, MutualExclusion",
        "two-phase-commit, Consistent",
        "ring-election, OneLeader",
        "raft-election, ElectionSafety",
        "lock, MutualExclusion"
    })
    void sampleIsProvedFromItsSafetyPropertyAlone(String sample, String property) {
        assertUsesOnlyInferredLemmas(prove(sample, "proved", "--property", property), property);
    }

    /// Returns each seeded safety bug of those samples, with the claim that it violates.
    static List<Arguments> safetyBugs() throws IOException {
        var bugs = new ArrayList<Arguments>();
        for (var sample :
                List.of(
                        "lock-server",
                        "two-phase-commit",
                        "ring-election",
                        "raft-election",
                        "lock")) {
            var variants =
                    Path.of(
                            "../samples/src/main/resources/dev/ironwright/samples",
                            sample.replace("-", ""));
            try (var files =
                    Files.isDirectory(variants) ? Files.list(variants) : Stream.<Path>empty()) {
                for (var file : files.sorted().toList()) {
                    var expectation =
                            Pattern.compile("(?m)^expect: violated (\\w+)")
                                    .matcher(Files.readString(file));
                    if (expectation.find()) {
                        bugs.add(
                                Arguments.of(
                                        sample
                                                + ":"
                                                + file.getFileName()
                                                        .toString()
                                                        .replace(".variant", ""),
                                        expectation.group(1)));
                    }
                }
            }
        }
        return bugs;
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("safetyBugs")
    void seededSafetyBugIsNotProved(String bug, String property) {
        var run = Run.of("prove", bug, "--infer", "--property", property, "--format", "json");
        assertTrue(
                List.of("violated", "unsupported")
                        .contains(run.json().get("verdict").getAsString()),
                run::out);
        assertTrue(run.json().getAsJsonArray("proved").isEmpty());
    }
}
