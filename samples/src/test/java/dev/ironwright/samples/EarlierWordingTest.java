package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Scenarios and variants keep working when a sample's reasons and helpers are renamed.
@Tag("integration")
class EarlierWordingTest {

    private static final String TABLE = "renamed-reasons.txt";

    private static List<String> failures(Loaded loaded, String step, String reason) {
        var text =
                "A reason\n\nmodel: any\n\ncheck: not enabled %s because %s\n"
                        .formatted(step, reason);
        var scenario = Scenario.parse("reason.scenario", text);
        return new ScenarioReplayer(scenario.instantiate(loaded.model(), Map.of()))
                .replay(scenario)
                .failureMessages();
    }

    @ParameterizedTest
    @CsvSource({
        "raft, server0: ClientRequest, is not the leader",
        "raft, server0: ClientRequest, does not lead",
        "raft:ignores-the-log, server0: ClientRequest, does not lead",
        "iron-kv, host0: TimeoutReceive, does what it likes anyway",
        "iron-rsl, replica0: CheckForViewTimeout, bounds: its epochs do not end"
    })
    void currentAndEarlierReasonsPass(String model, String step, String reason) {
        assertEquals(List.of(), failures(Loader.load(model), step, reason));
    }

    @ParameterizedTest
    @ValueSource(strings = {"the log is full", "the log has no place left", "does not", "leads"})
    void wrongReasonFails(String reason) {
        var failures = failures(Loader.load("raft"), "server0: ClientRequest", reason).toString();
        assertTrue(failures.contains("a different reason: is not the leader"), failures);
    }

    @Test
    void inheritedActionAcceptsItsEarlierReason() {
        var loaded =
                Loader.load(
                        "replacement/raft/RaftReplacement.java",
                        List.of(Path.of("target/classes")));
        assertEquals(
                List.of(), failures(loaded, "server0: ForgetEntries", "has place for its log"));
    }

    @ParameterizedTest
    @CsvSource({
        "raft, server0.leads",
        "raft-service, server0.leads",
        "multi-paxos, leader0.leads",
        "iron-rsl, replica0.isBehindTheLog"
    })
    void pathsStillCallTheMethodsOfStates(String model, String path) {
        var scenario =
                Scenario.parse(
                        "path.scenario", "A path\n\nmodel: any\n\ncheck: " + path + " == false\n");
        var instance = scenario.instantiate(Loader.load(model).model(), Map.of());
        assertEquals(List.of(), new ScenarioReplayer(instance).replay(scenario).failureMessages());
    }

    static Stream<Library.Entry> rewordedSamples() {
        return Library.builtIn().entries().stream()
                .filter(entry -> entry.type().getResource(TABLE) != null);
    }

    @ParameterizedTest
    @MethodSource("rewordedSamples")
    void tableMapsRetiredReasonsToCurrentOnes(Library.Entry sample) throws IOException {
        var source =
                Loader.sources(sample.name()).files().stream()
                        .map(SourceFile::text)
                        .collect(Collectors.joining());
        var earlierReasons = new HashSet<String>();
        try (var in = Objects.requireNonNull(sample.type().getResourceAsStream(TABLE))) {
            var table = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (var line : table.lines().filter(it -> !it.startsWith("#")).toList()) {
                var wordings = line.replace("bounds: ", "").split(" -> ", 2);
                assertTrue(earlierReasons.add(wordings[0]), line);
                assertFalse(source.contains('"' + wordings[0] + '"'), line);
                assertTrue(source.contains('"' + wordings[1] + '"'), line);
            }
        }
    }

    /// The copy has the class names of the built-in model, which must not take its place.
    @Test
    void usersVariantPatchesTheirCopyOfAnEarlierSample(@TempDir Path folder) throws IOException {
        for (var file : Loader.sources("raft").files()) {
            Files.writeString(
                    folder.resolve(file.simpleName()),
                    file.text()
                            .replace("becomeCandidate", "standing")
                            .replace("mayCampaign", "mayStand")
                            .replace("is already the leader", "leads"));
        }
        Files.writeString(
                folder.resolve("Raft.abstains.variant"),
                """
                No server starts an election.

                - if (self.leads()) return skip("leads");
                + if (bounds.mayStand(at.self(), term)) return skip("abstains");
                """);
        var loaded = Loader.load(folder.resolve("Raft.java") + ":abstains");
        assertEquals(List.of(), failures(loaded, "server0: StartElection", "abstains"));
    }

    /// Includes the variants whose searches are too long for the default tests.
    @Test
    void everyBuiltInVariantMatchesItsSource() {
        for (var sample : Library.builtIn().entries()) {
            for (var variant : sample.variants()) {
                assertFalse(Loader.sources(sample.name() + ":" + variant.name()).files().isEmpty());
            }
        }
    }
}
