package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;

import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.host.Upgrade;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.RefusedException;
import dev.ironwright.runtime.internal.net.Tls;
import dev.ironwright.runtime.internal.status.ServerEvents;
import dev.ironwright.runtime.internal.status.ServerLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Serves the requests of an [AdminConnection], and runs the host's turns unless it is paused.
/// Used on the host's thread only.
///
/// A request is an operation code and its arguments. A response is [#OK] and the result, or
/// [#FAILED] and a message.
final class AdminService {

    /// Takes the place of the client number in a frame.
    static final int CHANNEL = -3;

    /// Returns the status as JSON.
    static final int STATUS = 1;

    /// Stops the host's turns. Arguments: the absent servers.
    static final int PAUSE = 2;

    /// Captures the state and resumes. Arguments: servers to fence, with their new incarnations.
    static final int CAPTURE = 3;

    /// Returns a chunk of the captured [ServerImage], empty at its end. Argument: the offset.
    static final int READ = 4;

    static final int OK = 0;
    static final int FAILED = 1;

    /// The longest pause, after which the host resumes even if the command hangs.
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int PAUSED_TICK_MILLIS = 10;
    private static final int CHUNK_BYTES = 1 << 20;

    private final ClusterConfiguration configuration;
    private final TcpTransport transport;
    private final HostLoop loop;
    private final ServerStatus status;
    private final ServerEvents events;
    private final Consumer<String> log;
    private final Map<Connection, CompletableFuture<byte[]>> images = new HashMap<>();
    private @Nullable Connection pausedBy;
    private long pausedAt;
    private long observedAt;

    AdminService(
            ClusterConfiguration configuration,
            TcpTransport transport,
            HostLoop loop,
            ServerStatus status,
            Counters counters,
            Consumer<String> log) {
        this.configuration = configuration;
        this.transport = transport;
        this.loop = loop;
        this.status = status;
        this.log = log;
        events = new ServerEvents(log, counters);
    }

    long turn(long now) {
        if (pausedBy != null && System.nanoTime() - pausedAt < PAUSE_NANOS) {
            return PAUSED_TICK_MILLIS;
        }
        pausedBy = null;
        long delay = loop.turn(now);
        if (now != observedAt) {
            observedAt = now;
            loop.host().replicaView().ifPresent(events::observe);
        }
        return delay;
    }

    void closed(Connection connection, CloseReason reason, String detail) {
        images.keySet().remove(connection);
        if (connection.equals(pausedBy)) {
            pausedBy = null;
        }
        events.closed(connection, reason, detail);
    }

    void received(Connection connection, byte[] request) {
        CompletableFuture<byte[]> response;
        try {
            response = execute(connection, new ByteReader(ByteBuffer.wrap(request)));
        } catch (IOException e) {
            response = CompletableFuture.failedFuture(e);
        }
        var _ =
                response.handle(AdminService::encode)
                        .thenAccept(frame -> respond(connection, frame));
    }

    private void respond(Connection connection, byte[] frame) {
        var _ =
                transport.submit(() -> {
                    boolean wasSent = connection.send(CHANNEL, frame);
                    connection.flush();
                    return wasSent;
                });
    }

    private static byte[] encode(byte[] result, @Nullable Throwable failure) {
        var out = new ByteWriter(64).put(failure == null ? OK : FAILED);
        return out.putBytes(
                        failure == null
                                ? result
                                : String.valueOf(failure.getMessage()).getBytes(UTF_8))
                .finish();
    }

    private CompletableFuture<byte[]> execute(Connection connection, ByteReader in)
            throws IOException {
        switch (in.read()) {
            case STATUS -> {
                return CompletableFuture.completedFuture(
                        new Gson().toJson(status.current()).getBytes(UTF_8));
            }
            case READ -> {
                return read(connection, in.readInt());
            }
            case PAUSE -> pause(connection, in);
            case CAPTURE -> capture(connection, in);
            default ->
                    throw new IOException(
                            "unknown operation. Use the servers' version of Ironwright.");
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }

    private void pause(Connection connection, ByteReader in) throws IOException {
        if (configuration.servers().stream().noneMatch(server -> isCertified(connection, server))) {
            throw new IOException(
                    "a client certificate does not permit this. Use a server's configuration"
                            + " file.");
        }
        if (pausedBy != null) {
            throw new IOException("another backup or replacement is in progress. Try again.");
        }
        var absentServers = new HashSet<HostName>();
        while (in.hasMore()) {
            absentServers.add(in.readName());
        }
        for (var peer : status.peers().entrySet()) {
            if (peer.getValue() == absentServers.contains(peer.getKey())) {
                throw new IOException(
                        peer.getKey()
                                + (peer.getValue()
                                        ? " is still connected. Stop it first."
                                        : " is not connected or was rejected. Check its log, then"
                                                + " try again."));
            }
        }
        pausedBy = connection;
        pausedAt = System.nanoTime();
    }

    private static boolean isCertified(Connection connection, HostName server) {
        try {
            Tls.checkName(connection.channel(), server);
            return true;
        } catch (RefusedException _) {
            return false;
        }
    }

    private void capture(Connection connection, ByteReader in) throws IOException {
        if (!connection.equals(pausedBy)) {
            throw new IOException("the pause has expired. Try again.");
        }
        pausedBy = null;
        var host = loop.durable();
        while (in.hasMore()) {
            var lostServer = in.readName();
            loop.fence(lostServer, in.readLong());
            log.accept(
                    "%s is being replaced; its previous data directory is rejected from now on"
                            .formatted(lostServer));
        }
        var state = host.state();
        var properties = host.setup().identity(configuration.name());
        if (!host.baseline.isEmpty()) {
            properties.put(Upgrade.BASELINE, host.baseline);
        }
        long incarnation = loop.incarnation();
        var image = new CompletableFuture<byte[]>();
        images.put(connection, image);
        Thread.ofPlatform()
                .daemon()
                .name("backup")
                .start(() -> {
                    try {
                        image.complete(
                                new ServerImage(
                                                incarnation,
                                                properties,
                                                Snapshots.verified(state, host.setup()))
                                        .write());
                    } catch (IOException | RuntimeException | OutOfMemoryError e) {
                        image.completeExceptionally(e);
                    }
                });
        ServerLog.info(log, "captured its state for a backup or replacement");
    }

    private CompletableFuture<byte[]> read(Connection connection, int offset) throws IOException {
        var image = images.get(connection);
        if (image == null) {
            throw new IOException("no state has been captured");
        }
        return image.thenApply(bytes ->
                Arrays.copyOfRange(
                        bytes, offset, offset + Math.min(CHUNK_BYTES, bytes.length - offset)));
    }
}
