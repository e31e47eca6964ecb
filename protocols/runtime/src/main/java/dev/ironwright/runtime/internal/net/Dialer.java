package dev.ironwright.runtime.internal.net;

import io.netty.channel.ChannelFuture;
import io.netty.util.NetUtil;

import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Maintains a connection to one server, reconnecting with exponential backoff.
public final class Dialer {

    private static final int INITIAL_BACKOFF_MILLIS = 10;
    private static final int MAX_BACKOFF_MILLIS = 1_000;

    private final Endpoint endpoint;
    private final InetSocketAddress address;
    private final Endpoint.HandlerFactory handlerFactory;
    private final byte[] greeting;
    private final Consumer<String> onFailure;
    private int backoffMillis = INITIAL_BACKOFF_MILLIS;
    private boolean stopped;

    /// @param address the server's address; a host name is resolved again for each attempt
    /// @param greeting the greeting to send on each new connection
    /// @param onFailure receives the reason for each failed attempt
    public Dialer(
            Endpoint endpoint,
            InetSocketAddress address,
            Endpoint.HandlerFactory handlerFactory,
            Greeting greeting,
            Consumer<String> onFailure) {
        this.endpoint = endpoint;
        this.address = address;
        this.handlerFactory = handlerFactory;
        this.greeting = greeting.bytes();
        this.onFailure = onFailure;
    }

    /// Starts a connection attempt. Call it on the event loop, or before the loop is in use.
    public void dial() {
        var name = address.getHostString();
        if (NetUtil.createByteArrayFromIpAddressString(name) != null) {
            connect(new InetSocketAddress(name, address.getPort()));
            return;
        }
        // A DNS lookup can take seconds and must not block the event loop.
        Thread.startVirtualThread(() -> {
            var resolvedAddress = new InetSocketAddress(name, address.getPort());
            endpoint.loop().execute(() -> connect(resolvedAddress));
        });
    }

    /// Makes no further attempts.
    public void stop() {
        stopped = true;
    }

    private void connect(InetSocketAddress resolvedAddress) {
        if (stopped) {
            return;
        }
        if (resolvedAddress.isUnresolved()) {
            failed("cannot resolve the host name " + resolvedAddress.getHostString());
            return;
        }
        endpoint.dial(resolvedAddress, handlerFactory)
                .addListener((ChannelFuture future) -> connected(future));
    }

    private void connected(ChannelFuture future) {
        if (!future.isSuccess()) {
            failed(Endpoint.reason(future.cause()));
            return;
        }
        var connection = future.channel().pipeline().get(Connection.class);
        connection.send(0, greeting);
        connection.flush();
        future.channel()
                .closeFuture()
                .addListener(_ -> {
                    if (connection.isAccepted()) {
                        backoffMillis = INITIAL_BACKOFF_MILLIS;
                    }
                    scheduleRetry();
                });
    }

    private void failed(String reason) {
        endpoint.count(CloseReason.BROKEN);
        onFailure.accept(reason);
        scheduleRetry();
    }

    private void scheduleRetry() {
        if (endpoint.loop().isShuttingDown()) {
            return;
        }
        int millis = backoffMillis / 2 + ThreadLocalRandom.current().nextInt(backoffMillis / 2 + 1);
        backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
        var _ = endpoint.loop().schedule(this::dial, millis, TimeUnit.MILLISECONDS);
    }
}
