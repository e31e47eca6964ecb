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
public final class UdpFrameChannel extends SimpleChannelInboundHandler<DatagramPacket> {

    /// The largest frame that is sent by UDP. With all headers, it fits in a typical MTU.
    static final int MAX_FRAME_BYTES = 1400;

    /// Takes the place of the client number in a TCP frame that carries UDP control data.
    public static final int CONTROL_CLIENT_ID = -2;

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int PROBE_INTERVAL_MILLIS = 500;
    private static final byte[] PROBE_FRAME = {};

    private final Receiver receiver;
    private final Channel channel;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Route> routesByToken = new HashMap<>();
    private final Map<Connection, Route> routes = new HashMap<>();
    private Map<HostName, InetSocketAddress> serverAddresses = Map.of();
    private long sentCount;
    private long receivedCount;
    private long droppedCount;

    /// Handles frames received over UDP.
    public interface Receiver {
        void onFrame(HostName source, byte[] frame);
    }

    /// The tokens and UDP reachability for one peer.
    private static final class Route {
        private final Connection connection;
        private final HostName server;
        private final long localToken;
        private long peerToken;
        private boolean hasPeerToken;

        /// Whether a datagram has arrived since the last probe, and the value last reported
        /// to the peer.
        private boolean isReceivingDatagrams;

        private boolean wasReportedReceiving;

        /// Whether the peer has reported that it receives datagrams.
        private boolean peerIsReceiving;

        Route(Connection connection, HostName server, long localToken) {
            this.connection = connection;
            this.server = server;
            this.localToken = localToken;
        }

        /// Sends this side's token and reachability over TCP.
        void sendControlFrame() {
            wasReportedReceiving = isReceivingDatagrams;
            var controlFrame =
                    ByteBuffer.allocate(Long.BYTES + 1)
                            .putLong(localToken)
                            .put((byte) (isReceivingDatagrams ? 1 : 0));
            connection.send(CONTROL_CLIENT_ID, controlFrame.array());
            connection.flush();
        }
    }

    /// Binds the UDP port and starts receiving.
    ///
    /// @param address the server's TCP address
    /// @throws IOException if the port is in use
    public UdpFrameChannel(Endpoint endpoint, InetSocketAddress address, Receiver receiver)
            throws IOException {
        this.receiver = receiver;
        channel = endpoint.bindDatagrams(address, this);
        var _ =
                endpoint.loop()
                        .scheduleWithFixedDelay(
                                () -> List.copyOf(routes.values()).forEach(this::sendProbe),
                                PROBE_INTERVAL_MILLIS,
                                PROBE_INTERVAL_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    /// Sends datagrams to these addresses from now on.
    public void setServerAddresses(Map<HostName, InetSocketAddress> newAddresses) {
        serverAddresses = newAddresses;
    }

    /// Registers a new connection to a server.
    public void addRoute(Connection connection, HostName server) {
        var route = new Route(connection, server, random.nextLong());
        routes.put(connection, route);
        routesByToken.put(route.localToken, route);
        route.sendControlFrame();
    }

    public void removeRoute(Connection connection) {
        var route = routes.remove(connection);
        if (route != null) {
            routesByToken.remove(route.localToken);
        }
    }

    private void sendProbe(Route route) {
        route.sendControlFrame();
        route.isReceivingDatagrams = false;
        writeDatagram(route, PROBE_FRAME);
        channel.flush();
    }

    /// Handles a control frame from the peer's [Route#sendControlFrame].
    public void receiveControlFrame(Connection connection, byte[] controlFrame)
            throws PeerRejectedException {
        var route = routes.get(connection);
        if (route == null || controlFrame.length != Long.BYTES + 1) {
            throw new PeerRejectedException(
                    CloseReason.BAD_FRAME, "received a malformed UDP control frame");
        }
        route.peerToken = ByteBuffer.wrap(controlFrame).getLong();
        route.peerIsReceiving = controlFrame[Long.BYTES] == 1;
        if (!route.hasPeerToken) {
            route.hasPeerToken = true;
            writeDatagram(route, PROBE_FRAME);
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
        writeDatagram(route, frame);
        sentCount++;
        return true;
    }

    private void writeDatagram(Route route, byte[] frame) {
        var address = serverAddresses.get(route.server);
        if (route.hasPeerToken && address != null && !address.isUnresolved()) {
            var datagramBytes =
                    channel.alloc()
                            .directBuffer(HEADER_BYTES + frame.length)
                            .writeLong(route.peerToken)
                            .writeInt(checksum(frame))
                            .writeBytes(frame);
            var _ =
                    channel.write(
                            new DatagramPacket(datagramBytes, address), channel.voidPromise());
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
        var route = in.readableBytes() < HEADER_BYTES ? null : routesByToken.get(in.readLong());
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
        route.isReceivingDatagrams = true;
        if (!route.wasReportedReceiving) {
            route.sendControlFrame();
        }
        if (frame.length > 0) {
            receivedCount++;
            receiver.onFrame(route.server, frame);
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
