package dev.ironwright.launcher;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Forwards loopback connections, and resets each after a seeded number of bytes.
final class ResettingProxy implements AutoCloseable {

    /// Enough for a handshake, so that most connections carry messages.
    private static final int MIN_BYTES = 1500;

    final AtomicInteger resetCount = new AtomicInteger();

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int maxResets;

    ResettingProxy(InetSocketAddress target, long seed, int maxResets) throws IOException {
        this.maxResets = maxResets;
        var random = new Random(seed);
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try {
                    connect(listener.accept(), target, random);
                } catch (IOException _) {
                    // The target is down, or the proxy was closed.
                }
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    private void connect(Socket near, InetSocketAddress target, Random random) throws IOException {
        var far = new Socket();
        sockets.addAll(Set.of(near, far));
        try {
            far.connect(target);
        } catch (IOException e) {
            near.close();
            throw e;
        }
        int outward = MIN_BYTES + random.nextInt(MIN_BYTES);
        int inward = MIN_BYTES + random.nextInt(MIN_BYTES);
        Thread.startVirtualThread(() -> forward(near, far, outward));
        Thread.startVirtualThread(() -> forward(far, near, inward));
    }

    private void forward(Socket from, Socket to, int byteLimit) {
        try (from;
                to) {
            from.setSoLinger(true, 0);
            to.setTcpNoDelay(true);
            var buffer = new byte[256];
            for (int total = 0, count;
                    (count = from.getInputStream().read(buffer)) > 0;
                    total += count) {
                if (total + count > byteLimit && resetCount.get() < maxResets) {
                    resetCount.incrementAndGet();
                    return;
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // The other direction has closed both sockets.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (var socket : sockets) {
            socket.close();
        }
    }
}
