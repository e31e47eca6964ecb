package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;

import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.net.Administrators;
import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.session.RequestFailure;
import dev.ironwright.runtime.internal.status.ServerEventLogger;
import dev.ironwright.runtime.internal.status.ServerLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Serves the requests of an [AdminConnection], and runs the host's turns unless it is paused.
/// Used on the host's thread only.
///
/// A request is an operation code and its arguments. A response is [#RESPONSE_OK] and the
/// result, or [#RESPONSE_FAILED] and a message.
final class AdminService {

    /// Takes the place of the client number in a frame.
    static final int ADMIN_CHANNEL_ID = -3;

    /// Returns the status as JSON.
    static final int OP_STATUS = 1;

    /// Stops the host's turns. Arguments: the absent servers.
    static final int OP_PAUSE = 2;

    /// Captures the state and resumes. Arguments: servers to fence, with their new incarnations.
    static final int OP_CAPTURE = 3;

    /// Returns a chunk of the captured [ServerImage], empty at its end. Argument: the offset.
    static final int OP_READ_IMAGE = 4;

    /// Returns the log entries of the connection's [StateSamples], which the first call starts.
    static final int OP_SAMPLED_INDEXES = 5;

    /// Returns the digest of a sample, and discards the samples. Argument: the log entry.
    static final int OP_STATE_DIGEST = 6;

    /// Makes a server that has no data serve without the peers that it has not met.
    static final int OP_CREATE_CLUSTER = 7;

    /// Offers a request of the operator; see [ReconfigurationService#submit]. Arguments: its number
    /// and its bytes.
    static final int OP_SUBMIT = 8;

    /// Returns the encoded successor, or nothing if this server has no durable seal.
    static final int OP_SUCCESSOR = 9;

    /// Captures the state for a server of the successor, which [#OP_READ_IMAGE] returns.
    /// Arguments: 1 for a rehearsal, that server, and all servers of its cluster.
    static final int OP_BEQUEATH = 10;

    /// Makes a server of a successor try to fetch and read its predecessor's state.
    static final int OP_REHEARSE_MOVE = 11;

    /// Tries the migration to the next machine.
    static final int OP_REHEARSE_UPGRADE = 12;

    static final int RESPONSE_OK = 0;
    static final int RESPONSE_FAILED = 1;

    /// The longest pause, after which the host resumes even if the command hangs.
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int PAUSED_TICK_MILLIS = 10;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int MAX_WAITING_DIGESTS = 16;

    private final ClusterConfiguration configuration;
    private final TcpTransport transport;
    private final HostLoop hostLoop;
    private final ServerStatus status;
    private final Administrators administrators;
    private final ReconfigurationService reconfiguration;
    private final ServerEventLogger events;
    private final Consumer<String> log;
    private final Map<Connection, CompletableFuture<byte[]>> imagesByConnection = new HashMap<>();
    private final Map<Connection, StateSamples> samplesByConnection = new HashMap<>();

