package dev.ironwright.runtime.internal.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.KeyValueClient;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.ByteToMessageDecoder;

import org.jspecify.annotations.Nullable;

import java.net.ProtocolException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Executes the commands of one Redis connection, on the thread of the store's client.
///
/// Pipelined commands run one at a time, because the cluster may reorder concurrent requests.
final class RedisConnection extends ChannelInboundHandlerAdapter {

    static final int TIMEOUT_SECONDS = 15;

    /// Reading pauses when this many bytes are queued behind the current command.
    private static final int READ_AHEAD_BYTES = 1 << 16;

    private static final int MAX_COMMAND_NAME_BYTES = 64;

    private final Channel channel;
    private final KeyValueClient store;
    private final RedisParser parser = new RedisParser();
    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private @Nullable CompletableFuture<?> pendingReply;
    private int secondsWaited;
    private boolean isProcessing;
    private boolean hasInputEnded;
    private boolean isClosing;

    RedisConnection(Channel channel, KeyValueClient store) {
        this.channel = channel;
        this.store = store;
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
        return !isClosing && pendingReply == null && channel.isWritable();
    }

    private void processInput() {
        if (isProcessing) {
            return;
        }
        isProcessing = true;
        try {
            while (canRunNextCommand() && input.isReadable()) {
                var command = parser.nextCommand(input);
                if (command == null) {
                    break;
                }
                if (!command.isEmpty()) {
                    execute(command);
                }
            }
        } catch (ProtocolException e) {
            sendFinalReply("-ERR Protocol error: " + e.getMessage());
        }
        isProcessing = false;
        if (isClosing || !input.isReadable()) {
            input.release();
            input = Unpooled.EMPTY_BUFFER;
        } else {
            input.discardSomeReadBytes();
        }
        if (hasInputEnded && (isClosing || canRunNextCommand())) {
            channel.write(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
        channel.config()
                .setAutoRead(canRunNextCommand() || input.readableBytes() < READ_AHEAD_BYTES);
        channel.flush();
    }

    private void execute(List<byte[]> command) {
        var commandName = lowerCaseText(command.getFirst());
        int argumentCount = command.size() - 1;
        if (!isValidArgumentCount(commandName, argumentCount)) {
            writeLine("-ERR wrong number of arguments for '" + commandName + "' command");
            return;
        }
        switch (commandName) {
            case "get" ->
                    replyWhenComplete(
                            store.get(command.get(1)),
                            value ->
                                    value.ifPresentOrElse(
                                            this::writeBulkString, () -> writeLine("$-1")));
            case "set" -> {
                if (argumentCount == 2) {
                    replyWhenComplete(
                            store.set(command.get(1), command.get(2)), _ -> writeLine("+OK"));
                } else {
                    writeLine("-ERR SET options are not supported; use SET key value");
                }
            }
            case "del" -> deleteKeysFrom(command, 1, 0);
            case "ping", "echo" -> {
                if (argumentCount == 0) {
                    writeLine("+PONG");
                } else {
                    writeBulkString(command.get(1));
                }
            }
            case "select" -> {
                if (lowerCaseText(command.get(1)).equals("0")) {
                    writeLine("+OK");
                } else {
                    sendFinalReply("-ERR DB index is out of range; use database 0");
                }
            }
            case "quit" -> sendFinalReply("+OK");
            // The commands that follow these must not be executed.
            case "multi" ->
                    sendFinalReply(
                            "-ERR transactions are not supported; send commands without MULTI");
            case "post", "host:" ->
                    sendFinalReply("-ERR this port does not serve HTTP; use a Redis client");
            default ->
                    writeLine(
                            "-ERR unknown command '"
                                    + commandName
                                    + "'; use GET, SET, DEL or PING");
        }
    }

    private static String lowerCaseText(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, MAX_COMMAND_NAME_BYTES), UTF_8)
                .toLowerCase(Locale.ROOT);
    }

    private static boolean isValidArgumentCount(String commandName, int argumentCount) {
        return switch (commandName) {
            case "get", "echo", "select" -> argumentCount == 1;
            case "set" -> argumentCount >= 2;
            case "del" -> argumentCount >= 1;
            case "ping" -> argumentCount <= 1;
            default -> true;
        };
    }

    private void deleteKeysFrom(List<byte[]> command, int keyIndex, int deletedCount) {
        if (keyIndex == command.size()) {
            writeLine(":" + deletedCount);
        } else {
            replyWhenComplete(
                    store.delete(command.get(keyIndex)),
                    keyExisted ->
                            deleteKeysFrom(
                                    command,
                                    keyIndex + 1,
                                    keyExisted ? deletedCount + 1 : deletedCount));
        }
    }

    private <T> void replyWhenComplete(
            CompletableFuture<T> responseFuture, Consumer<T> replyWriter) {
        pendingReply = responseFuture;
        secondsWaited = 0;
        var _ =
                responseFuture.whenComplete((result, failure) -> {
                    pendingReply = null;
                    if (isClosing) {
                        return;
                    }
                    if (failure == null) {
                        replyWriter.accept(result);
                    } else {
                        writeLine(
                                "-ERR "
                                        + Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage());
                    }
                    processInput();
                });
    }

    private void writeLine(String text) {
        writeWithCrlf(
                channel.alloc()
                        .ioBuffer(text.length() + 2)
                        .writeBytes(text.replace('\r', ' ').replace('\n', ' ').getBytes(UTF_8)));
    }

    private void writeBulkString(byte[] value) {
        writeLine("$" + value.length);
        writeWithCrlf(channel.alloc().ioBuffer(value.length + 2).writeBytes(value));
    }

    private void writeWithCrlf(ByteBuf line) {
        var _ = channel.write(line.writeByte('\r').writeByte('\n'), channel.voidPromise());
    }

    /// Sends a reply and shuts down the connection's output. The socket stays open for a while
    /// and discards input, because closing it with unread input would reset the connection,
    /// and the client could lose the reply.
    private void sendFinalReply(String reply) {
        stopProcessing();
        writeLine(reply);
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
        secondsWaited = 0;
        if (pendingReply != null) {
            pendingReply.cancel(false);
        }
    }

    /// Enforces the timeout. Called once a second.
    void tick() {
        if (++secondsWaited <= TIMEOUT_SECONDS) {
            return;
        }
        if (isClosing) {
            var _ = channel.close();
        } else if (pendingReply != null) {
            // Later commands could overtake this one, so the connection ends here.
            sendFinalReply(
                    "-ERR the cluster did not respond, and the command may still take effect; check"
                            + " that enough servers are running");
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
        var _ = channel.close();
    }
}
