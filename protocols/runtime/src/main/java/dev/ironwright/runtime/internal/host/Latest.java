package dev.ironwright.runtime.internal.host;

import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A value that one thread updates without ever waiting for those who listen to it.
///
/// Each listener has its own thread. It gets the current value and then later ones, in order. A
/// listener that is slower than the updates skips to the latest, so no queue can grow.
public final class Latest<T> {

    private T value;
    private long version = 1;
    private boolean isClosed;

    public Latest(T initial) {
        value = initial;
    }

    public synchronized T get() {
        return value;
    }

    /// Replaces the value, unless this is closed.
    public synchronized void set(T next) {
        if (!isClosed) {
            value = next;
            version++;
            notifyAll();
        }
    }

    /// Makes a last change. The listeners' threads end once they have delivered its result.
    public synchronized void close(UnaryOperator<T> change) {
        var last = change.apply(value);
        if (!last.equals(value)) {
            set(last);
        }
        isClosed = true;
        notifyAll();
    }

    /// Starts a listener, and returns the task that cancels it. Cancelling does not interrupt a
    /// call in progress.
    ///
    /// @param onFailure receives what the listener throws; the listener is called again
    public Runnable listen(Consumer<T> listener, Consumer<Throwable> onFailure) {
        var subscription = new Subscription();
        Thread.ofPlatform()
                .daemon()
                .name("listener")
                .start(() -> {
                    while (subscription.awaitNext()) {
                        try {
                            listener.accept(subscription.seen);
                        } catch (Throwable e) {
                            onFailure.accept(e);
                        }
                    }
                });
        return subscription::cancel;
    }

    private final class Subscription {
        private T seen = get();
        private long seenVersion;
        private boolean isCancelled;

        /// Returns false if there will be no further value.
        boolean awaitNext() {
            synchronized (Latest.this) {
                while (seenVersion == version && !isClosed && !isCancelled) {
                    try {
                        Latest.this.wait();
                    } catch (InterruptedException _) {
                        // Only a listener can have interrupted this thread.
                    }
                }
                boolean hasNext = seenVersion < version && !isCancelled;
                seen = value;
                seenVersion = version;
                return hasNext;
            }
        }

        void cancel() {
            synchronized (Latest.this) {
                isCancelled = true;
                Latest.this.notifyAll();
            }
        }
    }
}
