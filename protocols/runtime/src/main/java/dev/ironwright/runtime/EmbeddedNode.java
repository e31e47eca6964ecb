package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.Latest;
import dev.ironwright.runtime.internal.host.ShutdownHook;
import dev.ironwright.runtime.internal.machine.ReadOnlyStates;
import dev.ironwright.runtime.internal.status.ServerLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// A server inside an application, which observes its durable state and triggers its actions. A
/// generated node class gives this the model's types. It is thread-safe, and runs none of the
/// application's code on the host's thread. It is closed when the JVM shuts down.
///
/// @param <S> the record of the host's state
public final class EmbeddedNode<S extends Record> implements AutoCloseable {

    private static final Executor COMPLETER = Thread::startVirtualThread;
    private static final Duration RECONFIGURATION_TIMEOUT = Duration.ofSeconds(30);

    private final View<S> view;
    private final HostName self;
    private final ServerLog log;
    private final RunningServer server;
    private final Latest<Optional<S>> states = new Latest<>(Optional.empty());
    private final ReadOnlyStates<S> readOnly = new ReadOnlyStates<>();
    private final IdleElection idleElection;
    private final Reconfiguration reconfiguration;
    private final Latest<Leadership> leaderships = new Latest<>(new Leadership(false, 0));
    private final Set<Call> unfinished = ConcurrentHashMap.newKeySet();
    private final AtomicLong callCount = new AtomicLong();
    private final AtExit atExit = new AtExit();
    private volatile @Nullable Thread hostThread;
    private volatile boolean isStopped;
    private boolean isClosed;

    /// Used on the host's thread only.
    private final Queue<Call> calls = new ArrayDeque<>();

    private @Nullable S captured;
    private int unpublishedCount;
    private Leadership durableLeadership = new Leadership(false, 0);

    /// How to read the hosts of one role.
    ///
    /// @param state returns a host's state, which shares its values with the host
    /// @param term returns a host's term, or 0 if the model declares none
    public record View<S>(
            HostCode code, String role, Function<Host, S> state, ToLongFunction<Host> term) {}

    /// Whether a node leads a responsive majority, and its term. It may be stale. After a
    /// restore, terms are higher than all earlier ones.
    public record Leadership(boolean isLeader, long term) {}

    /// Whether a node is part of a serving cluster, by the rules of `/health`.
    ///
    /// @param problem why it is not, such as `no quorum` or `action Apply throws`
    public record Health(Optional<String> problem) {
        public boolean isServing() {
            return problem.isEmpty();
        }

        @Override
        public String toString() {
            return problem.map("not serving: "::concat).orElse("serving");
        }
    }

    /// Cancels a listener when it is closed.
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /// A call of an action, or the start of the node. Its result completes on another thread.
    private final class Call {
        private final byte[] action;
        private final CompletableFuture<Optional<String>> result = new CompletableFuture<>();

        Call(byte[] action) {
            this.action = action;
        }

        void finish(Optional<String> skipReason) {
            unfinished.remove(this);
            COMPLETER.execute(() -> result.complete(skipReason));
        }

        void fail(RuntimeException cause) {
            unfinished.remove(this);
            COMPLETER.execute(() -> result.completeExceptionally(cause));
        }
    }

    /// The shutdown hook's view of this node.
    private final class AtExit implements ShutdownHook.Node {
        @Override
        public long useCount() {
            return callCount.get() + server.clientPacketCount();
        }

        @Override
        public @Nullable Thread hostThread() {
            return hostThread;
        }

        @Override
        public void close() {
            try {
                EmbeddedNode.this.close();
            } catch (IOException e) {
                log.error("the final snapshot failed: " + e.getMessage());
            }
        }
    }

