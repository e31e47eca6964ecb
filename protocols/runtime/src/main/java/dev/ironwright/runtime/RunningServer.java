package dev.ironwright.runtime;

import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.disk.NoJournal;
import dev.ironwright.runtime.internal.config.SlowHeartbeats;
import dev.ironwright.runtime.internal.config.StoreQuota;
import dev.ironwright.runtime.internal.host.NondeterministicCalls;
import dev.ironwright.runtime.internal.host.OperatorRequests;
import dev.ironwright.runtime.internal.host.Succession;
import dev.ironwright.runtime.internal.io.HeapLimits;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.net.Successor;
import dev.ironwright.runtime.internal.redis.RedisListener;
import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.MessageSignatures;
import dev.ironwright.runtime.internal.status.ServerLog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// One server of a cluster, embedded in this process.
///
/// ```java
/// var self = new HostName("replica", 0);
/// try (var server = RunningServer.start(code, self, configuration, System.err::println)) {
///     server.failure().join();
/// }
/// ```
public final class RunningServer implements AutoCloseable {

    private static final int STATUS_TIMEOUT_SECONDS = 2;

    /// How long a leader that is stopped waits for its followers to replace it.
    private static final Duration RESIGNATION_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration RESIGNATION_POLL_INTERVAL = Duration.ofMillis(2);

    private final TcpTransport transport;
    private final HostLoop hostLoop;
    private final Counters counters;
    private final boolean hasDataDirectory;
    private final ServerStatus status;
    private final Optional<StepLog> stepLog;
    private final Optional<StatusPage> statusPage;
    private final Optional<RedisListener> redisListener;
    private final Optional<Predecessor> predecessor;
    private final CompletableFuture<Throwable> fatalErrorFuture = new CompletableFuture<>();

    private RunningServer(
            HostSetup setup,
            ClusterConfiguration configuration,
            StartupResources resources,
            HostLoop hostLoop)
            throws IOException {
        transport = resources.transport;
        counters = resources.counters;
        this.hostLoop = hostLoop;
        hasDataDirectory = configuration.data().isPresent();
        hostLoop.startTimers(configuration.timers());
        hostLoop.comparison()
                .computeOn(task -> Thread.ofPlatform().daemon().name("digest").start(task));
        status =
                new ServerStatus(
                        setup,
                        configuration,
                        transport,
                        hostLoop,
                        resources.counters,
                        resources.warningSink);
        predecessor =
                hostLoop.formation().awaitsPredecessor()
                        ? Optional.of(new Predecessor(setup, configuration))
                        : Optional.empty();
        var adminService =
                new AdminService(
                        configuration,
                        transport,
                        new ReconfigurationService(hostLoop, predecessor),
                        status,
                        resources.counters,
                        resources.warningSink);
        stepLog = openStepLog(setup, configuration);
        statusPage = openStatusPage(setup, configuration);
        try {
            redisListener =
                    configuration.redis().isPresent()
                            ? Optional.of(
                                    RedisListener.open(
                                            setup.code(),
                                            setup.self(),
                                            configuration,
                                            resources.warningSink))
                            : Optional.empty();
        } catch (IOException e) {
            statusPage.ifPresent(StatusPage::close);
            stepLog.ifPresent(StepLog::close);
            throw e;
        }
        redisListener.ifPresent(status::include);
        transport.attachAdminService(adminService);
        transport.announceLeadership(() ->
                hostLoop.host().replicaView().map(_ -> status.healthMonitor().leadsMajority()));
        transport.checkClients(
                MessageSignatures.of(ExportedSchema.of(setup.code().getClass()).current()));
        transport.start(
                configuration,
                new TcpTransport.Runner(
                        status.healthMonitor(),
                        adminService::runHostUnlessPaused,
                        fatalErrorFuture::complete));
        predecessor.ifPresent(
                it -> it.watch(hostLoop.incarnation(), this::adopt, resources.warningSink));
    }

