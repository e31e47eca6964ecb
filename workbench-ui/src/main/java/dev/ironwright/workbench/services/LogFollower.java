package dev.ironwright.workbench.services;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.LogReplayer;
import dev.ironwright.invariants.conform.Logs;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.StepLog;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;

/// Tails a cluster's step logs on a dedicated thread and checks each step against the model.
final class LogFollower implements AutoCloseable {

    /// Limits on the retained steps and packets.
    private static final LogReplayer.Memory MEMORY = new LogReplayer.Memory(2000, 20_000);

    /// The number of log lines checked before the lock is released.
    private static final int BATCH_SIZE = 500;

    private static final long PAUSE_MILLIS = 100;
    private static final Duration MAX_LAG = Duration.ofSeconds(2);

    private final Loaded model;
    private final Instance configuredInstance;
    private final Path folder;
    private final int hosts;
    private final Thread thread;
    private volatile boolean lagging;

    private Optional<Session> session = Optional.empty();
    private Optional<ConformanceResult> mismatch = Optional.empty();
    private Optional<Exception> failure = Optional.empty();

    private record Session(Logs logs, Instance instance, LogReplayer replayer) {}

    /// @param configuredInstance the model with the bounds that determine the number of hosts
    /// @param folder the folder of the servers' step logs
    LogFollower(Loaded model, Instance configuredInstance, Path folder, int hosts) {
        this.model = model;
        this.configuredInstance = configuredInstance;
        this.folder = folder;
        this.hosts = hosts;
        thread = Thread.ofPlatform().daemon().name("cluster-conformance").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (checkNextBatch()) {
                // Sleep even when behind, so that readers can acquire the lock.
                Thread.sleep(isBehind() ? 1 : PAUSE_MILLIS);
            }
        } catch (InterruptedException _) {
            // The follower was closed.
        } catch (IOException | RuntimeException e) {
            fail(e);
        } finally {
            closeLogs();
        }
    }

    private synchronized boolean isBehind() {
        return session.filter(it -> !it.replayer.isLevel()).isPresent();
    }

    private synchronized void closeLogs() {
        // Pause the clients, because the logs are no longer consumed.
        lagging = true;
        try {
            if (session.isPresent()) {
                session.get().logs.close();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private synchronized void fail(Exception e) {
        failure = Optional.of(e);
    }

    /// Checks the next batch of logged steps. Returns false after a mismatch or violation.
    private synchronized boolean checkNextBatch() throws IOException {
        if (session.isEmpty()) {
            session = open();
        }
        if (session.isPresent()) {
            mismatch = session.get().replayer.follow(BATCH_SIZE);
            lagging = lag(session.get().replayer).compareTo(MAX_LAG) > 0;
        }
        return mismatch.isEmpty();
    }

    private static Duration lag(LogReplayer replayer) {
        return replayer.isLevel() || replayer.time() == 0
                ? Duration.ZERO
                : Duration.ofMillis(System.currentTimeMillis() - replayer.time());
    }

    /// Returns whether clients should pause until checking catches up.
    boolean isLagging() {
        return lagging;
    }

    /// Opens the step logs for replay, or returns empty if some server has not started its
    /// log.
    private Optional<Session> open() throws IOException {
        var logs = Logs.growing(folder, StepLog.ENDING, hosts);
        if (logs.isEmpty()) {
            return Optional.empty();
        }
        var bounds = model.model().bounds().values(configuredInstance.bounds());
        var settings = new HashMap<>(Maps.transformValues(bounds, BoundsType::setting));
        settings.putAll(logs.get().settings());
        settings.putAll(logs.get().counts(model.model(), settings));
        var network = Optional.of(configuredInstance.setup().network());
        var claims = logs.get().checkableClaims(model.model().within(settings, network));
        var instance = model.model().claiming(claims).within(settings, network);
        var replayer = logs.get().follower(instance, MEMORY);
        return Optional.of(new Session(logs.get(), instance, replayer));
    }

    /// Returns the progress of checking, or empty until every server has started.
    ///
    /// @throws IOException if the logs cannot be checked
    synchronized Optional<ConformanceProgress> snapshot() throws IOException {
        if (failure.isPresent()) {
            throw new IOException(
                    "Cannot check the servers' step logs: " + failure.get().getMessage(),
                    failure.get());
        }
        return session.map(it -> {
            var recent = it.replayer.recent();
            var extent = it.replayer.extent();
            return new ConformanceProgress(
                    it.instance,
                    recent,
                    extent.steps(),
                    it.replayer.claims(),
                    extent.asked(),
                    lag(it.replayer),
                    it.replayer.forgets(),
                    mismatch);
        });
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
