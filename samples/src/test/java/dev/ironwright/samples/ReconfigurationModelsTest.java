package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks and proves the models in `samples/reconfiguration`, and finds their seeded bugs.
@Tag("extended")
class ReconfigurationModelsTest {
    private static final String HANDOVER = "reconfiguration/handover/Handover.java";
    private static final String UPGRADE = "reconfiguration/upgrade/RollingUpgrade.java";

    /// Returns each variant as `MODEL.java:VARIANT`.
    static List<String> variants() throws IOException {
        try (var files = Files.walk(Path.of("reconfiguration"))) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(".variant"))
                    .map(name -> name.replaceFirst("\\.([\\w-]+)\\.variant$", ".java:$1"))
                    .sorted()
                    .toList();
        }
    }

    private static void assertProved(String model, String... claims) {
        var request = ProofRequest.DEFAULT.withCounterexampleSearch(false);
        var report = Prover.prove(Loader.load(model), request, new Control(), _ -> {});
        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertTrue(report.provedClaims().containsAll(List.of(claims)), report::toString);
        assertTrue(report.parameters().stream().noneMatch(range -> range.contains("<=")));
    }

    @ParameterizedTest
    @ValueSource(strings = {HANDOVER, UPGRADE})
    void modelHoldsAndMeetsItsGoals(String model) {
        var instance = Loader.load(model).model().within(Map.of(), Optional.empty());
        assertEquals(
                "holds",
                SeededBugsTest.formatVerdict(SeededBugsTest.check(instance, Plan.DEFAULT)));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void variantHasExpectedVerdict(String model) {
        var loaded = Loader.load(model);
        var variant = loaded.variant().orElseThrow();
        var instance = loaded.model().within(variant.settings(), Optional.empty());
        assertEquals(
                variant.expect().orElseThrow(),
                SeededBugsTest.formatVerdict(SeededBugsTest.check(instance, Plan.DEFAULT)));
    }

    @Test
    void handoverIsProved() {
        assertProved(
                HANDOVER,
                "OneSuccessor",
                "OneGroupServes",
                "NoAcknowledgedWriteIsLost",
                "ExecutedOnce");
    }

    @Test
    void rollingUpgradeIsProved() {
        assertProved(UPGRADE, "ReplicasAgree", "OneMachinePerEntry", "JarHasTheMachine");
    }
}
