package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearization;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Clients that read and write shared keys, and check their history for linearizability.
///
/// They work in rounds that each end with a read of the key. That read fixes the state from which
/// the key's next round starts, so the history is linearizable if every round is.
final class RecordedLoad implements AutoCloseable {

    private static final int CLIENTS = 3;
    private static final int KEYS = 4;
    private static final int OPERATIONS = 4;

    private final Service service;
    private final Client client;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, String> values = new HashMap<>();
    private final AtomicLong rounds = new AtomicLong();
    private Future<?> runningLoad = CompletableFuture.completedFuture(null);
    private History history = History.of(CLIENTS);
    private volatile boolean paused;

    /// One key, whose writes return the previous value.
    private record Key(Service service, String initial) implements Sequential<String, String> {
        @Override
        public Answer<String> execute(String value, String request) {
            var words = service.words(request);
            return new Answer<>(words.size() == 1 ? value : words.getLast(), value);
        }
    }

    RecordedLoad(Service service, HostCode code, ClusterConfiguration configuration)
            throws IOException {
        this.service = service;
        client = Client.connect(code, configuration);
        resume();
    }

    void resume() {
        paused = false;
        runningLoad =
                threads.submit(() -> {
                    while (!paused) {
                        round();
                    }
                    return true;
                });
    }

    void pause() throws Exception {
        paused = true;
        runningLoad.get();
    }

    void awaitProgress() throws Exception {
        long goal = rounds.get() + KEYS;
        OperatedCluster.await("responses", () -> runningLoad.isDone() || rounds.get() > goal);
        if (runningLoad.isDone()) {
            runningLoad.get();
        }
    }

    /// Stops the clients, and reads back every key, including those written only once.
    void verify() throws Exception {
        pause();
        for (var entry : values.entrySet()) {
            assertEquals(entry.getValue(), ask(service.get(entry.getKey())), entry.getKey());
        }
    }

    private void round() throws Exception {
        long round = rounds.get();
        var key = "k" + round % KEYS;
        history = History.of(CLIENTS);
        var tasks =
                IntStream.range(0, CLIENTS)
                        .<Callable<Boolean>>mapToObj(lane ->
                                () -> {
                                    for (int i = 0; i < OPERATIONS; i++) {
                                        var _ =
                                                call(
                                                        lane,
                                                        i == lane
                                                                ? service.get(key)
                                                                : service.put(
                                                                        key,
                                                                        round + "." + lane + "."
                                                                                + i));
                                    }
                                    return true;
                                })
                        .toList();
        for (var task : threads.invokeAll(tasks)) {
            task.get();
        }
        var before = new Key(service, values.getOrDefault(key, service.nothing()));
        values.put(key, call(0, service.get(key)));
        assertTrue(
                new Linearization(before, 1).order(history).isPresent(),
                () -> "not linearizable from " + before + ": " + history);
        assertEquals(service.nothing(), ask(service.put("once" + round, key)));
        values.put("once" + round, key);
        rounds.incrementAndGet();
    }

    private String call(int lane, String request) throws Exception {
        synchronized (this) {
            history = history.invoked(lane, request);
        }
        var response = ask(request);
        synchronized (this) {
            history = history.returned(lane, response);
        }
        return response;
    }

    private String ask(String request) throws Exception {
        return new String(client.ask(request.getBytes(UTF_8), OperatedCluster.PATIENCE), UTF_8);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
    }
}