    private EmbeddedNode(
            View<S> view, ClusterConfiguration configuration, HostName self, Consumer<String> lines)
            throws IOException {
        this.view = view;
        this.self = self;
        log = new ServerLog(self, InstantSource.system(), lines);
        idleElection = new IdleElection(view.code, configuration, log);
        reconfiguration = new Reconfiguration(view.code, configuration, RECONFIGURATION_TIMEOUT);
        server = RunningServer.start(view.code, self, configuration, log);
    }

    /// Recovers and starts a server, and returns once its state is durable.
    ///
    /// @param host the server's name in the configuration, such as `node0`
    /// @param log receives the lines of the server's log on the host's thread; it must not block
    /// @throws IOException if the address, data directory or certificates cannot be used
    public static <S extends Record> EmbeddedNode<S> start(
            View<S> view, Path configFile, String host, Consumer<String> log)
            throws BadConfigurationException, IOException {
        var configuration = ClusterConfiguration.read(configFile, view.code);
        var names =
                configuration.servers().stream().filter(it -> it.role().equals(view.role)).toList();
        var self =
                names.stream()
                        .filter(it -> it.toString().equals(host))
                        .findFirst()
                        .orElseThrow(() ->
                                new BadConfigurationException(
                                        "unknown host %s; use one of %s".formatted(host, names)));
        var node = new EmbeddedNode<>(view, configuration, self, log);
        ShutdownHook.add(node.atExit);
        try {
            node.attach().join();
        } catch (CompletionException e) {
            node.close();
            var cause = node.server.failure().getNow(e);
            throw new IOException("cannot start %s: %s".formatted(host, cause.getMessage()), cause);
        }
        return node;
    }

    private CompletableFuture<Optional<String>> attach() {
        var started = newCall(new byte[0]);
        var _ = server.failure().thenAccept(this::onFailure);
        server.execute((loop, health) -> {
            hostThread = Thread.currentThread();
            capture(loop);
            loop.whenDurable(() -> started.finish(Optional.empty()));
            loop.attach(isPaused -> onTurn(loop, health, isPaused));
        });
        return started.result;
    }

    private void onFailure(Throwable cause) {
        log.error("has stopped: " + cause.getMessage());
        stop();
    }

    /// Returns the latest durable state, which is unmodifiable and shares its values with the host.
    /// On any node, other nodes may have a later state.
    public S state() {
        return readOnly.of(states.get().orElseThrow());
    }

    /// Returns the latest leadership.
    public Leadership leadership() {
        idleElection.enable();
        return leaderships.get();
    }

    /// Returns the current health. It waits for the host's thread, but for at most two seconds.
    public Health health() {
        var stopped = new Health(Optional.of("stopped"));
        try {
            return isStopped ? stopped : new Health(server.problem());
        } catch (RejectedExecutionException _) {
            return stopped;
        }
    }

    /// Runs the command `upgrade` on this node's cluster.
    /// For internal use; this member is not public API.
    public void upgrade() throws IOException, InterruptedException {
        var _ = reconfiguration.upgrade();
    }

    /// Runs the command `move` on this node's cluster.
    /// For internal use; this member is not public API.
    public void moveTo(Path configFile)
            throws BadConfigurationException, IOException, InterruptedException {
        var _ = reconfiguration.moveTo(configFile);
    }

    /// Declares which requests change nothing, so that one can start an election.
    /// For internal use; this member is not public API.
    public void setReadTest(BiPredicate<Host, String> isRead) {
        idleElection.setReadTest(isRead);
    }

    /// Calls a listener on its own thread with the current state, and after each durable change. If
    /// it is slower than the changes, it skips to the latest. What it throws is logged.
    public Subscription onChange(Consumer<? super S> listener) {
        return states.listen(it -> listener.accept(readOnly.of(it.orElseThrow())), this::onThrow)
                ::run;
    }

    /// Like [#onChange], for leadership. A node that stops is not the leader.
    public Subscription onLeadership(Consumer<? super Leadership> listener) {
        idleElection.enable();
        return leaderships.listen(listener::accept, this::onThrow)::run;
    }

