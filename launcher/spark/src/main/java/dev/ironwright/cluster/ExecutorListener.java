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

    private static final List<Executor> REGISTERED = new CopyOnWriteArrayList<>();

    public ExecutorListener() {
        REGISTERED.clear();
    }

    /// Returns the live executors in order of registration.
    static List<Executor> executors() {
        return List.copyOf(REGISTERED);
    }

    @Override
    public void onExecutorAdded(SparkListenerExecutorAdded event) {
        var info = event.executorInfo();
        REGISTERED.add(new Executor(event.executorId(), info.executorHost(), info.totalCores()));
    }

    @Override
    public void onExecutorRemoved(SparkListenerExecutorRemoved event) {
        REGISTERED.removeIf(executor -> executor.id().equals(event.executorId()));
    }
}
