package dev.ironwright.cluster;

import org.apache.spark.SparkConf;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// Decides when enough executors have registered to size a search.
///
/// A Spark context starts before its executors do, and reports a parallelism of 2 until then.
/// Spark's own `minRegisteredResourcesRatio` has no effect on a standalone cluster unless
/// `spark.cores.max` is set.
final class Registration {

    /// Without an expected size, the cluster is complete once no executor joins for this long.
    static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    private static final Pattern LOCAL_CLUSTER = Pattern.compile("local-cluster\\[\\s*(\\d+).*");

    private final int expectedCores;
    private final int expectedExecutors;
    private final Duration maxWait;
    private @Nullable Duration firstRegistration;
    private Duration lastRegistration = Duration.ZERO;
    private int executorCount;

    Registration(SparkConf settings) {
        var master = settings.get("spark.master");
        var localCluster = LOCAL_CLUSTER.matcher(master);
        expectedCores = settings.getInt("spark.cores.max", 0);
        if (localCluster.matches()) {
            expectedExecutors = Integer.parseInt(localCluster.group(1));
        } else if (master.startsWith("local")) {
            expectedExecutors = 1;
        } else {
            expectedExecutors = settings.getInt("spark.executor.instances", 0);
        }
        maxWait =
                Duration.ofMillis(
                        settings.getTimeAsMs(
                                "spark.scheduler.maxRegisteredResourcesWaitingTime", "30s"));
    }

    /// Returns whether the search can start. It never can without an executor.
    ///
    /// @param now the time since the context started
    boolean isComplete(List<Executor> executors, Duration now) {
        if (executors.size() > executorCount) {
            lastRegistration = now;
        }
        executorCount = executors.size();
        if (executors.isEmpty()) {
            return false;
        }
        firstRegistration = firstRegistration == null ? now : firstRegistration;
        if (now.minus(firstRegistration).compareTo(maxWait) >= 0) {
            return true;
        }
        if (expectedCores == 0 && expectedExecutors == 0) {
            return now.minus(lastRegistration).compareTo(QUIET_PERIOD) >= 0;
        }
        return expectedCores > 0 && cores(executors) >= expectedCores
                || expectedExecutors > 0 && executors.size() >= expectedExecutors;
    }

    static int cores(List<Executor> executors) {
        return executors.stream().mapToInt(Executor::cores).sum();
    }
}
