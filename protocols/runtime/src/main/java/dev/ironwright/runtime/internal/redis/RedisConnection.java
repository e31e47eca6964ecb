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
    private static final int READ_AHEAD = 1 << 16;

    private static final int MAX_NAME = 64;

    private final Channel channel;
    private final KeyValueClient store;
    private final RedisParser parser = new RedisParser();
    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private @Nullable CompletableFuture<?> pendingReply;
    private int seconds;
    private boolean processing;
    private boolean inputEnded;
    private boolean isFinished;

    RedisConnection(Channel channel, KeyValueClient store) {
        this.channel = channel;
        this.store = store;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        if (isFinished) {
            bytes.release();
            return;
        }
        input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(channel.alloc(), input, bytes);
        process();
    }

    private boolean isReady() {
        return !isFinished && pendingReply == null && channel.isWritable();
    }

    private void process() {
        if (processing) {
            return;
        }
        processing = true;
        try {
            while (isReady() && input.isReadable()) {
                var command = parser.next(input);
                if (command == null) {
                    break;
                }
                if (!command.isEmpty()) {
                    execute(command);
                }
            }
        } catch (ProtocolException e) {
            finish("-ERR Protocol error: " + e.getMessage());
        }
        processing = false;
        if (isFinished || !input.isReadable()) {
            input.release();
            input = Unpooled.EMPTY_BUFFER;
        } else {
            input.discardSomeReadBytes();
        }
        if (inputEnded && (isFinished || isReady())) {
            channel.write(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
        channel.config().setAutoRead(isReady() || input.readableBytes() < READ_AHEAD);
        channel.flush();
    }

    private void execute(List<byte[]> command) {
        var name = lowerCaseText(command.getFirst());
        int count = command.size() - 1;
        if (!acceptsArguments(name, count)) {
            writeLine("-ERR wrong number of arguments for '" + name + "' command");
            return;
        }
        switch (name) {
            case "get" ->
                    await(
                            store.get(command.get(1)),
                            value ->
                                    value.ifPresentOrElse(
                                            this::writeBulkString, () -> writeLine("$-1")));
            case "set" -> {
                if (count == 2) {
                    await(store.set(command.get(1), command.get(2)), _ -> writeLine("+OK"));
                } else {
                    writeLine("-ERR SET options are not supported; use SET key value");
                }
            }
            case "del" -> delete(command, 1, 0);
            case "ping", "echo" -> {
                if (count == 0) {
                    writeLine("+PONG");
                } else {
                    writeBulkString(command.get(1));
                }
            }
            case "select" -> {
                if (lowerCaseText(command.get(1)).equals("0")) {
                    writeLine("+OK");
                } else {
                    finish("-ERR DB index is out of range; use database 0");
                }
            }
            case "quit" -> finish("+OK");
            // The commands that follow these must not be executed.
            case "multi" ->
                    finish("-ERR transactions are not supported; send commands without MULTI");
            case "post", "host:" ->
                    finish("-ERR this port does not serve HTTP; use a Redis client");
            default -> writeLine("-ERR unknown command '" + name + "'; use GET, SET, DEL or PING");
        }
    }

    private static String lowerCaseText(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, MAX_NAME), UTF_8)
                .toLowerCase(Locale.ROOT);
    }

    private static boolean acceptsArguments(String name, int count) {
        return switch (name) {
            case "get", "echo", "select" -> count == 1;
            case "set" -> count >= 2;
            case "del" -> count >= 1;
            case "ping" -> count <= 1;
            default -> true;
        };
    }

    private void delete(List<byte[]> command, int keyIndex, int deletedCount) {
        if (keyIndex == command.size()) {
            writeLine(":" + deletedCount);
        } else {
            await(
                    store.delete(command.get(keyIndex)),
                    existed ->
                            delete(
                                    command,
                                    keyIndex + 1,
                                    existed ? deletedCount + 1 : deletedCount));
        }
    }

    private <T> void await(CompletableFuture<T> request, Consumer<T> reply) {
        pendingReply = request;
        seconds = 0;
        var _ =
                request.whenComplete((result, failure) -> {
                    pendingReply = null;
                    if (isFinished) {
                        return;
                    }
                    if (failure == null) {
                        reply.accept(result);
                    } else {
                        writeLine(
                                "-ERR "
                                        + Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage());
                    }
                    process();
                });
    }

    private void writeLine(String text) {
        write(
                channel.alloc()
                        .ioBuffer(text.length() + 2)
                        .writeBytes(text.replace('\r', ' ').replace('\n', ' ').getBytes(UTF_8)));
    }

    private void writeBulkString(byte[] value) {
        writeLine("$" + value.length);
        write(channel.alloc().ioBuffer(value.length + 2).writeBytes(value));
    }

    private void write(ByteBuf line) {
        var _ = channel.write(line.writeByte('\r').writeByte('\n'), channel.voidPromise());
    }

    /// Sends a last reply. Input is then discarded for a while, because closing a socket with
    /// unread input resets it, and the client could lose the reply.
    private void finish(String reply) {
        stop();
        writeLine(reply);
        channel.write(Unpooled.EMPTY_BUFFER)
                .addListener(_ -> {
                    var _ =
                            channel instanceof DuplexChannel socket
                                    ? socket.shutdownOutput()
                                    : channel.close();
                });
    }

    private void stop() {
        isFinished = true;
        seconds = 0;
        if (pendingReply != null) {
            pendingReply.cancel(false);
        }
    }

    /// Enforces the timeout. Called once a second.
    void tick() {
        if (++seconds <= TIMEOUT_SECONDS) {
            return;
        }
        if (isFinished) {
            var _ = channel.close();
        } else if (pendingReply != null) {
            // Later commands could overtake this one, so the connection ends here.
            finish(
                    "-ERR the cluster did not respond, and the command may still take effect; check"
                            + " that enough servers are running");
            process();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            channel.eventLoop().execute(this::process);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            process();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stop();
        process();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = channel.close();
    }
}
