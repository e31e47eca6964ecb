package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.session.RequestTracker.PendingRequest;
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
    private static final int DEFAULT_MAX_IN_FLIGHT = 256;

    private static final int MAX_QUEUED = 1 << 16;

    /// The maximum request size, leaving room for the protocol's headers.
    private static final int MAX_REQUEST_BYTES = TcpTransport.CLIENT_FRAME - (1 << 10);

    private static final int TICK_MILLIS = 25;

    /// Names for sessions that replace ended ones. When they run out, the client reconnects.
    private static final int SPARE_SESSIONS = 64;

    private final HostCode code;
    private final ClusterConfiguration configuration;
    private final int maxInFlight;
    private final ServerConnections connections;
    private final int maxRequestLength;
    private volatile SessionPool pool;

    /// Exhausted pools with requests still in flight.
    private final List<SessionPool> drainingPools = new ArrayList<>();

    private final List<Client> siblings = new ArrayList<>();
    private final Queue<PendingRequest> queuedRequests = new ArrayDeque<>();
    private final Queue<PendingRequest> submittedRequests = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private volatile boolean closed;

    private Client(
            HostCode code,
            ClusterConfiguration configuration,
            int maxInFlight,
            ServerConnections connections) {
        this.code = code;
        this.configuration = configuration;
        this.maxInFlight = maxInFlight;
        this.connections = connections;
        maxRequestLength = code.maxRequestLength(configuration.parameters());
        pool = new SessionPool(code, configuration, connections, this::dispatchQueued);
        connections.start(pool);
    }

    /// Creates a client that connects in the background. Requests are queued until it is
    /// connected.
    ///
    /// @throws IOException if the TLS certificates cannot be loaded
    public static Client connect(HostCode code, ClusterConfiguration configuration)
            throws IOException {
        return connect(code, configuration, DEFAULT_MAX_IN_FLIGHT);
    }

    /// Creates a client with a limit on concurrent requests.
    ///
    /// @param maxInFlight the maximum number of requests in flight; further requests are queued
    /// @throws IOException if the TLS certificates cannot be loaded
    public static Client connect(HostCode code, ClusterConfiguration configuration, int maxInFlight)
            throws IOException {
        if (maxInFlight < 1 || maxInFlight > ServerConnections.MOST_SESSIONS) {
            throw new IllegalArgumentException(
                    "the limit on concurrent requests must be from 1 to %d, but is %d"
                            .formatted(ServerConnections.MOST_SESSIONS, maxInFlight));
        }
        var connections =
                ServerConnections.of(
                        configuration,
                        Math.min(maxInFlight + SPARE_SESSIONS, ServerConnections.MOST_SESSIONS));
        var client = new Client(code, configuration, maxInFlight, connections);
        connections.every(TICK_MILLIS, client::tick);
        return client;
    }

    /// Creates another client that shares this one's thread and is closed with it.
    Client newSibling() {
        var sibling =
                new Client(
                        code,
                        configuration,
                        maxInFlight,
                        connections.beside(connections.sessions()));
        connections.execute(() -> siblings.add(sibling));
        return sibling;
    }

    /// Sends a request asynchronously.
    ///
    /// @return the response; it completes on the client's I/O thread, so callbacks must not
    ///   block
    public CompletableFuture<byte[]> ask(byte[] request) {
        var pendingRequest = new PendingRequest(request, new CompletableFuture<>());
        if (request.length > MAX_REQUEST_BYTES) {
            return rejectTooLong("bytes", request.length, MAX_REQUEST_BYTES);
        }
        if (request.length > maxRequestLength) {
            int length = countCharacters(request);
            if (length > maxRequestLength) {
                return rejectTooLong("characters", length, maxRequestLength);
            }
        }
        if (connections.isOwnThread()) {
            enqueue(pendingRequest);
            return pendingRequest.response();
        }
        submittedRequests.add(pendingRequest);
        if (closed) {
            failAll(submittedRequests);
        } else if (drainScheduled.compareAndSet(false, true)) {
            connections.execute(this::drainSubmitted);
        }
        return pendingRequest.response();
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
        var response = ask(request);
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            response.cancel(false);
            var timeoutError =
                    new TimeoutException(
                            "no response within %d ms%s"
                                    .formatted(timeout.toMillis(), describeProblems()));
            timeoutError.initCause(e);
            throw timeoutError;
        } catch (InterruptedException e) {
            response.cancel(false);
            throw e;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SessionExpiredException expiredError) {
                throw expiredError;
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

    private void drainSubmitted() {
        drainScheduled.set(false);
        for (var pendingRequest = submittedRequests.poll();
                pendingRequest != null;
                pendingRequest = submittedRequests.poll()) {
            enqueue(pendingRequest);
        }
    }

    private void enqueue(PendingRequest pendingRequest) {
        if (queuedRequests.size() >= MAX_QUEUED) {
            queuedRequests.removeIf(queued -> queued.response().isDone());
        }
        if (closed) {
            pendingRequest.response().completeExceptionally(closedError());
        } else if (queuedRequests.size() >= MAX_QUEUED) {
            pendingRequest
                    .response()
                    .completeExceptionally(
                            new RejectedExecutionException(
                                    "too many requests are queued; keep their number below "
                                            + MAX_QUEUED));
        } else {
            queuedRequests.add(pendingRequest);
            dispatchQueued();
        }
    }

    private void dispatchQueued() {
        while (!closed
                && !queuedRequests.isEmpty()
                && pool.connections().isAnyConnected()
                && inFlight() < maxInFlight) {
            if (queuedRequests.element().response().isDone()) {
                queuedRequests.remove();
            } else if (pool.isExhausted()) {
                drainingPools.add(pool);
                var newConnections = pool.connections().successor();
                pool = new SessionPool(code, configuration, newConnections, this::dispatchQueued);
                newConnections.start(pool);
            } else {
                pool.startRequest(queuedRequests.remove());
            }
        }
    }

    private int inFlight() {
        int count = pool.inFlight();
        for (var oldPool : drainingPools) {
            count += oldPool.inFlight();
        }
        return count;
    }

    private void tick() {
        long now = System.nanoTime();
        pool.tick(now);
        for (var oldPool : List.copyOf(drainingPools)) {
            oldPool.tick(now);
            if (oldPool.inFlight() == 0) {
                oldPool.close();
                drainingPools.remove(oldPool);
            }
        }
        dispatchQueued();
        siblings.forEach(Client::tick);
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
        failAll(submittedRequests);
    }

    private void endSessions() {
        closed = true;
        pool.close();
        drainingPools.forEach(SessionPool::close);
        siblings.forEach(Client::endSessions);
        failAll(queuedRequests);
    }

    private static void failAll(Queue<PendingRequest> requests) {
        for (var pendingRequest = requests.poll();
                pendingRequest != null;
                pendingRequest = requests.poll()) {
            pendingRequest.response().completeExceptionally(closedError());
        }
    }

    private static IllegalStateException closedError() {
        return new IllegalStateException("the client is closed");
    }

    private static CompletableFuture<byte[]> rejectTooLong(String unit, int length, int limit) {
        return CompletableFuture.failedFuture(
                new IllegalArgumentException(
                        ("the request is too long: it has %d %s, and the limit is %d."
                                        + " Split it into smaller requests")
                                .formatted(length, unit, limit)));
    }

    /// Returns the request's length in characters as servers count it: each byte that is not
    /// valid UTF-8 is one character.
    private static int countCharacters(byte[] request) {
        var decoder = StandardCharsets.UTF_8.newDecoder();
        var in = ByteBuffer.wrap(request);
        var out = CharBuffer.allocate(request.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) in.get());
        }
        return out.position();
    }
}
