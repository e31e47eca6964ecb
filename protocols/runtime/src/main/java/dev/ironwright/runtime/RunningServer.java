package dev.ironwright.runtime;

import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.disk.NoJournal;
import dev.ironwright.runtime.internal.redis.RedisListener;
import dev.ironwright.runtime.internal.status.ServerLog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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

    private final TcpTransport transport;
    private final HostLoop loop;
    private final ServerStatus status;
    private final Optional<StepLog> log;
    private final Optional<StatusPage> page;
    private final Optional<RedisListener> redis;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    private RunningServer(
            HostSetup setup, ClusterConfiguration configuration, Resources resources, HostLoop loop)
            throws IOException {
        transport = resources.transport;
        this.loop = loop;
        status = new ServerStatus(setup, configuration, transport, loop, resources.counters);
        log = openLog(setup, configuration);
        page = openPage(setup, configuration);
        try {
            redis =
                    configuration.redis().isPresent()
                            ? Optional.of(
                                    RedisListener.open(setup.code(), setup.self(), configuration))
                            : Optional.empty();
        } catch (IOException e) {
            page.ifPresent(StatusPage::close);
            log.ifPresent(StepLog::close);
            throw e;
        }
        var admin =
                new AdminService(
                        configuration,
                        transport,
                        loop,
                        status,
                        resources.counters,
                        resources.reports);
        transport.administer(admin);
        transport.start(
                configuration, new TcpTransport.Runner(loop, admin::turn, failure::complete));
    }

    /// The resources that are created before the server starts.
    private record Resources(TcpTransport transport, Counters counters, Consumer<String> reports) {}

    /// Recovers a server from its data directory, if any, and starts it on its configured
    /// address.
    ///
    /// @param reports receives warnings, one line each
    /// @throws IOException if the address, data directory or certificates cannot be used
    /// @throws IllegalArgumentException if a parameter is out of range
    public static RunningServer start(
            HostCode code,
            HostName self,
            ClusterConfiguration configuration,
            Consumer<String> reports)
            throws IOException {
        var transport = TcpTransport.listen(self, configuration);
        return start(code, self, configuration, transport, reports);
    }

    /// Starts a server on a transport that is already bound. The server takes ownership of
    /// it.
    static RunningServer start(
            HostCode code,
            HostName self,
            ClusterConfiguration configuration,
            TcpTransport transport,
            Consumer<String> reports)
            throws IOException {
        Journal journal = NoJournal.begin();
        long startNanos = System.nanoTime();
        var startupDescription = "started without a data directory";
        try {
            var setup =
                    new HostSetup(code, self, configuration.servers(), configuration.parameters());
            if (configuration.data().isPresent()) {
                var folder = configuration.data().get().resolve(self.toString());
                startupDescription =
                        (DiskJournal.exists(folder) ? "recovered from " : "initialized ") + folder;
                journal = DiskJournal.open(folder, setup.identity(configuration.name()));
            }
            var resources = new Resources(transport, new Counters(), reports);
            var options = LoopOptions.defaults(reports);
            var loop = HostLoop.open(setup, options, journal, transport, resources.counters);
            ServerLog.info(
                    reports,
                    "%s in %s ms"
                            .formatted(
                                    startupDescription,
                                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)));
            return new RunningServer(setup, configuration, resources, loop);
        } catch (IOException | RuntimeException e) {
            transport.close();
            journal.close();
            throw e;
        }
    }

    /// Opens the log of executed steps, if one is configured. Must be called after recovery,
    /// so that steps replayed from the journal are not logged twice.
    private Optional<StepLog> openLog(HostSetup setup, ClusterConfiguration configuration)
            throws IOException {
        if (configuration.log().isEmpty()) {
            return Optional.empty();
        }
        var folder = configuration.log().get();
        var stepLog = StepLog.open(folder, setup.code().protocol(), setup.self());
        try {
            loop.watch(stepLog);
        } catch (UncheckedIOException e) {
            throw new IOException(
                    e.getMessage()
                            + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
        return Optional.of(stepLog);
    }

    private Optional<StatusPage> openPage(HostSetup setup, ClusterConfiguration configuration)
            throws IOException {
        if (configuration.status().isEmpty()) {
            return Optional.empty();
        }
        var title = "%s of %s".formatted(setup.self(), setup.code().protocol());
        return Optional.of(
                StatusPage.open(configuration.statusPort(setup.self()), title, this::status));
    }

    /// Returns the address on which the server listens.
    public InetSocketAddress address() {
        return transport.address();
    }

    /// Returns the port of the status page, if one is configured.
    public Optional<Integer> statusPort() {
        return page.map(StatusPage::port);
    }

    /// Returns a future that completes with the cause if the server stops on a fatal error.
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    /// Returns the contents of `/status.json`.
    Map<String, Object> status() throws ExecutionException, InterruptedException, TimeoutException {
        return transport.submit(status::current).get(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /// Stops the server, writes a final snapshot and releases its resources.
    ///
    /// @throws IOException if the journal or snapshot cannot be written
    @Override
    public void close() throws IOException {
        redis.ifPresent(RedisListener::close);
        page.ifPresent(StatusPage::close);
        try {
            transport.stop();
            loop.close();
        } finally {
            transport.close();
            log.ifPresent(StepLog::close);
        }
    }
}