    private void adopt(Successor successor, Succession.Inheritance inheritance)
            throws IOException, InterruptedException {
        try {
            transport
                    .submit(() -> {
                        // A server that has stopped must not change after its final snapshot.
                        if (transport.isRunning()) {
                            hostLoop.adopt(successor, inheritance);
                            transport.wake();
                        }
                        return true;
                    })
                    .get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (RejectedExecutionException e) {
            throw new IOException("the server has stopped", e);
        }
    }

    /// The resources that are created before the server starts.
    private record StartupResources(
            TcpTransport transport, Counters counters, Consumer<String> warningSink) {}

    /// Recovers a server from its data directory, if any, and starts it on its configured
    /// address.
    ///
    /// @param warningSink receives warnings, one line each
    /// @throws IOException if the address, data directory or certificates cannot be used
    /// @throws IllegalArgumentException if a parameter is out of range
    public static RunningServer start(
            HostCode hostCode,
            HostName serverName,
            ClusterConfiguration configuration,
            Consumer<String> warningSink)
            throws IOException {
        var transport = TcpTransport.listen(serverName, configuration);
        return start(hostCode, serverName, configuration, transport, warningSink);
    }

    /// Starts a server on a transport that is already bound. The server takes ownership of
    /// it.
    static RunningServer start(
            HostCode hostCode,
            HostName serverName,
            ClusterConfiguration configuration,
            TcpTransport transport,
            Consumer<String> warningSink)
            throws IOException {
        Journal journal = NoJournal.begin();
        long startNanos = System.nanoTime();
        var startupDescription = "started without a data directory";
        try {
            var setup =
                    new HostSetup(
                            hostCode,
                            serverName,
                            configuration.servers(),
                            StoreQuota.resolve(
                                    hostCode,
                                    configuration.parameters(),
                                    Runtime.getRuntime().maxMemory()));
            boolean hasData =
                    configuration.data().isPresent()
                            && DiskJournal.exists(
                                    configuration.data().get().resolve(serverName.toString()));
            checkSetup(setup, configuration, hasData, warningSink);

            if (configuration.data().isPresent()) {
                var folder = configuration.data().get().resolve(serverName.toString());
                startupDescription = (hasData ? "recovered from " : "initialized ") + folder;
                journal = openJournal(folder, setup, configuration);
            }
            var resources = new StartupResources(transport, new Counters(), warningSink);
            var hostLoop = recover(setup, journal, resources, configuration);
            ServerLog.info(
                    warningSink,
                    "%s in %s ms"
                            .formatted(
                                    startupDescription,
                                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)));
            hostLoop.durableHost()
                    .convertedTypes
                    .forEach(change ->
                            ServerLog.info(warningSink, "converted the stored data: " + change));
            return new RunningServer(setup, configuration, resources, hostLoop);
        } catch (IOException | RuntimeException e) {
            transport.close();
            journal.close();
            throw e;
        }
    }

    private static Journal openJournal(
            Path folder, HostSetup setup, ClusterConfiguration configuration) throws IOException {
        try {
            return DiskJournal.open(folder, setup.identityInCluster(configuration.name()));
        } catch (IOException e) {
            if (configuration.predecessor().isEmpty()) {
                throw e;
            }
            throw new IOException(
                    "cannot use %s. If it belongs to the predecessor, name another folder in the line data. (Cause: %s)"
                            .formatted(folder, e.getMessage()),
                    e);
        }
    }

    private static void checkSetup(
            HostSetup setup,
            ClusterConfiguration configuration,
            boolean hasData,
            Consumer<String> warningSink)
            throws IOException {
        var code = setup.code();
        var machineCodes =
                MachineLoader.versionsOf(code.getClass())
                        .map(it ->
                                it.versions().stream()
                                        .map(version -> version.code().get())
                                        .toList())
                        .orElse(List.of(code));
        machineCodes.forEach(
                it -> NondeterministicCalls.check(it.getClass(), hasData, warningSink));
        SlowHeartbeats.inParameters(code, setup.allParameters()).forEach(warningSink);
        SlowHeartbeats.inTimers(code.timers(), configuration.timers()).forEach(warningSink);
        if (configuration.predecessor().isPresent() && !OperatorRequests.areSupportedBy(setup)) {
            throw new IOException(
                    "the configuration names a predecessor, but " + Reconfiguration.UNSUPPORTED);
        }
    }

    private static HostLoop recover(
            HostSetup setup,
            Journal journal,
            StartupResources resources,
            ClusterConfiguration configuration)
            throws IOException {
        var limits = HeapLimits.OF_THIS_PROCESS;
        var options =
                LoopOptions.defaults(resources.warningSink)
                        .withBytesPerPeer(limits.queueBytes(setup.code().toleratesLoss()))
                        .withPredecessor(configuration.predecessor().isPresent())
                        .withPeerMachines(new RunningPeers(configuration, setup.self()));
        var hostLoop =
                LargeStack.callSteps(() ->
                        HostLoop.open(
                                setup, options, journal, resources.transport, resources.counters));
        hostLoop.limitTo(limits);
        return hostLoop;
    }

