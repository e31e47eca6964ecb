package dev.ironwright.runtime.internal.net;

import io.netty.channel.ChannelFuture;
import io.netty.util.NetUtil;

import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Maintains a connection to one server, reconnecting with exponential backoff.
public final class Dialer {

    private static final int FIRST_PAUSE_MILLIS = 10;
    private static final int LONGEST_PAUSE_MILLIS = 1_000;

    private final Endpoint endpoint;
    private final InetSocketAddress address;
    private final Endpoint.Opening opening;
    private final byte[] hello;
    private final Consumer<String> onFailure;
    private int pause = FIRST_PAUSE_MILLIS;
    private boolean stopped;

    /// @param address looked up anew each time unless it is a number
    /// @param hello what is said first
    /// @param onFailure told why no connection was made
    public Dialer(
            Endpoint endpoint,
            InetSocketAddress address,
            Endpoint.Opening opening,
            Greeting hello,
            Consumer<String> onFailure) {
        this.endpoint = endpoint;
        this.address = address;
        this.opening = opening;
        this.hello = hello.bytes();
        this.onFailure = onFailure;
    }

    /// Begins; on the event loop or before it is used.
    public void dial() {
        var name = address.getHostString();
        if (NetUtil.createByteArrayFromIpAddressString(name) != null) {
            connect(new InetSocketAddress(name, address.getPort()));
            return;
        }
        // A DNS lookup can take seconds and must not block the event loop.
        Thread.startVirtualThread(() -> {
            var found = new InetSocketAddress(name, address.getPort());
            endpoint.loop().execute(() -> connect(found));
        });
    }

    /// Makes no further attempts.
    public void stop() {
        stopped = true;
    }

    private void connect(InetSocketAddress found) {
        if (stopped) {
            return;
        }
        if (found.isUnresolved()) {
            failed("cannot resolve the host name " + found.getHostString());
            return;
        }
        endpoint.dial(found, opening).addListener((ChannelFuture future) -> connected(future));
    }

    private void connected(ChannelFuture future) {
        if (!future.isSuccess()) {
            failed(Endpoint.reason(future.cause()));
            return;
        }
        var connection = future.channel().pipeline().get(Connection.class);
        connection.send(0, hello);
        connection.flush();
        future.channel()
                .closeFuture()
                .addListener(_ -> {
                    if (connection.isAccepted()) {
                        pause = FIRST_PAUSE_MILLIS;
                    }
                    again();
                });
    }

    private void failed(String why) {
        endpoint.count(CloseReason.BROKEN);
        onFailure.accept(why);
        again();
    }

    private void again() {
        if (endpoint.loop().isShuttingDown()) {
            return;
        }
        int millis = pause / 2 + ThreadLocalRandom.current().nextInt(pause / 2 + 1);
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        var _ = endpoint.loop().schedule(this::dial, millis, TimeUnit.MILLISECONDS);
    }
}
