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

    /// How often [#tick] is to be called.
    static final int TICK_MILLIS = 500;

    private static final int TICKS_FOR_HELLO = 20;
    private static final int TICKS_OF_SILENCE = 10;

    /// Marks a heartbeat, which may also turn replies off or on.
    private static final int ALIVE = -1;

    private static final byte[] NOTHING = {};
    private static final byte[] WANTS_ANSWERS = {0};
    private static final byte[] WANTS_NOTHING = {1};

    /// After this many redundant replies in a row, a client turns the server's replies off.
    private static final int USELESS = 100;

    /// Handles a connection's events, on the event loop.
    public interface Owner {

        /// Validates the peer's greeting and returns the maximum frame size to accept from it.
        ///
        /// @throws RefusedException to reject the peer
        int greeted(Connection connection, Greeting hello) throws RefusedException;

        /// A frame came.
        ///
        /// @param client the number of the client that it is from or for
        void received(Connection connection, int client, byte[] frame) throws RefusedException;

        /// The connection is closed; called once for each that was opened.
        void closed(Connection connection, CloseReason why, String detail);
    }

    private final Channel channel;
    private final Owner owner;
    private final FrameReader reader = new FrameReader(Greeting.LIMIT);
    private final SendQueue queue;
    private @Nullable Greeting peer;
    private boolean accepted;
    private @Nullable CloseReason closing;
    private String detail = "";
    private boolean heard;
    private boolean sent;
    private boolean unflushed;
    private int ticks;
    private int silence;

    /// Consecutive redundant replies since the last request or useful reply.
    private int useless;

    private boolean wantsNothing;

    /// @param queueLimit how many bytes may wait for the other side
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
        return accepted;
    }

    /// True when something was sent since the last flush.
    public boolean isUnflushed() {
        return unflushed;
    }

    /// Returns true if the client has turned replies off and sent no request since. This saves
    /// work when every server replies but clients use only the first reply.
    public boolean wantsNothing() {
        return wantsNothing;
    }

    /// Records whether a reply was needed, and turns the server's replies off or on
    /// accordingly.
    public void heard(boolean useful) {
        if (!useful) {
            useless++;
        }
        if (useful ? useless >= USELESS : useless == USELESS) {
            send(ALIVE, useful ? WANTS_ANSWERS : WANTS_NOTHING);
            flush();
        }
        if (useful) {
            useless = 0;
        }
    }

    /// Queues a frame for the next flush. Returns false if it was dropped.
    public boolean send(int client, byte[] frame) {
        if (client != ALIVE) {
            useless = 0;
        }
        sent = true;
        unflushed = true;
        return closing == null && queue.add(client, frame);
    }

    public void flush() {
        unflushed = false;
        if (closing == null) {
            queue.flush();
        }
    }

    /// Enforces the timeouts, and sends a heartbeat if the connection is idle.
    void tick() {
        ticks++;
        silence = heard ? 0 : silence + 1;
        heard = false;
        if (!accepted && ticks > TICKS_FOR_HELLO) {
            close(CloseReason.NO_HELLO, "timed out waiting for the peer's greeting");
        } else if (silence > TICKS_OF_SILENCE) {
            close(CloseReason.SILENT, "timed out waiting for the peer's heartbeat");
        } else if (accepted && !sent) {
            send(ALIVE, NOTHING);
            flush();
        }
        sent = false;
    }

    public void close(CloseReason why, String because) {
        if (closing == null) {
            closing = why;
            detail = because;
            queue.clear();
            var _ = channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var in = (ByteBuf) message;
        heard = true;
        try {
            while (closing == null) {
                var frame = reader.next(in);
                if (frame == null) {
                    return;
                }
                take(reader.client(), frame);
            }
        } catch (RefusedException e) {
            refuse(e);
        } finally {
            in.release();
        }
    }

    private void take(int client, byte[] frame) throws RefusedException {
        if (peer == null) {
            var hello = Greeting.read(frame);
            peer = hello;
            reader.limit(owner.greeted(this, hello));
            accepted = true;
        } else if (client != ALIVE) {
            wantsNothing = false;
            owner.received(this, client, frame);
        } else if (frame.length > 0) {
            wantsNothing = Arrays.equals(frame, WANTS_NOTHING);
        }
    }

    private void refuse(RefusedException e) {
        if (!accepted && e.closing() != CloseReason.REFUSED_BY_PEER) {
            send(0, Greeting.refusal(String.valueOf(e.getMessage())));
            flush();
        }
        close(e.closing(), String.valueOf(e.getMessage()));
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
        owner.closed(this, closing == null ? CloseReason.BY_PEER : closing, detail);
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
