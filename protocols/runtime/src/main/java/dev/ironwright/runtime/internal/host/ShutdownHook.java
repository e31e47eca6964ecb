package dev.ironwright.runtime.internal.host;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Closes the embedded nodes that are still open when the JVM shuts down. The hook is registered
/// only while there are any.
///
/// The JVM runs all hooks concurrently, and the application's own may still use a node, which may
/// need its peers in this process. So all nodes stay open until none is in use.
public final class ShutdownHook {

    private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);

    /// Half of the time after which `docker stop` kills a process.
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    /// Lets the JVM exit even if an action or a log never returns.
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final Set<Node> OPEN_NODES = new LinkedHashSet<>();
    private static @Nullable Thread hook;

    /// An open node.
    public interface Node {

        /// Returns a number that grows with each request or call.
        long useCount();

        /// Returns the thread that runs the host, once it is known.
        @Nullable Thread hostThread();

        /// Closes the node, or waits for the thread that is closing it.
        void close();
    }

    private ShutdownHook() {}

    public static synchronized void add(Node node) {
        OPEN_NODES.add(node);
        if (hook == null) {
            hook = new Thread(ShutdownHook::run, "close nodes");
            try {
                Runtime.getRuntime().addShutdownHook(hook);
            } catch (IllegalStateException _) {
                // The application has started the node during shutdown, and must close it.
            }
        }
    }

    public static synchronized void remove(Node node) {
        OPEN_NODES.remove(node);
        if (OPEN_NODES.isEmpty() && hook != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException _) {
                // The hook is running, and ends when it finds no open node.
            }
            hook = null;
        }
    }

    private static synchronized List<Node> openNodes() {
        return List.copyOf(OPEN_NODES);
    }

    private static void run() {
        try {
            awaitQuiet();
            var closingThreads =
                    openNodes().stream()
                            .filter(node -> !isInExit(node.hostThread()))
                            .map(node -> Thread.ofPlatform().name("close node").start(node::close))
                            .toList();
            long startNanos = System.nanoTime();
            for (var thread : closingThreads) {
                var _ = thread.join(CLOSE_TIMEOUT.minusNanos(System.nanoTime() - startNanos));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void awaitQuiet() throws InterruptedException {
        long startNanos = System.nanoTime();
        long lastUseNanos = startNanos;
        long lastUseCount = -1;
        while (!openNodes().isEmpty()
                && System.nanoTime() - lastUseNanos < QUIET_PERIOD.toNanos()
                && System.nanoTime() - startNanos < MAX_DELAY.toNanos()) {
            Thread.sleep(POLL_INTERVAL);
            long useCount = openNodes().stream().mapToLong(Node::useCount).sum();
            if (useCount != lastUseCount) {
                lastUseCount = useCount;
                lastUseNanos = System.nanoTime();
            }
        }
    }

    /// A log or state machine that calls `System.exit` blocks the host's thread in the middle of a
    /// step. That node cannot be closed, and recovers from its journal.
    private static boolean isInExit(@Nullable Thread thread) {
        return thread != null
                && Stream.of(thread.getStackTrace())
                        .filter(frame -> frame.getClassName().equals(Runtime.class.getName()))
                        .anyMatch(frame -> frame.getMethodName().equals("exit"));
    }
}