    /// Opens the log of executed steps, if one is configured. Must be called after recovery,
    /// so that steps replayed from the journal are not logged twice.
    private Optional<StepLog> openStepLog(HostSetup setup, ClusterConfiguration configuration)
            throws IOException {
        if (configuration.log().isEmpty()) {
            return Optional.empty();
        }
        var folder = configuration.log().get();
        var openedLog = StepLog.open(folder, setup.code().protocol(), setup.self());
        try {
            hostLoop.watch(openedLog);
            hostLoop.logPromptly();
        } catch (UncheckedIOException e) {
            throw new IOException(
                    e.getMessage()
                            + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
        return Optional.of(openedLog);
    }

    private Optional<StatusPage> openStatusPage(HostSetup setup, ClusterConfiguration configuration)
            throws IOException {
        if (configuration.status().isEmpty()) {
            return Optional.empty();
        }
        var title = "%s of %s".formatted(setup.self(), setup.code().protocol());
        return Optional.of(
                StatusPage.open(
                        configuration.statusPort(setup.self()),
                        configuration.healthAddress(),
                        title,
                        this::statusFields));
    }

    /// Returns the address on which the server listens.
    public InetSocketAddress address() {
        return transport.address();
    }

    /// Returns the port of the status page, if one is configured.
    public Optional<Integer> statusPort() {
        return statusPage.map(StatusPage::port);
    }

    /// Returns a future that completes with the cause if the server stops on a fatal error.
    public CompletableFuture<Throwable> failure() {
        return fatalErrorFuture;
    }

    /// Returns the number of packets from clients so far. Any thread may call it.
    long clientPacketCount() {
        return counters.get(Counters.Count.CLIENT_PACKETS);
    }

    /// Runs a task on the host's thread, and then a turn of the host.
    void execute(BiConsumer<HostLoop, HealthMonitor> task) {
        var _ =
                transport.submit(
                        Executors.callable(() -> task.accept(hostLoop, status.healthMonitor())));
        transport.wake();
    }

    /// Returns the reason why this server is not serving, if it is not. Waits for the host's thread.
    Optional<String> problem() {
        var monitor = status.healthMonitor();
        var problem = new CompletableFuture<Optional<String>>();
        var _ = transport.submit(() -> problem.complete(monitor.problem()));
        return problem.completeOnTimeout(
                        Optional.of(HealthMonitor.STALLED),
                        STATUS_TIMEOUT_SECONDS,
                        TimeUnit.SECONDS)
                .join();
    }

    /// Returns the contents of `/status.json`.
    Map<String, Object> statusFields()
            throws ExecutionException, InterruptedException, TimeoutException {
        return transport
                .submit(status::currentStatus)
                .get(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /// Lets the followers replace this leader while it still serves as an acceptor.
    private void resign() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + RESIGNATION_TIMEOUT.toNanos();
        var health = status.healthMonitor();
        Callable<Boolean> isNeeded = () -> transport.isRunning() && health.isReplaceableLeader();
        try {
            var leads = transport.submit(() -> isNeeded.call() && hostLoop.resign());
            while (leads.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                    && System.nanoTime() - deadlineNanos < 0) {
                Thread.sleep(RESIGNATION_POLL_INTERVAL);
                leads = transport.submit(isNeeded);
            }
        } catch (ExecutionException | TimeoutException | RejectedExecutionException _) {
            // The followers replace it after their timeouts, as after a crash.
        }
    }

    /// Stops the server, writes a final snapshot and releases its resources. A leader of IronRSL
    /// first has its followers elect another.
    ///
    /// @throws IOException if the journal or snapshot cannot be written
    @Override
    public void close() throws IOException {
        // An interrupt would close the journal's channels before the snapshot.
        boolean wasInterrupted = Thread.interrupted();
        predecessor.ifPresent(Predecessor::close);
        statusPage.ifPresent(StatusPage::close);
        redisListener.ifPresent(RedisListener::close);
        try {
            resign();
        } catch (InterruptedException _) {
            wasInterrupted = true;
        }
        try {
            transport.stop();
            closeHost();
        } finally {
            transport.close();
            stepLog.ifPresent(StepLog::close);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void closeHost() throws IOException {
        try {
            hostLoop.close();
        } catch (NoSuchFileException e) {
            throw new IOException("the data directory is missing: " + e.getMessage(), e);
        }
        var problem = hostLoop.durableHost().snapshotProblem;
        if (problem.isPresent() && hasDataDirectory && !fatalErrorFuture.isDone()) {
            throw new IOException(problem.get());
        }
    }
}