    /// Computes one digest at a time, because each may hold a copy of the state.
    private final Executor digester =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(MAX_WAITING_DIGESTS),
                    Thread.ofPlatform().daemon().name("digest").factory());

    private @Nullable Connection pausingConnection;
    private long pauseStartNanos;
    private long lastObservedMillis;

    AdminService(
            ClusterConfiguration configuration,
            TcpTransport transport,
            ReconfigurationService reconfiguration,
            ServerStatus status,
            Counters counters,
            Consumer<String> log) {
        this.configuration = configuration;
        this.transport = transport;
        this.reconfiguration = reconfiguration;
        hostLoop = reconfiguration.loop();
        this.status = status;
        this.log = log;
        administrators = new Administrators(hostLoop.durableHost().setup(), configuration);
        events = new ServerEventLogger(log, counters, configuration.servers());
    }

    long runHostUnlessPaused(long nowMillis) {
        if (pausingConnection != null && System.nanoTime() - pauseStartNanos < MAX_PAUSE_NANOS) {
            return PAUSED_TICK_MILLIS;
        }
        pausingConnection = null;
        long delayMillis = hostLoop.turn(nowMillis);
        samplesByConnection.values().forEach(StateSamples::sample);
        hostLoop.successor().ifPresent(transport::redirectClients);
        if (nowMillis != lastObservedMillis) {
            lastObservedMillis = nowMillis;
            status.healthMonitor().sendDueProbes();
            status.storeMonitor().check(nowMillis);
            hostLoop.host().replicaView().ifPresent(events::logReplicaChanges);
        }
        return delayMillis;
    }

    /// Fails a client's request if only administrators may send it. Returns true if it did.
    boolean rejectIfReserved(Connection connection, HostName client, byte[] frame) {
        if (!administrators.forbid(connection, frame)) {
            return false;
        }
        log.accept("rejected a membership change from a client that is not an administrator");
        transport.send(
                client,
                RequestFailure.encode(
                        frame,
                        "only administrators may change the members; use a server's certificate, or"
                                + " one named in tls.administrators"));
        transport.flush();
        return true;
    }

    void onClientResponse(byte[] frame) {
        status.storeMonitor().onResponse(frame);
    }

    void onClosed(Connection connection, CloseReason reason, String detail) {
        imagesByConnection.keySet().remove(connection);
        samplesByConnection.remove(connection);
        if (connection.equals(pausingConnection)) {
            pausingConnection = null;
        }
        events.onConnectionClosed(connection, reason, detail);
    }

    void onRequest(Connection connection, byte[] request) {
        CompletableFuture<byte[]> response;
        try {
            response = executeRequest(connection, new ByteReader(ByteBuffer.wrap(request)));
        } catch (IOException e) {
            response = CompletableFuture.failedFuture(e);
        }
        var _ =
                response.handle(AdminService::encodeResponse)
                        .thenAccept(frame -> respond(connection, frame));
    }

    private void respond(Connection connection, byte[] frame) {
        var _ =
                transport.submit(() -> {
                    boolean wasSent = connection.send(ADMIN_CHANNEL_ID, frame);
                    connection.flush();
                    return wasSent;
                });
    }

    private static byte[] encodeResponse(byte[] result, @Nullable Throwable failure) {
        var out = new ByteWriter(64).put(failure == null ? RESPONSE_OK : RESPONSE_FAILED);
        return out.putBytes(failure == null ? result : messageOf(failure).getBytes(UTF_8)).finish();
    }

    private static String messageOf(Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : null;
        return String.valueOf(Objects.requireNonNullElse(cause, failure).getMessage());
    }

    private CompletableFuture<byte[]> executeRequest(Connection connection, ByteReader in)
            throws IOException {
        int operation = in.readUnsignedByte();
        switch (operation) {
            case OP_STATUS -> {
                return CompletableFuture.completedFuture(
                        new Gson().toJson(status.currentStatus()).getBytes(UTF_8));
            }
            case OP_READ_IMAGE -> {
                return readImageChunk(connection, in.readVarInt());
            }
            case OP_SAMPLED_INDEXES -> {
                return CompletableFuture.completedFuture(sampledIndexes(connection));
            }
            case OP_STATE_DIGEST -> {
                return stateDigest(connection, in.readLong());
            }
            case OP_SUCCESSOR -> {
                return CompletableFuture.completedFuture(reconfiguration.successor());
            }
            case OP_SUBMIT, OP_BEQUEATH, OP_REHEARSE_MOVE, OP_REHEARSE_UPGRADE -> {
                if (operation == OP_BEQUEATH && !administrators.include(connection)) {
                    throw new IOException(
                            "the new server may not read the state; add its name to"
                                    + " tls.administrators on the old servers, and restart them");
                }
                requireAdministrator(connection);
                return reconfigure(connection, operation, in);
            }
            case OP_CREATE_CLUSTER -> createCluster(connection);
            case OP_PAUSE -> pauseHost(connection, in);
            case OP_CAPTURE -> captureState(connection, in);
            default ->
                    throw new IOException(
                            "unknown operation. Use the servers' version of Ironwright.");
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }

    private CompletableFuture<byte[]> reconfigure(
            Connection connection, int operation, ByteReader in) throws IOException {
        return switch (operation) {
            case OP_SUBMIT -> reconfiguration.submit(in);
            case OP_REHEARSE_MOVE -> reconfiguration.rehearseMove();
            case OP_REHEARSE_UPGRADE -> reconfiguration.rehearseUpgrade();
            default -> {
                imagesByConnection.put(connection, reconfiguration.bequeath(in));
                yield CompletableFuture.completedFuture(new byte[0]);
            }
        };
    }

    private byte[] sampledIndexes(Connection connection) throws IOException {
        var samples = samplesByConnection.get(connection);
        if (samples == null) {
            samples = new StateSamples(hostLoop);
            samplesByConnection.put(connection, samples);
        }
        var out = new ByteWriter(64);
        samples.indexes().forEach(out::putLong);
        return out.finish();
    }

    private CompletableFuture<byte[]> stateDigest(Connection connection, long index)
            throws IOException {
        var samples = samplesByConnection.remove(connection);
        if (samples == null) {
            throw new IOException("no state has been sampled");
        }
        var computation = samples.digestAt(index);
        var digest = new CompletableFuture<byte[]>();
        try {
            digester.execute(() -> {
                try {
                    digest.complete(computation.call().getBytes(UTF_8));
                } catch (Exception e) {
                    digest.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            throw new IOException("too many comparisons are in progress", e);
        }
        return digest;
    }

    private void createCluster(Connection connection) throws IOException {
        requireAdministrator(connection);
        if (hostLoop.formation().awaitsPredecessor()) {
            throw new IOException(
                    "it waits for a move. Run move with the predecessor's configuration.");
        }
        if (hostLoop.formation().isWaiting()) {
            hostLoop.formation().join();
            hostLoop.whenDurable(
                    () -> log.accept("created a new cluster at the operator's request"));
        }
    }

    private void requireAdministrator(Connection connection) throws IOException {
        if (!administrators.include(connection)) {
            throw new IOException(
                    "a client certificate does not permit this. Use a server's configuration"
                            + " file, or a certificate named in tls.administrators.");
        }
    }

    private void pauseHost(Connection connection, ByteReader in) throws IOException {
        requireAdministrator(connection);
        if (pausingConnection != null) {
            throw new IOException("another backup or replacement is in progress. Try again.");
        }
        var absentServers = new HashSet<HostName>();
        while (in.hasMore()) {
            absentServers.add(in.readHostName());
        }
        for (var peer : status.healthMonitor().peerConnectivity().entrySet()) {
            if (peer.getValue() == absentServers.contains(peer.getKey())) {
                throw new IOException(
                        peer.getKey()
                                + (peer.getValue()
                                        ? " is still connected. Stop it first."
                                        : " is not connected or was rejected. Check its log, then"
                                                + " try again."));
            }
        }
        pausingConnection = connection;
        pauseStartNanos = System.nanoTime();
    }

    private void captureState(Connection connection, ByteReader in) throws IOException {
        if (!connection.equals(pausingConnection)) {
            throw new IOException("the pause has expired. Try again.");
        }
        pausingConnection = null;
        var durableHost = hostLoop.durableHost();
        while (in.hasMore()) {
            var lostServer = in.readHostName();
            hostLoop.fencePeer(lostServer, in.readLong());
            log.accept(
                    "%s is being replaced; its previous data directory is rejected from now on"
                            .formatted(lostServer));
        }
        var hostState = Snapshots.captureVerified(durableHost);
        var identityProperties = durableHost.setup().identityInCluster(configuration.name());
        durableHost.upgradeBaseline.addTo(identityProperties);
        long incarnation = hostLoop.incarnation();
        var imageFuture = new CompletableFuture<byte[]>();
        imagesByConnection.put(connection, imageFuture);
        Thread.ofPlatform()
                .daemon()
                .name("backup")
                .start(() -> {
                    try {
                        imageFuture.complete(
                                new ServerImage(incarnation, identityProperties, hostState.encode())
                                        .encode());
                    } catch (IOException | RuntimeException | OutOfMemoryError e) {
                        imageFuture.completeExceptionally(e);
                    }
                });
        ServerLog.info(log, "captured its state for a backup or replacement");
    }

    private CompletableFuture<byte[]> readImageChunk(Connection connection, int offset)
            throws IOException {
        var imageFuture = imagesByConnection.get(connection);
        if (imageFuture == null) {
            throw new IOException("no state has been captured");
        }
        return imageFuture.thenApply(bytes ->
                Arrays.copyOfRange(
                        bytes, offset, offset + Math.min(CHUNK_BYTES, bytes.length - offset)));
    }
}
