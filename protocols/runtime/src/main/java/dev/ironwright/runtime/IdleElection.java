package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.machine.MachineBinding;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/// Makes an idle cluster replace a dead leader. A protocol that defers elections suspects its
/// leader only while a request waits, so this sends one that changes nothing, as an ordinary client.
final class IdleElection implements AutoCloseable {

    /// Lets a starting cluster find its first leader.
    private static final Duration DELAY = Duration.ofMillis(500);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final HostCode code;
    private final ClusterConfiguration configuration;
    private final Consumer<String> log;
    private volatile BiPredicate<Host, String> isRead = (_, _) -> false;
    private volatile boolean isEnabled;
    private long leaderlessSinceNanos = System.nanoTime();
    private @Nullable Thread sender;
    private boolean isClosed;

    IdleElection(HostCode code, ClusterConfiguration configuration, Consumer<String> log) {
        this.code = code;
        this.configuration = configuration;
        this.log = log;
    }

    void setReadTest(BiPredicate<Host, String> test) {
        isRead = test;
    }

    void enable() {
        isEnabled = true;
    }

    /// Sends the request if it is due. Call it on the host's thread.
    synchronized void onTurn(Host host, HealthMonitor health) {
        long nowNanos = System.nanoTime();
        boolean isSending = sender != null && sender.isAlive();
        if (!isEnabled || isClosed || isSending || !health.needsElection()) {
            leaderlessSinceNanos = nowNanos;
        } else if (nowNanos - leaderlessSinceNanos > DELAY.toNanos()) {
            leaderlessSinceNanos = nowNanos;
            if (isRead.test(host, MachineBinding.NO_OP)) {
                sender = Thread.ofPlatform().daemon().name("election").start(this::send);
            } else if (host.replicaView().filter(ReplicaView::defersElection).isPresent()) {
                log.accept(
                        "no server leads, and none will until a client sends a request. See"
                                + " \"Leadership\" in the manual's library reference.");
            }
        }
    }

    private void send() {
        try (var client = Client.connect(code, configuration, 1, true)) {
            var _ = client.ask(MachineBinding.NO_OP.getBytes(UTF_8), TIMEOUT);
        } catch (IOException | TimeoutException | IllegalStateException e) {
            log.accept("cannot start an election: " + e.getMessage());
        } catch (InterruptedException _) {
            // The node has stopped.
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (sender != null) {
            sender.interrupt();
        }
    }
}
