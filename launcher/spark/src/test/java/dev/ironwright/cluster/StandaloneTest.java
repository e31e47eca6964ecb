package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;

import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/// Tests searches on a standalone master whose workers register after the search has started.
@Timeout(600)
@Tag("long")
class StandaloneTest {

    @TempDir Path folder;

    private static SparkConf settings() {
        return new SparkConf()
                .set("spark.executor.extraClassPath", StandaloneCluster.CLASS_PATH)
                .set("spark.executor.extraJavaOptions", "-XX:TieredStopAtLevel=1");
    }

    /// Returns a progress listener that starts one more Spark worker, the first time that the
    /// number of live executors equals `executors`.
    private static Progress.Listener addWorker(StandaloneCluster spark, int executors, int cores) {
        var workerAdded = new AtomicBoolean();
        return progress -> {
            if (progress instanceof Progress.Snapshot now
                    && ExecutorListener.liveExecutors().size() == executors
                    && !workerAdded.getAndSet(true)) {
                assertEquals(0, now.census().distinct(), "the search must wait");
                spark.addWorker(cores);
            }
        };
    }

    @Test
    void searchWaitsForLateWorkersAndDerivesPartitionCountFromTheirCores() throws Exception {
        var url = MockFileSystem.url(folder.resolve("search"));
        try (var spark = new StandaloneCluster(folder)) {
            try (var cluster = Searches.connect(spark.url(), Searches.COMMIT, settings())) {
                var plan = Searches.saved(url, Origin.ANEW);
                var reportWithoutWorkers =
                        Searches.checkCommit(
                                cluster,
                                plan.withMaxTime(Duration.ofMillis(200)),
                                Progress.Listener.SILENT);
                assertInstanceOf(Verdict.HoldsWithin.class, reportWithoutWorkers.verdict());
                var report =
                        Searches.checkCommit(cluster, plan.withMaxDepth(4), addWorker(spark, 0, 3));
                assertEquals(4, report.census().depth());
            }
            try (var found =
                    Files.newDirectoryStream(folder.resolve("search/levels/00004"), "*.found")) {
                assertEquals(6, Iterables.size(found));
            }
            var largerSettings =
                    settings()
                            .set("spark.cores.max", "5")
                            .set("spark.scheduler.maxRegisteredResourcesWaitingTime", "10min");
            try (var cluster = Searches.connect(spark.url(), Searches.COMMIT, largerSettings)) {
                var plan = Searches.saved(url, Origin.SAVED);
                Searches.assertComplete(
                        Searches.checkCommit(cluster, plan, addWorker(spark, 1, 2)));
                assertEquals(5, cluster.workers());
                assertEquals(10, cluster.partitions());
                assertEquals(0, cluster.partitionMoveCount());
            }
        }
    }

    @Test
    void checkSubmittedInClusterDeployModeFinishesSuccessfully() throws Exception {
        var jar = folder.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        try (var spark = new StandaloneCluster(folder)) {
            spark.addWorker(2);
            while (!spark.log("master").contains("Registering worker")) {
                Thread.sleep(100);
            }
            var submit =
                    spark.start(
                            "submit",
                            "SparkSubmit",
                            "--master",
                            spark.url(),
                            "--deploy-mode",
                            "cluster",
                            "--driver-class-path",
                            StandaloneCluster.CLASS_PATH,
                            "--conf",
                            "spark.executor.extraClassPath=" + StandaloneCluster.CLASS_PATH,
                            "--conf",
                            "spark.standalone.submit.waitAppCompletion=true",
                            "--conf",
                            MockFileSystem.SETTING + "=" + MockFileSystem.class.getName(),
                            "--class",
                            "dev.ironwright.launcher.Main",
                            jar.toString(),
                            "check",
                            "lock",
                            "--cluster",
                            spark.url(),
                            "--partitions",
                            "3",
                            "--checkpoint",
                            MockFileSystem.url(folder.resolve("search")));
            assertEquals(0, submit.waitFor(), spark.log("submit"));
            assertTrue(spark.log("submit").contains("is FINISHED"), spark.log("submit"));
            assertTrue(Files.exists(folder.resolve("search/levels/00002/2.found")));
            assertFalse(Files.exists(folder.resolve("search/levels/00002/3.found")));
        }
    }
}
