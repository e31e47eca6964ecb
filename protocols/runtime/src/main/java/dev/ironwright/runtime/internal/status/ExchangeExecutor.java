package dev.ironwright.runtime.internal.status;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Runs each HTTP exchange on its own virtual thread, so that a stalled one blocks no other.
///
/// An exchange is interrupted, which closes its socket, when it exceeds the time limit or is
/// the oldest of too many.
public final class ExchangeExecutor implements Executor {

    private final int maxExchanges;
    private final Duration timeLimit;
    private final SequencedSet<Thread> threads = new LinkedHashSet<>();

    public ExchangeExecutor(int maxExchanges, Duration timeLimit) {
        this.maxExchanges = maxExchanges;
        this.timeLimit = timeLimit;
    }

    @Override
    public synchronized void execute(Runnable exchange) {
        if (threads.size() >= maxExchanges) {
            threads.removeFirst().interrupt();
        }
        var completion = new CompletableFuture<Boolean>();
        var thread =
                Thread.startVirtualThread(() -> {
                    exchange.run();
                    completion.complete(true);
                });
        threads.add(thread);
        var _ =
                completion
                        .completeOnTimeout(false, timeLimit.toMillis(), TimeUnit.MILLISECONDS)
                        .thenRun(() -> end(thread));
    }

    private synchronized void end(Thread thread) {
        threads.remove(thread);
        thread.interrupt();
    }
}