    private void onThrow(Throwable cause) {
        var frames = cause.getStackTrace();
        log.accept("a listener threw " + cause + (frames.length > 0 ? " at " + frames[0] : ""));
    }

    /// Tries an action; see [Host#call]. The result completes once it is durable and [#state]
    /// includes it. It fails with [RequestFailedException] if the action threw, and with
    /// `IllegalStateException` if the node stops first, in which case the outcome is unknown.
    public CompletableFuture<Optional<String>> call(byte[] action) {
        var call = newCall(action);
        try {
            server.execute((_, _) -> calls.add(call));
        } catch (RejectedExecutionException _) {
            assert isStopped : "only close() ends the host's thread";
        }
        if (isStopped) {
            stop();
        }
        return call.result;
    }

    private Call newCall(byte[] action) {
        var call = new Call(action);
        callCount.incrementAndGet();
        unfinished.add(call);
        return call;
    }

    private boolean onTurn(HostLoop loop, HealthMonitor health, boolean isPaused) {
        boolean hasCalls = !isPaused && !calls.isEmpty();
        var completions = new ArrayDeque<Runnable>();
        while (hasCalls && !calls.isEmpty()) {
            completions.add(execute(calls.remove(), loop));
        }
        // During a slow write, one waiting state is enough: the next is captured after it.
        if (hasCalls || unpublishedCount == 0) {
            capture(loop);
        }
        completions.forEach(loop::whenDurable);
        // Until all servers use the same base, a later leader could have a lower term.
        var restoration = loop.durableHost().time.restoration();
        var leadership =
                new Leadership(
                        durableLeadership.isLeader
                                && health.leadsMajority()
                                && restoration.isAgreed(),
                        restoration.termBase() + durableLeadership.term);
        if (!leadership.equals(leaderships.get())) {
            leaderships.set(leadership);
        }
        idleElection.onTurn(loop.host(), health);
        return hasCalls;
    }

    /// Returns the task that completes the call's result.
    private Runnable execute(Call call, HostLoop loop) {
        try {
            var skipReason = loop.durableHost().call(call.action);
            return () -> call.finish(skipReason);
        } catch (RequestFailedException e) {
            return () -> call.fail(e);
        }
    }

    private void capture(HostLoop loop) {
        var host = loop.host();
        var state = view.state.apply(host);
        boolean isChanged = captured == null || StateChange.isBetween(captured, state);
        // Even an equal state is kept, because the next one shares more structure with it.
        captured = state;
        if (!isChanged) {
            return;
        }
        var leadership =
                new Leadership(
                        host.replicaView().filter(ReplicaView::isLeader).isPresent(),
                        view.term.applyAsLong(host));
        unpublishedCount++;
        loop.whenDurable(() -> {
            unpublishedCount--;
            durableLeadership = leadership;
            states.set(Optional.of(state));
        });
    }

    /// Returns a future that completes with the cause if the node stops on a fatal error, such as a
    /// full disk.
    public CompletableFuture<Throwable> failure() {
        return server.failure().thenApplyAsync(Function.identity(), COMPLETER);
    }

    private void stop() {
        isStopped = true;
        idleElection.close();
        leaderships.close(it -> new Leadership(false, it.term));
        states.close(it -> it);
        unfinished.forEach(call -> call.fail(new IllegalStateException(self + " has stopped")));
    }

    /// Leaves it to the application to close this node when the JVM shuts down. Otherwise a
    /// shutdown hook closes it after a second without requests or calls, or after five seconds.
    public void keepOpenAtExit() {
        ShutdownHook.remove(atExit);
    }

    /// Stops the node and writes a snapshot. It does not wait for listeners.
    @Override
    public synchronized void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            stop();
            try {
                server.close();
            } finally {
                // Until now, the hook must keep the JVM alive.
                ShutdownHook.remove(atExit);
            }
        }
    }
}
