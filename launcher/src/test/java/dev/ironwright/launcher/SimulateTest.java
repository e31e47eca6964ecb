package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.stream.Stream;

/// Tests the `simulate` command, including reproducibility by seed.
@Tag("integration")
class SimulateTest {

    private static final String MODELS = "src/test/resources/dev/ironwright/launcher/walks/";

    @TempDir private Path folder;

    @Test
    void sameSeedGivesTheSameRandomWalks() {
        var firstResult = simulate("lock:keeps-the-lock", "7");
        var repeatedResult = simulate("lock:keeps-the-lock", "7");
        var otherSeedResult = simulate("lock:keeps-the-lock", "8");
        assertEquals(firstResult.json().get("trace"), repeatedResult.json().get("trace"));
        assertEquals(firstResult.json().get("reach"), repeatedResult.json().get("reach"));
        assertNotEquals(firstResult.json().get("reach"), otherSeedResult.json().get("reach"));
    }

    private static Run simulate(String model, String seed) {
        return Run.of(
                "simulate",
                model,
                "--seed",
                seed,
                "--walks",
                "100",
                "--property",
                "MutualExclusion",
                "--max-depth",
                "40",
                "--format",
                "json");
    }

    @Tag("extended")
    @Test
    void seedAndStepLimitGiveTheSameReportWithAnyNumberOfWorkers() {
        var command =
                "simulate two-phase-commit --seed 5 --max-steps 60000 --format json --workers ";
        var one = Run.of((command + 1).split(" ", -1)).json();
        var three = Run.of((command + 3).split(" ", -1)).json();
        one.remove("seconds");
        three.remove("seconds");
        assertEquals(one, three);
        assertEquals(60_000, one.get("steps").getAsLong());
        assertTrue(one.getAsJsonObject("reach").get("situations").getAsLong() > 0);
    }

    @Tag("extended")
    @Test
    void restartsReachAGoalThatPlainWalksMiss() {
        var command =
                "simulate two-phase-commit --set resourceManagers=10 --property CanCommit --seed 1"
                        + " --max-steps 20000";
        var uniform = Run.of((command + " --guided off").split(" ", -1));
        assertTrue(uniform.out().contains("goals were never reached: CanCommit"), uniform.out());
        assertTrue(uniform.out().contains("never taken: DecideToCommit"), uniform.out());
        var guided = Run.of(command.split(" ", -1));
        assertEquals(78, guided.exit(), guided.err());
        assertFalse(guided.out().contains("never") || guided.out().contains("Holds"), guided.out());
    }

    @Test
    void reportNamesADepthLimitThatWasReached() {
        var run = Run.of("simulate", "lock", "--max-depth", "3", "--max-steps", "1000");
        assertTrue(run.verdict().contains("reached the depth limit"), run.out());
    }

    @Test
    void stepLimitConflictsWithANumberOfWalks() {
        var run = Run.of("simulate", "lock", "--walks", "1", "--max-steps", "1");
        assertEquals(151, run.exit());
        assertTrue(run.err().contains("--max-steps cannot be combined with --walks"), run.err());
    }

    @Test
    void timeLimitStopsTheSimulation() {
        var walks = String.valueOf(Integer.MAX_VALUE);
        var run = Run.of("simulate", "two-phase-commit", "--walks", walks, "--max-time", "300ms");
        assertEquals(78, run.exit(), run.out() + run.err());
    }

    @Test
    void simulationWithoutViolationIsNotReportedAsHolding() {
        var run = Run.of("simulate", "two-phase-commit", "--walks", "20");
        assertEquals(78, run.exit(), run.err());
        assertTrue(run.out().contains("20 walks"), run.out());
        assertTrue(run.out().contains("This is not a proof"), run.out());
        assertTrue(run.out().contains("--seed "), run.out());
    }

