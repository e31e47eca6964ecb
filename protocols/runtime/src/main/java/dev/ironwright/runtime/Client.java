package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.session.RequestTracker.Question;
import dev.ironwright.runtime.internal.session.SessionPool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/// A thread-safe client of a running cluster.
///
/// A request is retransmitted until it completes, times out or is cancelled. Concurrent
/// requests may be executed in any order.
///
/// ```java
/// var configuration = ClusterConfiguration.read(Path.of("cluster.conf"), code);
/// try (var client = Client.connect(code, configuration)) {
///     byte[] response = client.ask(request, Duration.ofSeconds(5));
/// }
/// ```
public final class Client implements AutoCloseable {

    /// The default limit on requests in flight.
    private static final int AT_ONCE = 256;

    private static final int MOST_WAITING = 1 << 16;

    /// The maximum request size, leaving room for the protocol's headers.
    private static final int MOST_BYTES = TcpTransport.CLIENT_FRAME - (1 << 10);

    private static final int TICK_MILLIS = 25;

    /// Names for sessions that replace ended ones. When they run out, the client reconnects.
    private static final int SPARE_SESSIONS = 64;

    private final HostCode code;
    private final ClusterConfiguration configuration;
    private final int atOnce;
    private final ServerConnections connections;
    private final int maxRequestLength;
    private volatile SessionPool pool;

    /// Exhausted pools with requests still in flight.
    private final List<SessionPool> draining = new ArrayList<>();

    private final List<Client> others = new ArrayList<>();
    private final Queue<Question> waiting = new ArrayDeque<>();
    private final Queue<Question> handedOver = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean handingOver = new AtomicBoolean();
    private volatile boolean closed;

    private Client(
            HostCode code,
            ClusterConfiguration configuration,
            int atOnce,
            ServerConnections connections) {
        this.code = code;
        this.configuration = configuration;
        this.atOnce = atOnce;
        this.connections = connections;
        maxRequestLength = code.maxRequestLength(configuration.parameters());
        pool = new SessionPool(code, configuration, connections, this::askWaiting);
        connections.start(pool);
    }

    /// Creates a client that connects in the background. Requests are queued until it is
    /// connected.
    ///
    /// @throws IOException if the TLS certificates cannot be loaded
    public static Client connect(HostCode code, ClusterConfiguration configuration)
            throws IOException {
        return connect(code, configuration, AT_ONCE);
    }

    /// Creates a client with a limit on concurrent requests.
    ///
    /// @param atOnce the maximum number of requests in flight; further requests are queued
    /// @throws IOException if the TLS certificates cannot be loaded
    public static Client connect(HostCode code, ClusterConfiguration configuration, int atOnce)
            throws IOException {
        if (atOnce < 1 || atOnce > ServerConnections.MOST_SESSIONS) {
            throw new IllegalArgumentException(
                    "the limit on concurrent requests must be from 1 to %d, but is %d"
                            .formatted(ServerConnections.MOST_SESSIONS, atOnce));
        }
        var connections =
                ServerConnections.of(
                        configuration,
                        Math.min(atOnce + SPARE_SESSIONS, ServerConnections.MOST_SESSIONS));
        var client = new Client(code, configuration, atOnce, connections);
        connections.every(TICK_MILLIS, client::tick);
        return client;
    }

    /// Another client on the thread of this one, which is closed with it.
    Client beside() {
        var other =
                new Client(code, configuration, atOnce, connections.beside(connections.sessions()));
        connections.execute(() -> others.add(other));
        return other;
    }

    /// Sends a request asynchronously.
    ///
    /// @return the response; it completes on the client's I/O thread, so callbacks must not
    ///   block
    public CompletableFuture<byte[]> ask(byte[] request) {
        var question = new Question(request, new CompletableFuture<>());
        if (request.length > MOST_BYTES) {
            return tooLong("bytes", request.length, MOST_BYTES);
        }
        if (request.length > maxRequestLength) {
            int length = characters(request);
            if (length > maxRequestLength) {
                return tooLong("characters", length, maxRequestLength);
            }
        }
        if (connections.isOwnThread()) {
            begin(question);
            return question.answer();
        }
        handedOver.add(question);
        if (closed) {
            failAll(handedOver);
        } else if (handingOver.compareAndSet(false, true)) {
            connections.execute(this::takeHandedOver);
        }
        return question.answer();
    }

