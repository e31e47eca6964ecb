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
    private final byte[] greetingBytes;
    private final Consumer<String> onFailure;
    private int backoffMillis = INITIAL_BACKOFF_MILLIS;
    private boolean isStopped;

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
        this.greetingBytes = greeting.encode();
        this.onFailure = onFailure;
    }

    /// Starts a connection attempt. Call it on the event loop, or before the loop is in use.
    public void dial() {
        var hostName = address.getHostString();
        if (NetUtil.createByteArrayFromIpAddressString(hostName) != null) {
            connect(new InetSocketAddress(hostName, address.getPort()));
            return;
        }
        // A DNS lookup can take seconds and must not block the event loop.
        Thread.startVirtualThread(() -> {
            var resolvedAddress = new InetSocketAddress(hostName, address.getPort());
            endpoint.loop().execute(() -> connect(resolvedAddress));
        });
    }

    /// Makes no further attempts.
    public void stop() {
        isStopped = true;
    }

    private void connect(InetSocketAddress resolvedAddress) {
        if (isStopped) {
            return;
        }
        if (resolvedAddress.isUnresolved()) {
            onConnectFailed("cannot resolve the host name " + resolvedAddress.getHostString());
            return;
        }
        endpoint.dial(resolvedAddress, handlerFactory)
                .addListener((ChannelFuture future) -> onConnectCompleted(future));
    }

    private void onConnectCompleted(ChannelFuture future) {
        if (!future.isSuccess()) {
            onConnectFailed(Endpoint.failureMessage(future.cause()));
            return;
        }
        var connection = future.channel().pipeline().get(Connection.class);
        connection.send(0, greetingBytes);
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

    private void onConnectFailed(String reason) {
        endpoint.countClose(CloseReason.BROKEN);
        onFailure.accept(reason);
        scheduleRetry();
    }

    private void scheduleRetry() {
        if (endpoint.loop().isShuttingDown()) {
            return;
        }
        int delayMillis =
                backoffMillis / 2 + ThreadLocalRandom.current().nextInt(backoffMillis / 2 + 1);
        backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
        var _ = endpoint.loop().schedule(this::dial, delayMillis, TimeUnit.MILLISECONDS);
    }
}
