package dev.ironwright.cluster;

import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerExecutorAdded;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Tracks the executors of this process's Spark context.
///
/// Spark instantiates the class from `spark.extraListeners`, because a listener that is added
/// later misses executors. A process has one context at a time, so the list is static.
public final class ExecutorListener extends SparkListener {

    private static final List<SparkExecutor> REGISTERED_EXECUTORS = new CopyOnWriteArrayList<>();

    public ExecutorListener() {
        REGISTERED_EXECUTORS.clear();
    }

    /// Returns the live executors in order of registration.
    static List<SparkExecutor> liveExecutors() {
        return List.copyOf(REGISTERED_EXECUTORS);
    }

    @Override
    public void onExecutorAdded(SparkListenerExecutorAdded event) {
        var executorInfo = event.executorInfo();
        REGISTERED_EXECUTORS.add(
                new SparkExecutor(
                        event.executorId(),
                        executorInfo.executorHost(),
                        executorInfo.totalCores()));
    }

    @Override
    public void onExecutorRemoved(SparkListenerExecutorRemoved event) {
        REGISTERED_EXECUTORS.removeIf(executor -> executor.id().equals(event.executorId()));
    }
}
