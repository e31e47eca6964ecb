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
    private static final int HEARTBEAT = -1;

    private static final byte[] EMPTY = {};
    private static final byte[] REPLIES_ON = {0};
    private static final byte[] REPLIES_OFF = {1};

    /// After this many redundant replies in a row, a client turns the server's replies off.
    private static final int MAX_REDUNDANT_REPLIES = 100;

    /// Handles a connection's events, on the event loop.
    public interface Owner {

        /// Validates the peer's greeting and returns the maximum frame size to accept from it.
        ///
        /// @throws RefusedException to reject the peer
        int greeted(Connection connection, Greeting greeting) throws RefusedException;

        /// Handles a received frame.
        ///
        /// @param client the number of the client session that sent the frame or is to
        ///     receive it
        void received(Connection connection, int client, byte[] frame) throws RefusedException;

        /// Called exactly once when an opened connection closes.
        void closed(Connection connection, CloseReason reason, String detail);
    }

    private final Channel channel;
    private final Owner owner;
    private final FrameReader reader = new FrameReader(Greeting.MAX_BYTES);
    private final SendQueue queue;
    private @Nullable Greeting peer;
    private boolean isAccepted;
    private @Nullable CloseReason closeReason;
    private String detail = "";
    private boolean receivedSinceTick;
    private boolean sentSinceTick;
    private boolean needsFlush;
    private int ticks;
    private int silentTicks;

    /// Consecutive redundant replies since the last request or useful reply.
    private int redundantReplies;

    private boolean repliesDisabled;

    /// @param queueLimit the capacity of the send queue, in bytes
    public Connection(Channel channel, Owner owner, int queueLimit) {
        this.channel = channel;
        this.owner = owner;
        queue = new SendQueue(channel, queueLimit);
    }

    public Channel channel() {
        return channel;
    }

    /// Returns the peer's greeting, or null until it arrives.
    public @Nullable Greeting peer() {
        return peer;
    }

    public boolean isAccepted() {
        return isAccepted;
    }

    /// Returns whether a frame was queued since the last flush.
    public boolean isUnflushed() {
        return needsFlush;
    }

    /// Returns true if the client has turned replies off and sent no request since. This saves
    /// work when every server replies but clients use only the first reply.
    public boolean repliesDisabled() {
        return repliesDisabled;
    }

    /// Records whether a reply was needed, and turns the server's replies off or on
    /// accordingly.
    public void recordReply(boolean wasUseful) {
        if (!wasUseful) {
            redundantReplies++;
        }
        if (wasUseful
                ? redundantReplies >= MAX_REDUNDANT_REPLIES
                : redundantReplies == MAX_REDUNDANT_REPLIES) {
            send(HEARTBEAT, wasUseful ? REPLIES_ON : REPLIES_OFF);
            flush();
        }
        if (wasUseful) {
            redundantReplies = 0;
        }
    }

    /// Queues a frame for the next flush. Returns false if it was dropped.
    public boolean send(int client, byte[] frame) {
        if (client != HEARTBEAT) {
            redundantReplies = 0;
        }
        sentSinceTick = true;
        needsFlush = true;
        return closeReason == null && queue.add(client, frame);
    }

    public void flush() {
        needsFlush = false;
        if (closeReason == null) {
            queue.flush();
        }
    }

    /// Enforces the timeouts, and sends a heartbeat if the connection is idle.
    void tick() {
        ticks++;
        silentTicks = receivedSinceTick ? 0 : silentTicks + 1;
        receivedSinceTick = false;
        if (!isAccepted && ticks > GREETING_TIMEOUT_TICKS) {
            close(CloseReason.NO_HELLO, "timed out waiting for the peer's greeting");
        } else if (silentTicks > HEARTBEAT_TIMEOUT_TICKS) {
            close(CloseReason.SILENT, "timed out waiting for the peer's heartbeat");
        } else if (isAccepted && !sentSinceTick) {
            send(HEARTBEAT, EMPTY);
            flush();
        }
        sentSinceTick = false;
    }

    public void close(CloseReason reason, String description) {
        if (closeReason == null) {
            closeReason = reason;
            detail = description;
            queue.clear();
            var _ = channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var in = (ByteBuf) message;
        receivedSinceTick = true;
        try {
            while (closeReason == null) {
                var frame = reader.next(in);
                if (frame == null) {
                    return;
                }
                handleFrame(reader.client(), frame);
            }
        } catch (RefusedException e) {
            refuse(e);
        } finally {
            in.release();
        }
    }

    private void handleFrame(int client, byte[] frame) throws RefusedException {
        if (peer == null) {
            var greeting = Greeting.read(frame);
            peer = greeting;
            reader.limit(owner.greeted(this, greeting));
            isAccepted = true;
        } else if (client != HEARTBEAT) {
            repliesDisabled = false;
            owner.received(this, client, frame);
        } else if (frame.length > 0) {
            repliesDisabled = Arrays.equals(frame, REPLIES_OFF);
        }
    }

    private void refuse(RefusedException e) {
        if (!isAccepted && e.reason() != CloseReason.REFUSED_BY_PEER) {
            send(0, Greeting.refusal(String.valueOf(e.getMessage())));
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
        close(CloseReason.BY_PEER, "closed by the peer");
        queue.clear();
        owner.closed(this, closeReason == null ? CloseReason.BY_PEER : closeReason, detail);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var text = String.valueOf(cause.getMessage());
        if (hasCause(cause, SSLException.class)) {
            close(CloseReason.CERTIFICATE, text);
        } else {
            close(cause instanceof IOException ? CloseReason.BROKEN : CloseReason.BAD_FRAME, text);
        }
    }

    private static boolean hasCause(Throwable thrown, Class<? extends Throwable> type) {
        for (@Nullable Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
