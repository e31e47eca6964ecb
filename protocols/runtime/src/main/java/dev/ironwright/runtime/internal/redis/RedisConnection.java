package dev.ironwright.runtime.internal.redis;

import dev.ironwright.runtime.Client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ProtocolException;

/// Reads the commands of one Redis connection, on the thread of the cluster's client.
///
/// Pipelined commands run one at a time, because the cluster may reorder concurrent requests.
/// Only `QUIT` and input that is not the Redis protocol close the connection: clients reconnect
/// and resend unanswered commands, which could repeat a write or split a transaction.
final class RedisConnection extends ChannelInboundHandlerAdapter {

    /// Reading pauses when this many bytes are queued behind the current command.
    private static final int READ_AHEAD_BYTES = 1 << 16;

    private static final int LINGER_SECONDS = 15;

    private static final String BUFFERS_FULL =
            "OOM the server's buffers are full, so the command was not executed; retry later";
    private static final String BEHIND_TIMEOUT =
            "ERR an earlier command timed out, so this one was not executed; send it again";

    private static final String STOPPING =
            "ERR the server is stopping, so the command was not executed; use another server";

    private final Channel channel;
    private final BufferBudget budget;
    private final ReplyWriter replies;
    private final ClusterRequests cluster;
    private final RedisSession session;
    private final RedisParser parser;
    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private long chargedBytes;
    private int secondsClosing;
    private boolean isProcessing;
    private boolean isAwaitingDrain;
    private boolean hasInputEnded;
    private boolean isClosing;
    private boolean isServerStopping;

    /// The buffered commands could overtake one that timed out.
    private boolean isBehindTimeout;

    RedisConnection(
            Channel channel, Client client, boolean supportsTransactions, BufferBudget budget) {
        this.channel = channel;
        this.budget = budget;
        replies = new ReplyWriter(channel);
        cluster = new ClusterRequests(client, supportsTransactions, replies, this::processInput);
        session = new RedisSession(replies, cluster);
        parser = new RedisParser(session::reject);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        if (isClosing) {
            bytes.release();
            return;
        }
        input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(channel.alloc(), input, bytes);
        processInput();
    }

    private boolean canRunNextCommand() {
        return !isClosing
                && !cluster.isPending()
                && channel.isWritable()
                && budget.allowsGrowth(unsentBytes());
    }

    private long unsentBytes() {
        var buffer = channel.unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }

    private void processInput() {
        if (isProcessing) {
            return;
        }
        isProcessing = true;
        try {
            runCommands();
        } catch (ProtocolException e) {
            sendFinalReply("-ERR Protocol error: " + e.getMessage());
        }
        isProcessing = false;
        if (isClosing || !input.isReadable()) {
            input.release();
            input = Unpooled.EMPTY_BUFFER;
        } else if (input.readerIndex() > Math.max(READ_AHEAD_BYTES, input.readableBytes())) {
            // A few unread bytes must not retain the buffer of a large command.
            var unreadBytes = input.copy();
            input.release();
            input = unreadBytes;
        } else {
            input.discardSomeReadBytes();
        }
        if (hasInputEnded && (isClosing || canRunNextCommand())) {
            channel.write(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
        boolean isReady = canRunNextCommand();
        channel.config().setAutoRead(isReady || input.readableBytes() < READ_AHEAD_BYTES);
        if (unsentBytes() > BufferBudget.ALLOWANCE_BYTES) {
            resumeWhenDrained();
        }
        channel.flush();
        updateBudget();
    }

    private void runCommands() throws ProtocolException {
        while (canRunNextCommand()) {
            var words = input.isReadable() ? parser.nextCommand(input) : null;
            if (words == null) {
                isBehindTimeout = false;
                if (!budget.allowsGrowth(parser.retainedBytes() + input.readableBytes())) {
                    parser.skipCommand(BUFFERS_FULL);
                }
                return;
            }
            if (!words.isEmpty()) {
                execute(new RedisCommand(words));
            }
        }
    }

    private void execute(RedisCommand command) {
        switch (command.name()) {
            case "quit" -> sendFinalReply("+OK");
            // The body of an HTTP request must not be executed.
            case "post", "host:" ->
                    sendFinalReply("-ERR this port does not serve HTTP; use a Redis client");
            default -> session.handle(command, temporaryError());
        }
    }

    void rejectFurtherCommands() {
        isServerStopping = true;
    }

    /// Returns true if every command that has started has been answered.
    boolean isIdle() {
        return !cluster.isPending() && unsentBytes() == 0;
    }

    private @Nullable String temporaryError() {
        if (isServerStopping) {
            return STOPPING;
        }
        if (isBehindTimeout) {
            return BEHIND_TIMEOUT;
        }
        return budget.allowsGrowth(session.queuedBytes()) ? null : BUFFERS_FULL;
    }

    private void resumeWhenDrained() {
        if (!isAwaitingDrain && !isClosing) {
            isAwaitingDrain = true;
            channel.write(Unpooled.EMPTY_BUFFER)
                    .addListener(_ -> {
                        isAwaitingDrain = false;
                        channel.eventLoop().execute(this::processInput);
                    });
        }
    }

    private void updateBudget() {
        long commandBytes = parser.retainedBytes() + session.queuedBytes() + cluster.pendingBytes();
        long heldBytes =
                channel.isOpen() ? input.readableBytes() + commandBytes + unsentBytes() : 0;
        budget.add(heldBytes - chargedBytes);
        chargedBytes = heldBytes;
    }

    /// Sends a reply and shuts down the connection's output. The socket stays open for a while
    /// and discards input, because closing it with unread input would reset the connection,
    /// and the client could lose the reply.
    private void sendFinalReply(String reply) {
        stopProcessing();
        replies.line(reply);
        channel.write(Unpooled.EMPTY_BUFFER)
                .addListener(_ -> {
                    var _ =
                            channel instanceof DuplexChannel socket
                                    ? socket.shutdownOutput()
                                    : channel.close();
                });
    }

    private void stopProcessing() {
        isClosing = true;
        cluster.cancel();
    }

    /// Enforces the timeouts, and resumes if others have freed the budget. Called once a second.
    void tick() {
        if (isClosing) {
            if (++secondsClosing > LINGER_SECONDS) {
                var _ = channel.close();
            }
            return;
        }
        isBehindTimeout |= cluster.tick();
        if (isBehindTimeout || isAwaitingDrain) {
            processInput();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            channel.eventLoop().execute(this::processInput);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            hasInputEnded = true;
            processInput();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopProcessing();
        processInput();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            // Neither the network nor TLS failed, so this is a defect. Netty logs it.
            context.fireExceptionCaught(cause);
        }
        var _ = channel.close();
    }
}
