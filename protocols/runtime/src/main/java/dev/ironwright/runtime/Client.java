package dev.ironwright.runtime;

import dev.ironwright.runtime.Conversation.Question;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Asks the servers of a cluster, many requests at once. For all threads.
///
/// A request is asked again until it is answered, also when nobody waits for the answer any longer.
/// Requests that are under way at once may be executed in any order.
public final class Client implements AutoCloseable {

    /// How many requests are under way at once unless told otherwise.
    private static final int AT_ONCE = 256;

    private static final int MOST_WAITING = 1 << 16;

    /// Servers refuse longer requests; this leaves room for what a protocol adds.
    private static final int MOST_BYTES = TcpTransport.CLIENT_FRAME - (1 << 10);

    private static final int TICK_MILLIS = 25;

    /// A session makes fewer requests a millisecond than this power of two.
    private static final int NUMBERS_PER_MILLI_BITS = 12;

    private final HostCode code;
    private final ClusterConfiguration configuration;
    private final int atOnce;
    private final ServerConnections connections;
    private final List<Conversation> conversations = new ArrayList<>();
    private final List<Client> others = new ArrayList<>();
    private final Queue<Conversation> free = new ArrayDeque<>();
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
        connections.start(new Listener());
    }

    /// Begins to connect to all servers. Requests wait until there is a connection.
    ///
    /// @throws IOException when the certificates cannot be used
    public static Client connect(HostCode code, ClusterConfiguration configuration)
            throws IOException {
        return connect(code, configuration, AT_ONCE);
    }

    /// Begins to connect to all servers.
    ///
    /// @param atOnce how many requests may be under way at once; others wait
    /// @throws IOException when the certificates cannot be used
    public static Client connect(HostCode code, ClusterConfiguration configuration, int atOnce)
            throws IOException {
        if (atOnce < 1 || atOnce > ServerConnections.MOST_SESSIONS) {
            throw new IllegalArgumentException(
                    "requests at once: expected=1..%d found=%d"
                            .formatted(ServerConnections.MOST_SESSIONS, atOnce));
        }
        var connections = ServerConnections.of(configuration, atOnce);
        var client = new Client(code, configuration, atOnce, connections);
        connections.every(TICK_MILLIS, client::tick);
        return client;
    }

    /// Another client on the thread of this one, which is closed with it.
    Client beside() {
        var other = new Client(code, configuration, atOnce, connections.beside(atOnce));
        connections.execute(() -> others.add(other));
        return other;
    }

    /// Sends a request.
    ///
    /// @return its answer, which comes on the client's own thread: what follows there must not block
    public CompletableFuture<byte[]> ask(byte[] request) {
        var question = new Question(request, new CompletableFuture<>());
        if (request.length > MOST_BYTES) {
            question.answer()
                    .completeExceptionally(
                            new IllegalArgumentException(
                                    "a request is too long: bytes=%d limit=%d"
                                            .formatted(request.length, MOST_BYTES)));
            return question.answer();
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

    /// Sends a request and waits for its answer.
    ///
    /// @throws TimeoutException when there was none in time; the request may still be executed
    public byte[] ask(byte[] request, Duration timeout)
            throws TimeoutException, InterruptedException {
        if (connections.isOwnThread()) {
            throw new IllegalStateException("the client's own thread must not wait for an answer");
        }
        var answer = ask(request);
        try {
            return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            answer.cancel(false);
            var late =
                    new TimeoutException(
                            "no answer in %d ms: connections that failed=%s"
                                    .formatted(timeout.toMillis(), connections.problems()));
            late.initCause(e);
            throw late;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the request failed: " + e.getCause(), e);
        }
    }

    /// The server that answered the last request, where only one serves. Only for the client's own
    /// thread.
    public Optional<HostName> leader() {
        return conversations.stream().flatMap(each -> each.leader().stream()).findFirst();
    }

    Endpoint endpoint() {
        return connections.endpoint();
    }

    /// Does something on the client's own thread.
    void execute(Runnable task) {
        connections.execute(task);
    }

    /// Why there is no connection to a server, for people.
    public Map<HostName, String> problems() {
        return connections.problems();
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
                                    "too many requests wait: " + MOST_WAITING));
        } else {
            waiting.add(question);
            askWaiting();
        }
    }

    private void askWaiting() {
        while (!waiting.isEmpty() && connections.isAnyConnected()) {
            if (waiting.element().answer().isDone()) {
                waiting.remove();
                continue;
            }
            if (free.isEmpty()) {
                if (conversations.size() == atOnce) {
                    return;
                }
                free.add(converse());
            }
            var conversation = free.remove();
            if (!conversation.ask(waiting.remove(), System.nanoTime())) {
                free.add(conversation);
            }
        }
    }

    private Conversation converse() {
        var name = connections.session(conversations.size());
        var session = code.session(name, configuration.servers(), configuration.parameters());
        session.startAfter(System.currentTimeMillis() << NUMBERS_PER_MILLI_BITS);
        var conversation =
                new Conversation(
                        session,
                        message -> connections.send(name, message.to(), message.message()));
        conversations.add(conversation);
        return conversation;
    }

    private void tick() {
        long now = System.nanoTime();
        conversations.forEach(conversation -> conversation.tick(now));
        others.forEach(Client::tick);
    }

    /// Closes the connections. Requests that wait for an answer fail.
    @Override
    public void close() {
        closed = true;
        connections.close();
        conversations.forEach(conversation -> conversation.fail(closedNow()));
        failAll(waiting);
        failAll(handedOver);
    }

    private static void failAll(Queue<Question> questions) {
        for (var question = questions.poll(); question != null; question = questions.poll()) {
            question.answer().completeExceptionally(closedNow());
        }
    }

    private static IllegalStateException closedNow() {
        return new IllegalStateException("the client is closed");
    }

    private final class Listener implements ServerConnections.Listener {

        @Override
        public void connected(HostName server) {
            conversations.forEach(conversation -> conversation.connected(server));
            askWaiting();
        }

        @Override
        public void disconnected(HostName server) {
            long now = System.nanoTime();
            conversations.forEach(conversation -> conversation.disconnected(server, now));
        }

        @Override
        public boolean received(HostName server, HostName session, byte[] message) {
            int number = connections.number(session);
            if (number >= conversations.size()) {
                return false;
            }
            var conversation = conversations.get(number);
            var answer = conversation.hear(server, message);
            if (answer != null) {
                free.add(conversation);
                askWaiting();
                answer.run();
            }
            return (answer != null && !conversation.isRedundant(server))
                    || !conversation.takesFirstAnswer();
        }
    }
}
