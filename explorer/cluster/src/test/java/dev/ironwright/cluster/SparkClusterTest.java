package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// Tests that a Spark search matches a single-process search, and survives the loss of a
/// worker.
class SparkClusterTest {

    /// From this level on a worker is lost, once the level is being expanded.
    private static final int DEPTH_OF_LOSS = 4;

    @ParameterizedTest
    @CsvSource({
        "paxos-votes, maxBallot, 2, 185369, 25",
        "iron-rsl, , , 86350, 0",
    })
    void countsAreKnown(String model, String bound, String value, long distinct, int depth) {
        var settings = bound == null ? Map.<String, String>of() : Map.of(bound, value);
        var report = check("local[2]", instance(model, settings), Progress.Listener.SILENT);
        assertEquals(distinct, report.census().distinct());
        assertTrue(depth == 0 || depth == report.census().depth());
    }

    @Test
    void theShortestTraceIsThatOfOneProcess() {
        var instance = instance("paxos:small-quorum", Map.of());
        var alone = Checker.check(instance, plan(), new Control(), Progress.Listener.SILENT);
        assertTrue(alone.verdict() instanceof Verdict.Violated);
        assertEquals(
                alone.verdict(), check("local[2]", instance, Progress.Listener.SILENT).verdict());
    }

    @Test
    void anotherWorkerDoesWhatALostOneDid() throws IOException {
        Files.writeString(Path.of(System.getenv("SPARK_HOME"), "RELEASE"), "for tests\n");
        var lost = new AtomicBoolean();
        var depth = new AtomicInteger();
        var report =
                check(
                        "local-cluster[2,1,1024]",
                        instance("two-phase-commit", Map.of("resourceManagers", "6")),
                        progress -> {
                            // The second word of a level comes while it is being expanded.
                            if (progress instanceof Progress.Snapshot now
                                    && now.census().depth() >= DEPTH_OF_LOSS
                                    && depth.getAndSet(now.census().depth()) == now.census().depth()
                                    && !lost.getAndSet(true)) {
                                loseWorker();
                            }
                        });
        assertTrue(lost.get());
        assertEquals(50_816, report.census().distinct());
        assertEquals(402_306, report.census().generated());
        assertEquals(20, report.census().depth());
        assertTrue(report.verdict() instanceof Verdict.Holds);
    }

    /// Kills one of the processes that expand states.
    private static void loseWorker() {
        var worker =
                ProcessHandle.current()
                        .descendants()
                        .filter(each -> each.info().command().orElse("").endsWith("java"))
                        .findFirst()
                        .orElseThrow();
        assertTrue(worker.destroyForcibly());
    }

    private static Plan plan() {
        return Plan.DEFAULT.withSymmetry(Plan.Symmetry.OFF).withPartialOrder(Plan.PartialOrder.OFF);
    }

    private static Instance instance(String spec, Map<String, String> settings) {
        var loaded = Loader.load(spec);
        var all = new LinkedHashMap<String, String>();
        loaded.variant().ifPresent(variant -> all.putAll(variant.settings()));
        all.putAll(settings);
        return loaded.model().within(all, Optional.empty());
    }

    private static Report check(String master, Instance instance, Progress.Listener listener) {
        try (var cluster = new SparkCluster(master, instance)) {
            return Checker.checkOn(cluster, instance, plan(), new Control(), listener);
        }
    }
}
