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
final class ExecutorRegistration {

    /// Without an expected size, the cluster is complete once no executor joins for this long.
    static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    private static final Pattern LOCAL_CLUSTER_PATTERN =
            Pattern.compile("local-cluster\\[\\s*(\\d+).*");

    private final int expectedCoreCount;
    private final int expectedExecutorCount;
    private final Duration maxWait;
    private @Nullable Duration firstRegistrationTime;
    private Duration lastRegistrationTime = Duration.ZERO;
    private int executorCount;

    ExecutorRegistration(SparkConf sparkConf) {
        var masterUrl = sparkConf.get("spark.master");
        var localClusterMatcher = LOCAL_CLUSTER_PATTERN.matcher(masterUrl);
        expectedCoreCount = sparkConf.getInt("spark.cores.max", 0);
        if (localClusterMatcher.matches()) {
            expectedExecutorCount = Integer.parseInt(localClusterMatcher.group(1));
        } else if (masterUrl.startsWith("local")) {
            expectedExecutorCount = 1;
        } else {
            expectedExecutorCount = sparkConf.getInt("spark.executor.instances", 0);
        }
        maxWait =
                Duration.ofMillis(
                        sparkConf.getTimeAsMs(
                                "spark.scheduler.maxRegisteredResourcesWaitingTime", "30s"));
    }

    /// Returns whether the search can start. It never can without an executor.
    ///
    /// @param timeSinceStart the time since the context started
    boolean isComplete(List<SparkExecutor> executors, Duration timeSinceStart) {
        if (executors.size() > executorCount) {
            lastRegistrationTime = timeSinceStart;
        }
        executorCount = executors.size();
        if (executors.isEmpty()) {
            return false;
        }
        firstRegistrationTime =
                firstRegistrationTime == null ? timeSinceStart : firstRegistrationTime;
        if (timeSinceStart.minus(firstRegistrationTime).compareTo(maxWait) >= 0) {
            return true;
        }
        if (expectedCoreCount == 0 && expectedExecutorCount == 0) {
            return timeSinceStart.minus(lastRegistrationTime).compareTo(QUIET_PERIOD) >= 0;
        }
        return expectedCoreCount > 0 && totalCoreCount(executors) >= expectedCoreCount
                || expectedExecutorCount > 0 && executors.size() >= expectedExecutorCount;
    }

    static int totalCoreCount(List<SparkExecutor> executors) {
        return executors.stream().mapToInt(SparkExecutor::coreCount).sum();
    }
}
