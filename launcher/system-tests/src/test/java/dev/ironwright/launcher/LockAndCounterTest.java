package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.CompareCondition;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/// Jedis clients share a lock and a counter while server processes are killed and partitioned.
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LockAndCounterTest {

    /// The keys are numbers, so that IronKV can store them on different hosts.
    private static final String LOCK = "100";

    private static final String COUNTER = "200";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path folder;

    private final Counter sharedCounter = new Counter(COUNTER);
    private final AtomicReference<String> holder = new AtomicReference<>();
    private final AtomicLong lastToken = new AtomicLong();
    private final AtomicLong acquisitions = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();

    /// The tokens of attempts that ended with an error. Any client may release them.
    private final Set<String> abandonedTokens = ConcurrentHashMap.newKeySet();

    private final List<Worker> workers = new ArrayList<>();
    private final List<Future<?>> results = new ArrayList<>();
    private PartitionedProcesses cluster;
    private volatile boolean isOver;

    /// Checks each reply against the increments that were sent and acknowledged before it.
    private static final class Counter {
        private final String key;
        private final AtomicLong sent = new AtomicLong();
        private final AtomicLong highest = new AtomicLong();
        private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();

        Counter(String key) {
            this.key = key;
        }

        void increment(Jedis jedis) {
            long before = highest.get();
            sent.incrementAndGet();
            long value = jedis.incr(key);
            assertTrue(value > before && acknowledged.add(value), "an increment was lost");
            assertTrue(value <= sent.get(), "an increment was repeated");
            highest.accumulateAndGet(value, Math::max);
        }
    }

    private final class Worker {
        private final int server;
        private final AtomicLong rounds = new AtomicLong();
        private final AtomicLong failures = new AtomicLong();

        Worker(int server) {
            this.server = server;
        }

        Void run() throws InterruptedException {
            while (!isOver) {
                try (var jedis = new Jedis("127.0.0.1", cluster.redisPort(server))) {
                    // No increment of this counter has an unknown outcome, so its check is exact.
                    var ownCounter = new Counter("own" + lastToken.incrementAndGet());
                    while (!isOver) {
                        ownCounter.increment(jedis);
                        sharedCounter.increment(jedis);
                        tryLock(jedis);
                        rounds.incrementAndGet();
                    }
                } catch (JedisConnectionException _) {
                    failures.incrementAndGet();
                    Thread.sleep(50);
                } catch (JedisDataException e) {
                    assertTrue(e.getMessage().contains("session has expired"), e::toString);
                    failures.incrementAndGet();
                }
            }
            return null;
        }
    }

    private void tryLock(Jedis jedis) {
        var token = "token" + lastToken.incrementAndGet();
        try {
            if (jedis.set(LOCK, token, SetParams.setParams().nx()) == null) {
                refusals.incrementAndGet();
                var owner = jedis.get(LOCK);
                assertTrue(!token.equals(owner), "SET NX was repeated");
                if (owner != null && abandonedTokens.contains(owner)) {
                    jedis.delex(LOCK, CompareCondition.valueEq(owner));
                }
                return;
            }
            assertNull(holder.getAndSet(token), "the lock is held twice");
            try {
                sharedCounter.increment(jedis);
                assertEquals(token, jedis.get(LOCK));
            } finally {
                holder.set(null);
            }
            assertEquals(1, jedis.delex(LOCK, CompareCondition.valueEq(token)));
            acquisitions.incrementAndGet();
        } catch (JedisConnectionException | JedisDataException e) {
            abandonedTokens.add(token);
            throw e;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-service", "iron-kv", "iron-rsl"})
    void lockIsExclusiveAndIncrementsRunOnce(String model) throws Exception {
        var generated = GeneratedSamples.servers(model);
        boolean isReplicated = !model.equals("iron-kv");
        var settings = new ArrayList<String>();
        if (isReplicated) {
            var service = model.equals("iron-rsl") ? Service.IRON_RSL : Service.RAFT_SERVICE;
            service.parameters(400)
                    .forEach((name, value) -> settings.add("set." + name + " = " + value));
        }
        try (var processes = new PartitionedProcesses(generated, folder, settings);
                var threads = Executors.newCachedThreadPool()) {
            cluster = processes;
            cluster.start(0, 1, 2);
            if (!isReplicated) {
                try (var client = Client.connect(generated.code(), cluster.configuration())) {
                    client.ask("move 100 101 host1".getBytes(UTF_8), PATIENCE);
                    client.ask("move 200 201 host2".getBytes(UTF_8), PATIENCE);
                }
            }
            for (int index = 0; index < 2 * PartitionedProcesses.SERVERS; index++) {
                var worker = new Worker(index % PartitionedProcesses.SERVERS);
                workers.add(worker);
                results.add(threads.submit(worker::run));
            }
            try {
                injectFaults(isReplicated);
            } finally {
                isOver = true;
            }
            for (var result : results) {
                result.get();
            }
        }
        assertTrue(refusals.get() > 0, "the lock was never contended");
        System.out.printf(
                "%s: %s acquisitions, %s refusals, %d of %s increments acknowledged, counter %s%n",
                model,
                acquisitions,
                refusals,
                sharedCounter.acknowledged.size(),
                sharedCounter.sent,
                sharedCounter.highest);
    }

    /// Partitions and kills every server, and thus a leader. Then kills all of them at once.
    private void injectFaults(boolean isReplicated) throws Exception {
        var servers = new ArrayList<>(List.of(0, 1, 2));
        Collections.shuffle(servers, Seeds.random(1));
        awaitProgress(workers);
        for (int server : servers) {
            cluster.isolate(server);
            awaitOutage(server, isReplicated);
            cluster.heal();
            awaitProgress(workers);
        }
        for (int server : servers) {
            cluster.kill(server);
            awaitOutage(server, isReplicated);
            cluster.start(server);
            awaitProgress(workers);
        }
        cluster.kill(0, 1, 2);
        cluster.start(0, 1, 2);
        awaitProgress(workers);
    }

    private void awaitOutage(int server, boolean isReplicated) throws Exception {
        var failures = workers.get(server).failures;
        long before = failures.get();
        await("a failure at server " + server, () -> failures.get() > before);
        if (isReplicated) {
            awaitProgress(workers.stream().filter(worker -> worker.server != server).toList());
        }
    }

    private void awaitProgress(List<Worker> connectedWorkers) throws Exception {
        long target = acquisitions.get() + 20;
        for (var worker : connectedWorkers) {
            long before = worker.rounds.get();
            await("replies from server " + worker.server, () -> worker.rounds.get() > before + 2);
        }
        await("lock acquisitions", () -> acquisitions.get() >= target);
    }

    private void await(String description, BooleanSupplier condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            for (var result : results) {
                if (result.isDone()) {
                    result.get();
                }
            }
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                fail("timed out waiting for " + description + "\n" + cluster.output());
            }
            Thread.sleep(10);
        }
    }
}
