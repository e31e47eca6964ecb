package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;

import javax.net.ssl.SSLException;

/// An inbound or outbound TCP connection. Both sides send a [Greeting], then frames and
/// heartbeats.
public final class Connection extends ChannelInboundHandlerAdapter {

    /// The interval at which [#tick] must be called.
    static final int TICK_MILLIS = 500;

    private static final int GREETING_TIMEOUT_TICKS = 20;
    private static final int HEARTBEAT_TIMEOUT_TICKS = 10;

    /// Marks a heartbeat, which may also turn replies off or on.
    private static final int HEARTBEAT_CLIENT_ID = -1;

    private static final byte[] EMPTY_FRAME = {};
    private static final byte[] REPLIES_ON_FRAME = {0};
    private static final byte[] REPLIES_OFF_FRAME = {1};

    /// After this many redundant replies in a row, a client turns the server's replies off.
    private static final int MAX_REDUNDANT_REPLIES = 100;

    /// Handles a connection's events, on the event loop.
    public interface EventHandler {

        /// Validates the peer's greeting and returns the maximum frame size to accept from it.
        ///
        /// @throws PeerRejectedException to reject the peer
        int onGreeting(Connection connection, Greeting greeting) throws PeerRejectedException;

        /// Handles a received frame.
        ///
        /// @param clientId the number of the client session that sent the frame or is to
        ///     receive it
        void onFrame(Connection connection, int clientId, byte[] frame)
                throws PeerRejectedException;

        /// Called exactly once when an opened connection closes.
        void onClosed(Connection connection, CloseReason reason, String closeDetail);
    }

    private final Channel channel;
    private final EventHandler eventHandler;
    private final FrameReader reader = new FrameReader(Greeting.MAX_BYTES);
    private final SendQueue sendQueue;
    private @Nullable Greeting peerGreeting;
    private boolean isAccepted;
    private @Nullable CloseReason closeReason;
    private String closeDetail = "";
    private boolean receivedSinceTick;
    private boolean sentSinceTick;
    private boolean needsFlush;
    private int tickCount;
    private int ticksSinceReceive;

    /// Consecutive redundant replies since the last request or useful reply.
    private int redundantReplyCount;

    private boolean repliesDisabled;

    /// The ticks and the received bytes since the socket last accepted output.
    private int blockedTicks;

    private long bytesReceivedWhileBlocked;

    /// @param queueLimitBytes the capacity of the send queue, in bytes
    public Connection(Channel channel, EventHandler eventHandler, int queueLimitBytes) {
        this.channel = channel;
        this.eventHandler = eventHandler;
        sendQueue = new SendQueue(channel, queueLimitBytes);
    }

    public Channel channel() {
        return channel;
    }

    /// Returns the peer's greeting, or null until it arrives.
    public @Nullable Greeting peerGreeting() {
        return peerGreeting;
    }

    public boolean isAccepted() {
        return isAccepted;
    }

    /// Returns whether a frame was queued since the last flush.
    public boolean needsFlush() {
        return needsFlush;
    }

    /// Returns true if the client has turned replies off and sent no request since. This saves
    /// work when every server replies but clients use only the first reply.
    public boolean repliesDisabled() {
        return repliesDisabled;
    }

    /// Records whether a reply was needed, and turns the server's replies off or on
    /// accordingly.
    public void recordReply(boolean wasReplyUseful) {
        if (!wasReplyUseful) {
            redundantReplyCount++;
        }
        if (wasReplyUseful
                ? redundantReplyCount >= MAX_REDUNDANT_REPLIES
                : redundantReplyCount == MAX_REDUNDANT_REPLIES) {
            send(HEARTBEAT_CLIENT_ID, wasReplyUseful ? REPLIES_ON_FRAME : REPLIES_OFF_FRAME);
            flush();
        }
        if (wasReplyUseful) {
            redundantReplyCount = 0;
        }
    }

    /// Queues a frame for the next flush. Returns false if it was dropped.
    public boolean send(int clientId, byte[] frame) {
        if (clientId != HEARTBEAT_CLIENT_ID) {
            redundantReplyCount = 0;
        }
        sentSinceTick = true;
        needsFlush = true;
        return closeReason == null && sendQueue.add(clientId, frame);
    }

