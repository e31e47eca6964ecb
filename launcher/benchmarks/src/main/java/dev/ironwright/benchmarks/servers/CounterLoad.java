package dev.ironwright.benchmarks.servers;

import dev.ironwright.benchmarks.servers.CounterService.Increment;
import dev.ironwright.runtime.service.ServiceClient;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/// Clients that increment a few shared counters, and record their history.
final class CounterLoad {
    private static final int CLIENT_COUNT = 8;
    private static final int COUNTER_COUNT = 2;
    private static final Duration THINK_TIME = Duration.ofMillis(2);

    private record Operation(int counter, long value, long startNanos, long endNanos) {}

    private final ServiceClient<Increment, Long> client;
    private final Queue<Operation> history = new ConcurrentLinkedQueue<>();
    private final AtomicLong slowestNanos = new AtomicLong();
    private final List<FutureTask<Boolean>> tasks = new ArrayList<>();
    private volatile boolean isStopped;

    CounterLoad(ServiceClient<Increment, Long> client) {
        this.client = client;
        for (int i = 0; i < CLIENT_COUNT; i++) {
            int counter = i % COUNTER_COUNT;
            tasks.add(new FutureTask<>(() -> run(counter)));
            Thread.ofPlatform().daemon().start(tasks.getLast());
        }
    }

    private boolean run(int counter) throws TimeoutException, InterruptedException {
        while (!isStopped) {
            long startNanos = System.nanoTime();
            long value = client.submit(new Increment("shared" + counter));
            long endNanos = System.nanoTime();
            history.add(new Operation(counter, value, startNanos, endNanos));
            slowestNanos.accumulateAndGet(endNanos - startNanos, Math::max);
            Thread.sleep(THINK_TIME);
        }
        return true;
    }

    /// Returns the longest latency since the last call.
    Duration takeSlowest() {
        return Duration.ofNanos(slowestNanos.getAndSet(0));
    }

    /// Stops the clients, and returns the number of their requests.
    ///
    /// @throws ExecutionException if a request has failed
    /// @throws IllegalStateException if the history is not linearizable
    int finish() throws ExecutionException, InterruptedException {
        isStopped = true;
        for (var task : tasks) {
            task.get();
        }
        for (int i = 0; i < COUNTER_COUNT; i++) {
            requireLinearizable(i);
        }
        return history.size();
    }

    /// The replies determine the only possible order. A lost write would repeat a value, and a
    /// repeated one would skip a value.
    private void requireLinearizable(int counter) {
        var operations =
                history.stream()
                        .filter(it -> it.counter == counter)
                        .sorted(Comparator.comparingLong(Operation::value))
                        .toList();
        long latestStartNanos = operations.getFirst().startNanos;
        for (int i = 0; i < operations.size(); i++) {
            var operation = operations.get(i);
            if (operation.value != i + 1 || operation.endNanos < latestStartNanos) {
                throw new IllegalStateException(
                        "the history is not linearizable at position %s: %s"
                                .formatted(i + 1, operation));
            }
            latestStartNanos = Math.max(latestStartNanos, operation.startNanos);
        }
    }
}
