package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.net.CloseReason;
import dev.ironwright.runtime.internal.net.Connection;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;
import dev.ironwright.runtime.internal.net.Dialer;
import dev.ironwright.runtime.internal.net.Endpoint;
import dev.ironwright.runtime.internal.net.Greeting;
import dev.ironwright.runtime.internal.net.RefusedException;
import dev.ironwright.runtime.internal.net.Tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A connection to one server's [AdminService], with one request in flight. A failure is final.
final class AdminConnection implements Connection.Owner, AutoCloseable {

    private final HostName server;
    private final Duration timeout;
    private final Endpoint endpoint;
    private final Greeting greeting;
    private final CompletableFuture<Connection> connectionFuture = new CompletableFuture<>();
    private final BlockingQueue<byte[]> responses = new LinkedBlockingQueue<>();

    /// Starts connecting. A failure is reported by [#receive].
    AdminConnection(ClusterConfiguration configuration, HostName server, Duration timeout)
            throws IOException {
        this.server = server;
        this.timeout = timeout;
        var random = new SecureRandom();
        greeting =
                new Greeting(
                        Greeting.Cluster.of(configuration),
                        new HostName(
                                ConnectionRegistry.CLIENT, random.nextInt(Integer.MAX_VALUE - 1)),
                        1,
                        random.nextLong());
        endpoint = new Endpoint("admin", Tls.of(configuration));
        new Dialer(
                        endpoint,
                        configuration.address(server),
                        channel -> new Connection(channel, this, TcpTransport.CLIENT_FRAME),
                        greeting,
                        this::fail)
                .dial();
    }

    static ByteWriter request(int operation) {
        return new ByteWriter(64).put(operation);
    }

    void send(byte[] request) {
        var _ =
                connectionFuture.thenAcceptAsync(
                        connection -> {
                            connection.send(AdminService.CHANNEL, request);
                            connection.flush();
                        },
                        endpoint.loop());
    }

    byte[] receive() throws IOException, InterruptedException {
        var response = responses.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (response == null) {
            throw new IOException("%s: no response in %s ms".formatted(server, timeout.toMillis()));
        }
        var in = new ByteReader(ByteBuffer.wrap(response));
        if (in.read() != AdminService.OK) {
            throw new IOException(server + ": " + new String(in.readBytes(), UTF_8));
        }
        return in.readBytes();
    }

    ServerImage download() throws IOException, InterruptedException {
        var bytes = new ByteArrayOutputStream();
        byte[] chunk;
        do {
            send(request(AdminService.READ).putNumber(bytes.size()).finish());
            chunk = receive();
            bytes.writeBytes(chunk);
        } while (chunk.length > 0);
        return ServerImage.read(bytes.toByteArray());
    }

    private void fail(String reason) {
        connectionFuture.cancel(false);
        responses.add(
                new ByteWriter(64)
                        .put(AdminService.FAILED)
                        .putBytes(reason.getBytes(UTF_8))
                        .finish());
    }

    @Override
    public int greeted(Connection connection, Greeting peerGreeting) throws RefusedException {
        greeting.checkSameCluster(peerGreeting);
        peerGreeting.checkSender(server);
        Tls.checkName(connection.channel(), server);
        connectionFuture.complete(connection);
        return TcpTransport.CLIENT_FRAME;
    }

    @Override
    public void received(Connection connection, int client, byte[] frame) {
        if (client == AdminService.CHANNEL) {
            responses.add(frame);
        }
    }

    @Override
    public void closed(Connection connection, CloseReason reason, String detail) {
        fail(detail);
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
