package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;

import java.util.concurrent.atomic.AtomicInteger;

/// Runs a connection's system calls and TLS on an I/O thread. The [Connection] itself stays
/// confined to the host's thread, to which this handler forwards all events.
final class OffloadedSocket extends ChannelInboundHandlerAdapter {

    /// Reading pauses while the host's thread is this many buffers behind.
    private static final int MAX_PENDING_BUFFERS = 16;

    private final Connection connection;
    private final EventLoop hostLoop;
    private final AtomicInteger pendingBufferCount = new AtomicInteger();

    private OffloadedSocket(Connection connection, EventLoop hostLoop) {
        this.connection = connection;
        this.hostLoop = hostLoop;
    }

    /// Moves a connection's socket from the current thread to another.
    static void moveToIoThread(Connection connection, EventLoop ioLoop) {
        var channel = connection.channel();
        var handler = new OffloadedSocket(connection, channel.eventLoop());
        // The listener runs in the task that deregisters, so no write finds the channel between
        // the two threads.
        channel.deregister()
                .addListener(_ -> {
                    if (channel.isActive()) {
                        channel.pipeline().replace(connection, "offloaded", handler);
                        ioLoop.register(channel)
                                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
                    }
                });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        if (pendingBufferCount.incrementAndGet() >= MAX_PENDING_BUFFERS) {
            context.channel().config().setAutoRead(false);
        }
        hostLoop.execute(() -> {
            try {
                connection.channelRead(context, bytes);
            } catch (RuntimeException e) {
                connection.exceptionCaught(context, e);
            }
            if (pendingBufferCount.getAndDecrement() == MAX_PENDING_BUFFERS) {
                context.executor().execute(() -> context.channel().config().setAutoRead(true));
            }
        });
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        hostLoop.execute(() -> connection.channelWritabilityChanged(context));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        hostLoop.execute(() -> connection.channelInactive(context));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        hostLoop.execute(() -> connection.exceptionCaught(context, cause));
    }
}
