package dev.ironwright.runtime.internal.net;

import dev.ironwright.runtime.HostName;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/// Sends small frames between servers over UDP, falling back to TCP while datagrams do not
/// arrive.
///
/// Servers use their TCP connection to exchange random tokens and report UDP reachability. A
/// datagram with the wrong token or checksum is dropped. The format is:
///
/// ```
/// 8-byte token of the receiver · 4-byte CRC-32C of the frame · frame (empty for a probe)
/// ```
public final class Datagrams extends SimpleChannelInboundHandler<DatagramPacket> {

    /// The largest frame that is sent by UDP. With all headers, it fits in a typical MTU.
    static final int MAX_FRAME_BYTES = 1400;

    /// Takes the place of the client number in a TCP frame that carries UDP control data.
    public static final int CONTROL = -2;

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int PROBE_MILLIS = 500;
    private static final byte[] PROBE = {};

    private final Receiver receiver;
    private final Channel channel;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Route> byToken = new HashMap<>();
    private final Map<Connection, Route> routes = new HashMap<>();
    private Map<HostName, InetSocketAddress> addresses = Map.of();
    private long sentCount;
    private long receivedCount;
    private long droppedCount;

    /// Handles frames received over UDP.
    public interface Receiver {
        void received(HostName source, byte[] frame);
    }

    /// The tokens and UDP reachability for one peer.
    private static final class Route {
        private final Connection connection;
        private final HostName server;
        private final long token;
        private long peerToken;
        private boolean hasPeerToken;

        /// Whether a datagram has arrived since the last probe, and the value last reported
        /// to the peer.
        private boolean receiving;

        private boolean reportedReceiving;

        /// Whether the peer has reported that it receives datagrams.
        private boolean peerIsReceiving;

        Route(Connection connection, HostName server, long token) {
            this.connection = connection;
            this.server = server;
            this.token = token;
        }

        /// Sends this side's token and reachability over TCP.
        void sendControl() {
            reportedReceiving = receiving;
            var control =
                    ByteBuffer.allocate(Long.BYTES + 1)
                            .putLong(token)
                            .put((byte) (receiving ? 1 : 0));
            connection.send(CONTROL, control.array());
            connection.flush();
        }
    }

    /// Binds the UDP port and starts receiving.
    ///
    /// @param address the server's TCP address
    /// @throws IOException if the port is in use
    public Datagrams(Endpoint endpoint, InetSocketAddress address, Receiver receiver)
            throws IOException {
        this.receiver = receiver;
        channel = endpoint.bindDatagrams(address, this);
        var _ =
                endpoint.loop()
                        .scheduleWithFixedDelay(
                                () -> List.copyOf(routes.values()).forEach(this::probe),
                                PROBE_MILLIS,
                                PROBE_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    /// Sends datagrams to these addresses from now on.
    public void start(Map<HostName, InetSocketAddress> servers) {
        addresses = servers;
    }

    /// Registers a new connection to a server.
    public void add(Connection connection, HostName server) {
        var route = new Route(connection, server, random.nextLong());
        routes.put(connection, route);
        byToken.put(route.token, route);
        route.sendControl();
    }

    public void remove(Connection connection) {
        var route = routes.remove(connection);
        if (route != null) {
            byToken.remove(route.token);
        }
    }

    private void probe(Route route) {
        route.sendControl();
        route.receiving = false;
        write(route, PROBE);
        channel.flush();
    }

    /// Handles a control frame from the peer's [Route#sendControl].
    public void receiveControl(Connection connection, byte[] control) throws RefusedException {
        var route = routes.get(connection);
        if (route == null || control.length != Long.BYTES + 1) {
            throw new RefusedException(
                    CloseReason.BAD_FRAME, "received a malformed UDP control frame");
        }
        route.peerToken = ByteBuffer.wrap(control).getLong();
        route.peerIsReceiving = control[Long.BYTES] == 1;
        if (!route.hasPeerToken) {
            route.hasPeerToken = true;
            write(route, PROBE);
            channel.flush();
        }
    }

    /// Queues a frame for the next flush. Returns false if it must be sent by TCP instead.
    public boolean send(Connection connection, byte[] frame) {
        if (frame.length > MAX_FRAME_BYTES || !channel.isWritable()) {
            return false;
        }
        var route = routes.get(connection);
        if (route == null || !route.peerIsReceiving) {
            return false;
        }
        write(route, frame);
        sentCount++;
        return true;
    }

    private void write(Route route, byte[] frame) {
        var address = addresses.get(route.server);
        if (route.hasPeerToken && address != null && !address.isUnresolved()) {
            var bytes =
                    channel.alloc()
                            .directBuffer(HEADER_BYTES + frame.length)
                            .writeLong(route.peerToken)
                            .writeInt(checksum(frame))
                            .writeBytes(frame);
            var _ = channel.write(new DatagramPacket(bytes, address), channel.voidPromise());
        }
    }

    private static int checksum(byte[] frame) {
        var crc = new CRC32C();
        crc.update(frame);
        return (int) crc.getValue();
    }

    public void flush() {
        channel.flush();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
        var in = packet.content();
        var route = in.readableBytes() < HEADER_BYTES ? null : byToken.get(in.readLong());
        if (route == null) {
            droppedCount++;
            return;
        }
        int checksum = in.readInt();
        var frame = new byte[in.readableBytes()];
        in.readBytes(frame);
        if (checksum != checksum(frame)) {
            droppedCount++;
            return;
        }
        route.receiving = true;
        if (!route.reportedReceiving) {
            route.sendControl();
        }
        if (frame.length > 0) {
            receivedCount++;
            receiver.received(route.server, frame);
        }
    }

    /// Counts a datagram that cannot be sent as dropped.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        droppedCount++;
    }

    /// Returns the number of servers that are reachable by UDP, and the datagram counts.
    public Map<String, Long> status() {
        var status = new LinkedHashMap<String, Long>();
        status.put(
                "servers", routes.values().stream().filter(route -> route.peerIsReceiving).count());
        status.put("sent", sentCount);
        status.put("received", receivedCount);
        status.put("dropped", droppedCount);
        return status;
    }
}
