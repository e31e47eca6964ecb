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

    /// Longer frames go by TCP. With all headers this fits a packet of any usual network.
    static final int MOST_BYTES = 1400;

    /// Marks a frame over TCP that is for this class, in place of a client's number.
    public static final int CONTROL = -2;

    private static final int HEAD = Long.BYTES + Integer.BYTES;
    private static final int TRY_MILLIS = 500;
    private static final byte[] NOTHING = {};

    private final Receiver receiver;
    private final Channel channel;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Route> bySecret = new HashMap<>();
    private final Map<Connection, Route> routes = new HashMap<>();
    private Map<HostName, InetSocketAddress> addresses = Map.of();
    private long sent;
    private long received;
    private long dropped;

    /// Handles frames received over UDP.
    public interface Receiver {
        void received(HostName source, byte[] frame);
    }

    /// The tokens and UDP reachability for one peer.
    private static final class Route {
        private final Connection connection;
        private final HostName server;
        private final long secret;
        private long othersSecret;
        private boolean isKnown;

        /// Whether datagrams have come since the last try, and what the other was told of it.
        private boolean hears;

        private boolean saidSo;

        /// Whether the other hears datagrams.
        private boolean isOpen;

        Route(Connection connection, HostName server, long secret) {
            this.connection = connection;
            this.server = server;
            this.secret = secret;
        }

        /// Sends this side's token and reachability over TCP.
        void tell() {
            saidSo = hears;
            var text =
                    ByteBuffer.allocate(Long.BYTES + 1).putLong(secret).put((byte) (hears ? 1 : 0));
            connection.send(CONTROL, text.array());
            connection.flush();
        }
    }

    /// Receives datagrams from now on.
    ///
    /// @param address the one at which the server listens for connections
    /// @throws IOException when another program has this port
    public Datagrams(Endpoint endpoint, InetSocketAddress address, Receiver receiver)
            throws IOException {
        this.receiver = receiver;
        channel = endpoint.receive(address, this);
        var _ =
                endpoint.loop()
                        .scheduleWithFixedDelay(
                                () -> List.copyOf(routes.values()).forEach(this::tryAgain),
                                TRY_MILLIS,
                                TRY_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    /// Sends datagrams to these addresses from now on.
    public void start(Map<HostName, InetSocketAddress> servers) {
        addresses = servers;
    }

    /// There is a new connection to a server.
    public void add(Connection connection, HostName server) {
        var route = new Route(connection, server, random.nextLong());
        routes.put(connection, route);
        bySecret.put(route.secret, route);
        route.tell();
    }

    public void remove(Connection connection) {
        var route = routes.remove(connection);
        if (route != null) {
            bySecret.remove(route.secret);
        }
    }

    private void tryAgain(Route route) {
        route.tell();
        route.hears = false;
        write(route, NOTHING);
        channel.flush();
    }

    /// The other server said something by [Route#tell].
    public void told(Connection connection, byte[] text) throws RefusedException {
        var route = routes.get(connection);
        if (route == null || text.length != Long.BYTES + 1) {
            throw new RefusedException(
                    CloseReason.BAD_FRAME, "received a malformed UDP control frame");
        }
        route.othersSecret = ByteBuffer.wrap(text).getLong();
        route.isOpen = text[Long.BYTES] == 1;
        if (!route.isKnown) {
            route.isKnown = true;
            write(route, NOTHING);
            channel.flush();
        }
    }

    /// Sends a frame with the next flush, unless it has to go by TCP.
    public boolean send(Connection connection, byte[] frame) {
        if (frame.length > MOST_BYTES || !channel.isWritable()) {
            return false;
        }
        var route = routes.get(connection);
        if (route == null || !route.isOpen) {
            return false;
        }
        write(route, frame);
        sent++;
        return true;
    }

    private void write(Route route, byte[] frame) {
        var address = addresses.get(route.server);
        if (route.isKnown && address != null && !address.isUnresolved()) {
            var bytes =
                    channel.alloc()
                            .directBuffer(HEAD + frame.length)
                            .writeLong(route.othersSecret)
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
        var route = in.readableBytes() < HEAD ? null : bySecret.get(in.readLong());
        if (route == null) {
            dropped++;
            return;
        }
        int checksum = in.readInt();
        var frame = new byte[in.readableBytes()];
        in.readBytes(frame);
        if (checksum != checksum(frame)) {
            dropped++;
            return;
        }
        route.hears = true;
        if (!route.saidSo) {
            route.tell();
        }
        if (frame.length > 0) {
            received++;
            receiver.received(route.server, frame);
        }
    }

    /// A datagram that cannot be sent is lost, as on its way.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        dropped++;
    }

    /// To how many servers short frames go by UDP now, and how many datagrams there were.
    public Map<String, Long> status() {
        var status = new LinkedHashMap<String, Long>();
        status.put("servers", routes.values().stream().filter(route -> route.isOpen).count());
        status.put("sent", sent);
        status.put("received", received);
        status.put("dropped", dropped);
        return status;
    }
}