    /// Sends a request and waits for the response.
    ///
    /// @throws TimeoutException if the timeout expires; the request may still be executed
    /// @throws SessionExpiredException if the servers have discarded the request's session
    public byte[] ask(byte[] request, Duration timeout)
            throws TimeoutException, InterruptedException {
        if (connections.isOwnThread()) {
            throw new IllegalStateException(
                    "cannot block on the client's I/O thread; use the asynchronous"
                            + " ask(byte[]) instead");
        }
        var answer = ask(request);
        try {
            return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            answer.cancel(false);
            var late =
                    new TimeoutException(
                            "no response within %d ms%s"
                                    .formatted(timeout.toMillis(), describeProblems()));
            late.initCause(e);
            throw late;
        } catch (InterruptedException e) {
            answer.cancel(false);
            throw e;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SessionExpiredException expired) {
                throw expired;
            }
            throw new IllegalStateException(
                    "the request failed: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    /// Returns the presumed leader, if known. Call it only on the client's I/O thread.
    public Optional<HostName> leader() {
        return pool.leader();
    }

    /// For internal use; this member is not public API.
    public Endpoint endpoint() {
        return connections.endpoint();
    }

    void execute(Runnable task) {
        connections.execute(task);
    }

    /// Returns the last connection error for each disconnected server.
    public Map<HostName, String> problems() {
        return pool.connections().problems();
    }

    private String describeProblems() {
        var text = new StringBuilder();
        problems()
                .forEach((server, problem) ->
                        text.append("; cannot reach %s: %s".formatted(server, problem)));
        return text.toString();
    }

    private void takeHandedOver() {
        handingOver.set(false);
        for (var question = handedOver.poll(); question != null; question = handedOver.poll()) {
            begin(question);
        }
    }

    private void begin(Question question) {
        if (waiting.size() >= MOST_WAITING) {
            waiting.removeIf(other -> other.answer().isDone());
        }
        if (closed) {
            question.answer().completeExceptionally(closedNow());
        } else if (waiting.size() >= MOST_WAITING) {
            question.answer()
                    .completeExceptionally(
                            new RejectedExecutionException(
                                    "too many requests are queued; keep their number below "
                                            + MOST_WAITING));
        } else {
            waiting.add(question);
            askWaiting();
        }
    }

    private void askWaiting() {
        while (!closed
                && !waiting.isEmpty()
                && pool.connections().isAnyConnected()
                && inFlight() < atOnce) {
            if (waiting.element().answer().isDone()) {
                waiting.remove();
            } else if (pool.isExhausted()) {
                draining.add(pool);
                var next = pool.connections().successor();
                pool = new SessionPool(code, configuration, next, this::askWaiting);
                next.start(pool);
            } else {
                pool.ask(waiting.remove());
            }
        }
    }

    private int inFlight() {
        int count = pool.inFlight();
        for (var old : draining) {
            count += old.inFlight();
        }
        return count;
    }

    private void tick() {
        long now = System.nanoTime();
        pool.tick(now);
        for (var old : List.copyOf(draining)) {
            old.tick(now);
            if (old.inFlight() == 0) {
                old.close();
                draining.remove(old);
            }
        }
        askWaiting();
        others.forEach(Client::tick);
    }

    /// Ends the sessions and closes the connections. Pending requests fail.
    @Override
    public void close() {
        closed = true;
        try {
            if (connections.isOwnThread()) {
                endSessions();
            } else {
                CompletableFuture.runAsync(this::endSessions, connections).join();
            }
        } catch (RejectedExecutionException _) {
            // Already closed.
        }
        connections.close();
        failAll(handedOver);
    }

    private void endSessions() {
        closed = true;
        pool.close();
        draining.forEach(SessionPool::close);
        others.forEach(Client::endSessions);
        failAll(waiting);
    }

    private static void failAll(Queue<Question> questions) {
        for (var question = questions.poll(); question != null; question = questions.poll()) {
            question.answer().completeExceptionally(closedNow());
        }
    }

    private static IllegalStateException closedNow() {
        return new IllegalStateException("the client is closed");
    }

    private static CompletableFuture<byte[]> tooLong(String unit, int length, int limit) {
        return CompletableFuture.failedFuture(
                new IllegalArgumentException(
                        ("the request is too long: it has %d %s, and the limit is %d."
                                        + " Split it into smaller requests")
                                .formatted(length, unit, limit)));
    }

    /// Counts as servers do: each byte that is not valid UTF-8 is one character.
    private static int characters(byte[] request) {
        var decoder = StandardCharsets.UTF_8.newDecoder();
        var in = ByteBuffer.wrap(request);
        var out = CharBuffer.allocate(request.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) in.get());
        }
        return out.position();
    }
}