    @Test
    void claimsThatSimulationCannotDecideAreNamed() {
        var run =
                Run.of(
                        "simulate",
                        "lock",
                        "--set",
                        "fair=true",
                        "--seed",
                        "1",
                        "--max-steps",
                        "10000");
        assertEquals(78, run.exit(), run.err());
        var output = run.out().replaceAll("\\s+", " ");
        assertTrue(output.contains("the simulation did not decide EveryHostGetsTheLock."), output);
        var json =
                Run.of("simulate", "lock", "--set", "fair=true", "--walks", "1", "--format", "json")
                        .json();
        assertEquals("[\"EveryHostGetsTheLock\"]", json.get("undecided").toString());
        assertEquals(2, json.getAsJsonObject("reach").getAsJsonArray("goals").size());
        var singlePropertyRun =
                Run.of(
                        "simulate",
                        "lock",
                        "--set",
                        "fair=true",
                        "--property",
                        "EveryHostGetsTheLock",
                        "--walks",
                        "100");
        assertTrue(
                singlePropertyRun.out().contains("No claim was checked in 100 random walks"),
                singlePropertyRun.out());
    }

    @Test
    void simulationStopsAtTheFirstViolationAndReportsItsTrace() {
        var file = folder.resolve("walk.itf.json").toString();
        var run = Run.of("simulate", "lock:keeps-the-lock", "--seed", "3", "--trace", file);
        assertEquals(12, run.exit(), run.err());
        assertTrue(run.verdict().contains("This trace may not be the shortest."), run.out());
        assertEquals(0, Run.of("trace", file).exit());
    }

    @Test
    void stuckWalkIsADeadlockUnlessDeadlocksAreIgnored() {
        var deadlockRun = Run.of("simulate", "philosophers", "--walks", "1000", "--seed", "1");
        assertEquals(11, deadlockRun.exit(), deadlockRun.out());
        var ignored = Run.of("simulate", "philosophers", "--walks", "5", "--deadlock", "off");
        assertEquals(78, ignored.exit());
    }

    @Test
    void vacuousClaimsAreReported() {
        var command = "simulate " + MODELS + "Vacuous.java --seed 1 --max-steps 2000";
        StallReportsTest.assertPrints(
                78,
                Run.of(command.split(" ")),
                "DecisionsAgree was never evaluated",
                "Finished is vacuous",
                "Vacuous.java:33");
        StallReportsTest.assertPrints(
                78,
                Run.of((command + " --format json").split(" ")),
                "\"never-asked\"",
                "\"premise-never-true\"",
                "\"kind\":\"source\"");
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes=16",
                "nodes=40",
                "rule=DISTINCT inputs=16",
                "rule=SORTED",
                "rule=SHARED",
                "rule=ANNOUNCED",
                "rule=CONSTRAINED nodes=11"
            })
    void counterexampleAmongManyInitialStatesIsFoundAndReplayed(String bounds) {
        var trace = folder.resolve("a.itf.json").toString();
        var scenario = folder.resolve("a.scenario").toString();
        StallReportsTest.assertPrints(
                12, simulateInputs(bounds, "--trace", trace, "--scenario", scenario), "Agreement");
        StallReportsTest.assertPrints(0, Run.of("trace", trace), "Decide");
        StallReportsTest.assertPrints(0, Run.of("scenario", scenario), "Decide");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "nodes=40 partitions=2, 12, Agreement",
        "rule=IMPOSSIBLE, 150, rejects every",
        "rule=PRUNED nodes=9, 150, prune every"
    })
    void largeSetupGetsAVerdict(String bounds, int status, String text) {
        StallReportsTest.assertPrints(status, simulateInputs(bounds), text);
    }

    private static Run simulateInputs(String bounds, String... options) {
        var command =
                "simulate "
                        + MODELS
                        + "Inputs.java --seed 1 --workers 1 --max-steps 9000 --set "
                        + bounds.replace(" ", " --set ");
        return Run.of(
                Stream.concat(Stream.of(command.split(" ")), Stream.of(options))
                        .toArray(String[]::new));
    }
}