    SendQueue sendQueue() {
        return sendQueue;
    }

    /// Returns whether a frame for this session is waiting for the socket.
    public boolean hasQueuedFrame(int clientId) {
        return sendQueue.contains(clientId);
    }

    /// Returns whether the peer has read nothing for as long as the heartbeat timeout.
    boolean isStalled() {
        return blockedTicks > HEARTBEAT_TIMEOUT_TICKS;
    }

    long bytesReceivedWhileBlocked() {
        return bytesReceivedWhileBlocked;
    }

    public void flush() {
        needsFlush = false;
        if (channel.isWritable()) {
            blockedTicks = 0;
            bytesReceivedWhileBlocked = 0;
        }
        if (closeReason == null) {
            sendQueue.flush();
        }
    }

    /// Enforces the timeouts, and sends a heartbeat if the connection is idle.
    void tick() {
        tickCount++;
        blockedTicks = channel.isWritable() ? 0 : blockedTicks + 1;
        ticksSinceReceive = receivedSinceTick ? 0 : ticksSinceReceive + 1;
        receivedSinceTick = false;
        if (!isAccepted && tickCount > GREETING_TIMEOUT_TICKS) {
            close(CloseReason.NO_HELLO, "timed out waiting for the peer's greeting");
        } else if (ticksSinceReceive > HEARTBEAT_TIMEOUT_TICKS) {
            close(CloseReason.SILENT, "timed out waiting for the peer's heartbeat");
        } else if (isAccepted && !sentSinceTick) {
            send(HEARTBEAT_CLIENT_ID, EMPTY_FRAME);
            flush();
        }
        sentSinceTick = false;
    }

    public void close(CloseReason reason, String detail) {
        if (closeReason == null) {
            closeReason = reason;
            closeDetail = detail;
            sendQueue.clear();
            var _ = channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var in = (ByteBuf) message;
        receivedSinceTick = true;
        if (sendQueue.waitingBytes() > 0) {
            bytesReceivedWhileBlocked += in.readableBytes();
        }
        try {
            while (closeReason == null) {
                var frame = reader.readFrame(in);
                if (frame == null) {
                    return;
                }
                handleFrame(reader.clientId(), frame);
            }
        } catch (PeerRejectedException e) {
            rejectPeer(e);
        } finally {
            in.release();
        }
    }

    private void handleFrame(int clientId, byte[] frame) throws PeerRejectedException {
        if (peerGreeting == null) {
            var greeting = Greeting.read(frame);
            peerGreeting = greeting;
            reader.setMaxFrameBytes(eventHandler.onGreeting(this, greeting));
            isAccepted = true;
        } else if (clientId != HEARTBEAT_CLIENT_ID) {
            repliesDisabled = false;
            eventHandler.onFrame(this, clientId, frame);
        } else if (frame.length > 0) {
            repliesDisabled = Arrays.equals(frame, REPLIES_OFF_FRAME);
        }
    }

    private void rejectPeer(PeerRejectedException e) {
        if (!isAccepted && e.reason() != CloseReason.REFUSED_BY_PEER) {
            send(0, Greeting.encodeRejection(String.valueOf(e.getMessage())));
            flush();
        }
        close(e.reason(), String.valueOf(e.getMessage()));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            flush();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        var hint =
                peerGreeting == null ? " before its greeting; the tls.* settings may differ" : "";
        close(CloseReason.BY_PEER, "closed by the peer" + hint);
        sendQueue.clear();
        eventHandler.onClosed(
                this, closeReason == null ? CloseReason.BY_PEER : closeReason, closeDetail);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var errorMessage = String.valueOf(cause.getMessage());
        if (hasCause(cause, SSLException.class)) {
            close(CloseReason.CERTIFICATE, Tls.describeFailure(cause));
        } else {
            close(
                    cause instanceof IOException ? CloseReason.BROKEN : CloseReason.BAD_FRAME,
                    errorMessage);
        }
    }

    private static boolean hasCause(Throwable throwable, Class<? extends Throwable> causeType) {
        for (@Nullable Throwable cause = throwable; cause != null; cause = cause.getCause()) {
            if (causeType.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
