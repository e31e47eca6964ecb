package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.cluster.CheckpointLocations;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import org.apache.spark.SparkConf;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// Builds the searches of this module's tests.
final class Searches {

    static final Plan PLAN =
            Plan.DEFAULT.withSymmetry(Plan.Symmetry.OFF).withPartialOrder(Plan.PartialOrder.OFF);

    static final Instance COMMIT = instance("two-phase-commit", Map.of("resourceManagers", "6"));

    private Searches() {}

    static Instance instance(String modelName, Map<String, String> settings) {
        var loaded = Loader.load(modelName);
        var allSettings = new LinkedHashMap<String, String>();
        loaded.variant().ifPresent(variant -> allSettings.putAll(variant.settings()));
        allSettings.putAll(settings);
        return loaded.model().within(allSettings, Optional.empty());
    }

    static SparkCluster connect(String master, Instance instance, SparkConf settings) {
        return new SparkCluster(
                new ClusterOptions(master, OptionalInt.empty()), instance, settings);
    }

    static Plan saved(String location, Checkpoints.Origin origin) {
        var checkpoints =
                new Checkpoints(
                        CheckpointLocations.toPath(location),
                        Duration.ofMinutes(5),
                        origin,
                        List.of());
        return PLAN.withStorage(PLAN.storage().withCheckpoints(checkpoints));
    }

    static Report checkCommit(SparkCluster cluster, Plan plan, Progress.Listener listener) {
        return Checker.checkOn(cluster, COMMIT, plan, new Control(), listener);
    }

    /// Asserts that a report has the result of a complete local search of [#COMMIT].
    static void assertComplete(Report report) {
        assertEquals(50_816, report.census().distinct());
        assertEquals(402_306, report.census().generated());
        assertEquals(20, report.census().depth());
        assertInstanceOf(Verdict.Holds.class, report.verdict());
    }
}
