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
import dev.ironwright.runtime.internal.net.PeerRejectedException;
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
final class AdminConnection implements Connection.EventHandler, AutoCloseable {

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
                        Greeting.ClusterIdentity.of(configuration),
                        new HostName(
                                ConnectionRegistry.CLIENT_ROLE,
                                random.nextInt(Integer.MAX_VALUE - 1)),
                        1,
                        random.nextLong());
        endpoint = new Endpoint("admin", Tls.of(configuration));
        new Dialer(
                        endpoint,
                        configuration.address(server),
                        channel ->
                                new Connection(channel, this, TcpTransport.MAX_CLIENT_FRAME_BYTES),
                        greeting,
                        this::fail)
                .dial();
    }

    static ByteWriter newRequest(int operationCode) {
        return new ByteWriter(64).put(operationCode);
    }

    void send(byte[] request) {
        var _ =
                connectionFuture.thenAcceptAsync(
                        connection -> {
                            connection.send(AdminService.ADMIN_CHANNEL_ID, request);
                            connection.flush();
                        },
                        endpoint.loop());
    }

    byte[] receive() throws IOException, InterruptedException {
        return receive(timeout);
    }

    byte[] receive(Duration patience) throws IOException, InterruptedException {
        var response = responses.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (response == null) {
            throw new IOException(
                    "%s: no response in %s ms".formatted(server, patience.toMillis()));
        }
        var in = new ByteReader(ByteBuffer.wrap(response));
        if (in.readUnsignedByte() != AdminService.RESPONSE_OK) {
            throw new IOException(server + ": " + new String(in.readBytes(), UTF_8));
        }
        return in.readBytes();
    }

    ServerImage downloadImage() throws IOException, InterruptedException {
        var imageBytes = new ByteArrayOutputStream();
        byte[] chunk;
        do {
            send(newRequest(AdminService.OP_READ_IMAGE).putVarLong(imageBytes.size()).finish());
            chunk = receive();
            imageBytes.writeBytes(chunk);
        } while (chunk.length > 0);
        return ServerImage.decode(imageBytes.toByteArray());
    }

    private void fail(String reason) {
        connectionFuture.cancel(false);
        responses.add(
                new ByteWriter(64)
                        .put(AdminService.RESPONSE_FAILED)
                        .putBytes(reason.getBytes(UTF_8))
                        .finish());
    }

    @Override
    public int onGreeting(Connection connection, Greeting peerGreeting)
            throws PeerRejectedException {
        greeting.checkSameCluster(peerGreeting);
        peerGreeting.checkSender(server);
        Tls.checkCertificateName(connection.channel(), server);
        connectionFuture.complete(connection);
        return TcpTransport.MAX_CLIENT_FRAME_BYTES;
    }

    @Override
    public void onFrame(Connection connection, int clientNumber, byte[] frame) {
        if (clientNumber == AdminService.ADMIN_CHANNEL_ID) {
            responses.add(frame);
        }
    }

    @Override
    public void onClosed(Connection connection, CloseReason reason, String detail) {
        fail(detail);
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
