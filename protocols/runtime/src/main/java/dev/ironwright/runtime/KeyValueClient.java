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

    private static final int BINARY_REQUEST_MARKER = 0xFF;

    private final Client client;

    /// Reports that the service did not execute a request, for example because the store is full.
    public static final class RejectedException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        /// @param error a Redis error code such as `OOM`, a space, and a message
        RejectedException(String error) {
            super(error);
        }
    }

    /// @param client connected to a key-value service; see [HostCode#keyValueSetting]
    public KeyValueClient(Client client) {
        this.client = client;
    }

    /// Returns the key's value, or empty if the key is absent.
    public CompletableFuture<Optional<byte[]>> get(byte[] key) {
        return sendRequest(
                new byte[] {(byte) BINARY_REQUEST_MARKER, 'G'},
                key,
                reply ->
                        keyExisted(reply)
                                ? Optional.of(Arrays.copyOfRange(reply, 1, reply.length))
                                : Optional.empty());
    }

    /// Stores a value, which may be empty, and returns whether the key existed.
    public CompletableFuture<Boolean> set(byte[] key, byte[] value) {
        var requestPrefix = new ByteWriter(key.length + 3).put(BINARY_REQUEST_MARKER).put('S');
        for (byte keyByte : key) {
            switch (keyByte) {
                case '%' -> requestPrefix.put('%').put('2').put('5');
                case '=' -> requestPrefix.put('%').put('3').put('D');
                default -> requestPrefix.put(keyByte);
            }
        }
        return sendRequest(requestPrefix.put('=').finish(), value, KeyValueClient::keyExisted);
    }

    /// Removes a key and returns whether it existed.
    public CompletableFuture<Boolean> delete(byte[] key) {
        return sendRequest(
                new byte[] {(byte) BINARY_REQUEST_MARKER, 'D'}, key, KeyValueClient::keyExisted);
    }

    private <T> CompletableFuture<T> sendRequest(
            byte[] requestPrefix, byte[] requestSuffix, Function<byte[], T> replyDecoder) {
        var request = Arrays.copyOf(requestPrefix, requestPrefix.length + requestSuffix.length);
        System.arraycopy(requestSuffix, 0, request, requestPrefix.length, requestSuffix.length);
        return client.ask(request).thenApply(replyDecoder);
    }

    private static boolean keyExisted(byte[] reply) {
        if (reply.length > 0 && reply[0] == '!') {
            throw new RejectedException(
                    new String(reply, 1, reply.length - 1, StandardCharsets.UTF_8));
        }
        if (reply.length == 0 || (reply[0] != '+' && reply[0] != '-')) {
            throw new IllegalStateException(
                    "the service rejected the request: "
                            + new String(reply, StandardCharsets.UTF_8));
        }
        return reply[0] == '+';
    }
}
