package dev.ironwright.protocols;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Redis string commands that a key-value service executes atomically.
///
/// A request is the byte 0xFF, `T`, and each word as `length:bytes`, followed by `,` within a
/// command and by `;` at its end. The reply is a RESP2 array with one element per command, or a
/// [rejection][#rejection]. A [KeyValueRequest] is also accepted, and gets its own form of reply.
///
/// Store the request text in states and messages, and parse it where it is executed.
public final class KeyValueTransaction {

    /// The reply of a sharded service to a transaction whose keys have different owners.
    public static final String CROSS_SHARD_REPLY =
            "!CROSSSLOT the keys belong to different hosts; send a separate command for each key";

    private static final String PREFIX = (char) 0xDCFF + "T";

    /// Lower than the limit for reads, because each session keeps its last write's reply.
    private static final int MAX_WRITE_REPLY_BYTES = 1 << 20;

    private static final int MAX_READ_REPLY_BYTES = 1 << 24;

    private final Optional<KeyValueRequest> simpleRequest;
    private final List<List<String>> commands;

    /// A change to one key.
    ///
    /// @param value the new value; empty if the key is removed
    public record Update(String key, Optional<String> value) {}

    /// The changes to apply, at most one per key, and the reply to send.
    public record Result(List<Update> updates, String reply) {}

    private KeyValueTransaction(
            Optional<KeyValueRequest> simpleRequest, List<List<String>> commands) {
        this.simpleRequest = simpleRequest;
        this.commands = commands;
    }

    /// Returns the request for commands such as `List.of("SET", "lock", "a", "NX")`.
    public static String encode(List<List<String>> commands) {
        var request = new StringBuilder(PREFIX);
        for (var command : commands) {
            for (int index = 0; index < command.size(); index++) {
                var word = command.get(index);
                request.append(KeyValueCommands.byteLength(word)).append(':').append(word);
                request.append(index == command.size() - 1 ? ';' : ',');
            }
        }
        return request.toString();
    }

    /// Parses a request, or returns empty if it is malformed or belongs to the service's text
    /// API. Every command must have a name and a key.
    public static Optional<KeyValueTransaction> parse(String request) {
        if (!request.startsWith(PREFIX)) {
            return KeyValueRequest.parse(request)
                    .map(simple -> new KeyValueTransaction(Optional.of(simple), List.of()));
        }
        var commands = new ArrayList<List<String>>();
        var words = new ArrayList<String>();
        int start = PREFIX.length();
        while (start < request.length()) {
            int colonIndex = request.indexOf(':', start);
            int end = colonIndex < 0 ? -1 : findWordEnd(request, start, colonIndex);
            if (end < 0) {
                return Optional.empty();
            }
            var word = request.substring(colonIndex + 1, end);
            words.add(words.isEmpty() ? word.toLowerCase(Locale.ROOT) : word);
            if (request.startsWith(";", end) && words.size() > 1) {
                commands.add(List.copyOf(words));
                words.clear();
            } else if (!request.startsWith(",", end)) {
                return Optional.empty();
            }
            start = end + 1;
        }
        return commands.isEmpty() || !words.isEmpty()
                ? Optional.empty()
                : Optional.of(new KeyValueTransaction(Optional.empty(), commands));
    }

    /// Returns the index after the word, or -1 if its length is invalid.
    private static int findWordEnd(String request, int start, int colonIndex) {
        long remainingBytes =
                KeyValueCommands.parseInteger(request.substring(start, colonIndex)).orElse(-1);
        int index = colonIndex + 1;
        while (remainingBytes > 0 && index < request.length()) {
            remainingBytes -= KeyValueCommands.byteLength(request.charAt(index++));
        }
        return remainingBytes == 0 ? index : -1;
    }

    /// Returns the reply to a request of which nothing was executed.
    ///
    /// @param error a Redis error code such as `ERR`, a space, and a message
    public static String rejection(String error) {
        return "!" + error;
    }

    /// Returns the distinct keys that the commands may access. There is at least one.
    public List<String> keys() {
        if (simpleRequest.isPresent()) {
            return List.of(simpleRequest.get().key());
        }
        return commands.stream()
                .flatMap(command -> KeyValueCommands.keys(command).stream())
                .distinct()
                .toList();
    }

    /// Returns true if a command may write, so that a retry must not execute it again.
    public boolean writes() {
        return simpleRequest.isPresent()
                ? simpleRequest.get().writes()
                : commands.stream().anyMatch(KeyValueCommands::writes);
    }

    /// Executes the commands against a map, which is not modified.
    public Result execute(Map<String, String> values) {
        return execute(key -> Optional.ofNullable(values.get(key)));
    }

    /// Executes the commands in order. As in Redis, one that fails does not stop the others.
    ///
    /// The transaction is rejected if its replies exceed 16 MiB, or 1 MiB if it [#writes].
    ///
    /// @param lookup returns a key's value before the transaction
    public Result execute(Function<String, Optional<String>> lookup) {
        if (simpleRequest.isPresent()) {
            var request = simpleRequest.get();
            return new Result(
                    request.writes()
                            ? List.of(new Update(request.key(), request.value()))
                            : List.of(),
                    request.reply(lookup.apply(request.key())));
        }
        int maxReplyBytes = writes() ? MAX_WRITE_REPLY_BYTES : MAX_READ_REPLY_BYTES;
        var execution = new KeyValueCommands(lookup, maxReplyBytes);
        var reply = execution.executeAll(commands);
        if (reply.isEmpty()) {
            return new Result(
                    List.of(),
                    rejection(
                            "ERR the reply would exceed "
                                    + (maxReplyBytes >> 20)
                                    + " MiB, so nothing was executed; read large values with GET"));
        }
        var updates = new ArrayList<Update>();
        execution.updates().forEach((key, value) -> updates.add(new Update(key, value)));
        return new Result(List.copyOf(updates), reply.get());
    }
}
