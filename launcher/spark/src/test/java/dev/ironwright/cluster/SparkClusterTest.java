package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.model.Instance;

import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// Tests that a Spark search matches a single-process search, and survives the loss of a
/// worker.
@Tag("extended")
class SparkClusterTest {

    /// A worker is killed while the first level of at least this depth is being expanded.
    private static final int KILL_DEPTH = 4;

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "paxos-votes, maxBallot, 2, 185369, 25",
        "iron-rsl, , , 86350, 0",
    })
    void sparkSearchFindsExpectedStateCountAndDepth(
            String model, String bound, String value, long distinct, int depth) {
        var settings = bound == null ? Map.<String, String>of() : Map.of(bound, value);
        var report =
                check("local[2]", Searches.instance(model, settings), Progress.Listener.SILENT);
        assertEquals(distinct, report.census().distinct());
        assertTrue(depth == 0 || depth == report.census().depth());
    }

    @Test
    void sparkSearchFindsSameCounterexampleAsSingleProcess() {
        var instance = Searches.instance("paxos:small-quorum", Map.of());
        var singleProcess =
                Checker.check(instance, Searches.PLAN, new Control(), Progress.Listener.SILENT);
        assertTrue(singleProcess.verdict() instanceof Verdict.Violated);
        assertEquals(
                singleProcess.verdict(),
                check("local[2]", instance, Progress.Listener.SILENT).verdict());
    }

    @Test
    void searchCompletesWithCorrectCountsAfterWorkerIsKilled() throws IOException {
        StandaloneCluster.markSparkHome();
        var workerKilled = new AtomicBoolean();
        var depth = new AtomicInteger();
        var report =
                check(
                        "local-cluster[2,1,1024]",
                        Searches.COMMIT,
                        progress -> {
                            // The second snapshot of a level arrives while the level is being
                            // expanded.
                            if (progress instanceof Progress.Snapshot snapshot
                                    && snapshot.census().depth() >= KILL_DEPTH
                                    && depth.getAndSet(snapshot.census().depth())
                                            == snapshot.census().depth()
                                    && !workerKilled.getAndSet(true)) {
                                killWorker();
                            }
                        });
        assertTrue(workerKilled.get());
        Searches.assertComplete(report);
    }

    @Test
    void checkpointResumesToCompletionOnSmallerCluster(@TempDir Path folder) {
        var silent = Progress.Listener.SILENT;
        try (var cluster = Searches.connect("local[3]", Searches.COMMIT, new SparkConf())) {
            var plan = Searches.saved(folder.toString(), Origin.ANEW).withMaxDepth(5);
            assertEquals(5, Searches.checkCommit(cluster, plan, silent).census().depth());
        }
        try (var cluster = Searches.connect("local[1]", Searches.COMMIT, new SparkConf())) {
            var plan = Searches.saved(folder.toString(), Origin.SAVED);
            Searches.assertComplete(Searches.checkCommit(cluster, plan, silent));
        }
    }

    /// Kills one of the Spark executor processes.
    private static void killWorker() {
        var worker =
                ProcessHandle.current()
                        .descendants()
                        .filter(each -> each.info().command().orElse("").endsWith("java"))
                        .findFirst()
                        .orElseThrow();
        assertTrue(worker.destroyForcibly());
    }

    private static Report check(String master, Instance instance, Progress.Listener listener) {
        try (var cluster = Searches.connect(master, instance, new SparkConf())) {
            return Checker.checkOn(cluster, instance, Searches.PLAN, new Control(), listener);
        }
    }
}
