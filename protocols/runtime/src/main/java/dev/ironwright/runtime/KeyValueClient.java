package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.io.ByteWriter;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Reads and writes binary keys and values in a key-value service. Thread-safe.
///
/// Futures complete on the client's thread. Cancelling one cancels the underlying request.
///
/// ```java
/// var store = new KeyValueClient(client);
/// store.set(key, value).join();
/// Optional<byte[]> stored = store.get(key).join();
/// ```
public final class KeyValueClient {

    private static final int MARKER = 0xFF;

    private final Client client;

    /// @param client connected to a key-value service; see [HostCode#keyValueSetting]
    public KeyValueClient(Client client) {
        this.client = client;
    }

    /// Returns the key's value, or empty if the key is absent.
    public CompletableFuture<Optional<byte[]>> get(byte[] key) {
        return send(
                new byte[] {(byte) MARKER, 'G'},
                key,
                reply ->
                        existed(reply)
                                ? Optional.of(Arrays.copyOfRange(reply, 1, reply.length))
                                : Optional.empty());
    }

    /// Stores a value, which may be empty, and returns whether the key existed.
    public CompletableFuture<Boolean> set(byte[] key, byte[] value) {
        var head = new ByteWriter(key.length + 3).put(MARKER).put('S');
        for (byte next : key) {
            switch (next) {
                case '%' -> head.put('%').put('2').put('5');
                case '=' -> head.put('%').put('3').put('D');
                default -> head.put(next);
            }
        }
        return send(head.put('=').finish(), value, KeyValueClient::existed);
    }

    /// Removes a key and returns whether it existed.
    public CompletableFuture<Boolean> delete(byte[] key) {
        return send(new byte[] {(byte) MARKER, 'D'}, key, KeyValueClient::existed);
    }

    private <T> CompletableFuture<T> send(byte[] head, byte[] tail, Function<byte[], T> decoder) {
        var request = Arrays.copyOf(head, head.length + tail.length);
        System.arraycopy(tail, 0, request, head.length, tail.length);
        var reply = client.ask(request);
        var result = reply.thenApply(decoder);
        var _ = result.whenComplete((_, _) -> reply.cancel(false));
        return result;
    }

    private static boolean existed(byte[] reply) {
        if (reply.length == 0 || (reply[0] != '+' && reply[0] != '-')) {
            throw new IllegalStateException(
                    "the service rejected the request: "
                            + new String(reply, StandardCharsets.UTF_8));
        }
        return reply[0] == '+';
    }
}
