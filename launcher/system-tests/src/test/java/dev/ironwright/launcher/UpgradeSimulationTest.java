package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Runs the [UpgradeSimulation] with and without the checks of upgrades.
@Tag("integration")
class UpgradeSimulationTest {

    private static List<HostCode> versions;

    @TempDir private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        versions = UpgradeSimulation.compileVersions(classes);
    }

    private Set<UpgradeSimulation.Event> simulate(
            RandomGenerator random, UpgradeSimulation.Fault fault) throws IOException {
        try (var simulation =
                new UpgradeSimulation(
                        versions, Files.createTempDirectory(folder, "data"), random, fault)) {
            return simulation.run();
        }
    }

    @Test
    void acknowledgedResultsSurviveWithAFewSeeds() throws IOException {
        for (int seed = 25; seed < 28; seed++) {
            var _ = simulate(Seeds.random(seed), UpgradeSimulation.Fault.NONE);
        }
    }

    @Tag("extended")
    @Test
    void acknowledgedResultsSurviveEveryKindOfEvent() throws IOException {
        var events = EnumSet.noneOf(UpgradeSimulation.Event.class);
        for (int seed = 0; seed < 25; seed++) {
            events.addAll(simulate(new SplittableRandom(seed), UpgradeSimulation.Fault.NONE));
        }
        assertEquals(EnumSet.allOf(UpgradeSimulation.Event.class), events);
    }

    @Test
    @Tag("long")
    void acknowledgedResultsSurviveWithManySeeds() throws IOException {
        for (int seed = 0; seed < Seeds.rounds(400); seed++) {
            var _ = simulate(Seeds.random(seed), UpgradeSimulation.Fault.NONE);
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void simulationFindsAMissingCheck(UpgradeSimulation.Fault fault) {
        var failure =
                assertThrows(
                        AssertionError.class,
                        () -> {
                            for (int seed = 0; seed < 100; seed++) {
                                var _ = simulate(new SplittableRandom(seed), fault);
                            }
                        });

        assertTrue(
                failure.getMessage().matches("(?s)(request \\d+: )?replica\\d has .*"),
                failure.getMessage());
    }
}
