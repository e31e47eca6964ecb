package dev.ironwright.workbench.services;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.LogReplayer;
import dev.ironwright.invariants.conform.Logs;
import dev.ironwright.invariants.conform.UnreadableLogException;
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
    private static final int AT_ONCE = 500;

    private static final long PAUSE_MILLIS = 100;
    private static final Duration LATE = Duration.ofSeconds(2);

    private final Loaded model;
    private final Instance chosen;
    private final Path folder;
    private final int hosts;
    private final Thread thread;
    private volatile boolean late;

    private Optional<Course> course = Optional.empty();
    private Optional<ConformanceResult> wrong = Optional.empty();
    private Optional<Exception> failure = Optional.empty();

    private record Course(Logs logs, Instance instance, LogReplayer follower) {}

    /// @param chosen the model within the bounds that say how many hosts there are
    /// @param folder where the servers write their logs
    LogFollower(Loaded model, Instance chosen, Path folder, int hosts) {
        this.model = model;
        this.chosen = chosen;
        this.folder = folder;
        this.hosts = hosts;
        thread = Thread.ofPlatform().daemon().name("cluster-conformance").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (goOn()) {
                // Sleep even when behind, so that readers can acquire the lock.
                Thread.sleep(isBehind() ? 1 : PAUSE_MILLIS);
            }
        } catch (InterruptedException _) {
            // It is closed.
        } catch (IOException | RuntimeException e) {
            fail(e);
        } finally {
            leave();
        }
    }

    private synchronized boolean isBehind() {
        return course.filter(it -> !it.follower.isLevel()).isPresent();
    }

    private synchronized void leave() {
        // Pause the clients, because the logs are no longer consumed.
        late = true;
        try {
            if (course.isPresent()) {
                course.get().logs.close();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private synchronized void fail(Exception e) {
        failure = Optional.of(e);
    }

    /// Follows some steps more; false when there is nothing to go on with.
    private synchronized boolean goOn() throws IOException {
        if (course.isEmpty()) {
            course = open();
        }
        if (course.isPresent()) {
            wrong = course.get().follower.follow(AT_ONCE);
            late = behind(course.get().follower).compareTo(LATE) > 0;
        }
        return wrong.isEmpty();
    }

    private static Duration behind(LogReplayer follower) {
        return follower.isLevel() || follower.time() == 0
                ? Duration.ZERO
                : Duration.ofMillis(System.currentTimeMillis() - follower.time());
    }

    /// Returns whether clients should pause until checking catches up.
    boolean isLate() {
        return late;
    }

    /// Empty until every server has begun.
    private Optional<Course> open() throws IOException {
        var logs = Logs.growing(folder, StepLog.ENDING, hosts);
        if (logs.isEmpty()) {
            return Optional.empty();
        }
        var bounds = model.model().bounds().values(chosen.bounds());
        var settings = new HashMap<>(Maps.transformValues(bounds, BoundsType::setting));
        settings.putAll(logs.get().settings());
        settings.putAll(logs.get().counts(model.model(), settings));
        var network = Optional.of(chosen.setup().network());
        var claims = logs.get().askable(model.model().within(settings, network));
        var instance = model.model().claiming(claims).within(settings, network);
        var follower = logs.get().follower(instance, MEMORY);
        return Optional.of(new Course(logs.get(), instance, follower));
    }

    /// What was followed by now; empty until every server has begun.
    ///
    /// @throws UnreadableLogException when the steps cannot be followed
    synchronized Optional<FollowedSteps> now() throws IOException {
        if (failure.isPresent()) {
            throw new IOException(
                    "Cannot check the servers' step logs: " + failure.get().getMessage(),
                    failure.get());
        }
        return course.map(it -> {
            var recent = it.follower.recent();
            var extent = it.follower.extent();
            return new FollowedSteps(
                    it.instance,
                    recent,
                    extent.steps(),
                    it.follower.claims(),
                    extent.asked(),
                    behind(it.follower),
                    it.follower.forgets(),
                    wrong);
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
