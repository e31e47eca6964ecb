package dev.ironwright.protocols;

import java.util.Optional;

/// A GET, SET or DEL of a binary key, as sent by `KeyValueClient` and the Redis listener.
///
/// @param writes false for GET
/// @param value the new value of a SET; empty for GET and DEL
public record KeyValueRequest(String key, boolean writes, Optional<String> value) {

    /// Represents the byte 0xFF, which occurs in no UTF-8 text.
    private static final char BINARY_REQUEST_MARKER = 0xDCFF;

    /// Parses a request, or returns empty if it belongs to the service's text API.
    ///
    /// The marker is followed by `Gkey`, `Dkey` or `Skey=value`. In the last form, `%` and `=`
    /// in the key are percent-encoded.
    public static Optional<KeyValueRequest> parse(String request) {
        if (request.length() < 2 || request.charAt(0) != BINARY_REQUEST_MARKER) {
            return Optional.empty();
        }
        char operationCode = request.charAt(1);
        if (operationCode == 'G' || operationCode == 'D') {
            var key = request.substring(2);
            return Optional.of(new KeyValueRequest(key, operationCode == 'D', Optional.empty()));
        }
        int equalsIndex = request.indexOf('=');
        if (operationCode != 'S' || equalsIndex < 0) {
            return Optional.empty();
        }
        var key = request.substring(2, equalsIndex).replace("%3D", "=").replace("%25", "%");
        var value = request.substring(equalsIndex + 1);
        return Optional.of(new KeyValueRequest(key, true, Optional.of(value)));
    }

    /// Returns `-` if the key was absent, and otherwise `+`, followed by the value for a GET.
    ///
    /// @param previousValue the key's value before this request
    public String reply(Optional<String> previousValue) {
        if (previousValue.isEmpty()) {
            return "-";
        }
        return writes ? "+" : "+" + previousValue.get();
    }
}
