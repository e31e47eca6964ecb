package dev.ironwright.runtime.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

final class HalfClosedSocketTest {

    /// More than the socket buffers hold, so the server must wait until it can write again.
    private static final int REPLY_BYTES = 1 << 24;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientThatHasFinishedSendingReceivesTheWholeReply(boolean resumesReading)
            throws IOException {
        try (var endpoint = new Endpoint("server", Optional.empty());
                var socket = new Socket()) {
            socket.setReceiveBufferSize(1 << 16);
            socket.setSoTimeout(60_000);
            socket.connect(
                    endpoint.listen(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                            channel -> {
                                channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
                                return new LateReply(resumesReading);
                            }));
            socket.shutdownOutput();
            assertEquals(REPLY_BYTES, socket.getInputStream().readAllBytes().length);
        }
    }

    /// Replies after a moment in which the socket waited neither to read nor to write.
    private static final class LateReply extends ChannelInboundHandlerAdapter {
        private final boolean resumesReading;

        LateReply(boolean resumesReading) {
            this.resumesReading = resumesReading;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                context.channel().config().setAutoRead(false);
                context.executor().execute(() -> reply(context));
            }
        }

        private void reply(ChannelHandlerContext context) {
            context.channel().config().setAutoRead(resumesReading);
            context.writeAndFlush(Unpooled.wrappedBuffer(new byte[REPLY_BYTES]))
                    .addListener(ChannelFutureListener.CLOSE);
        }
    }
}
