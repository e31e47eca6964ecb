package dev.ironwright.samples.raftservice;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.KeyValueRequest;
import dev.ironwright.protocols.KeyValueTable;
import dev.ironwright.protocols.KeyValueTransaction;

import java.util.Map;
import java.util.Optional;

/// A parsed client request to the Raft key-value service.
public sealed interface Command {

    /// `put KEY VALUE`: writes a key and returns its previous value.
    record Put(String key, String value) implements Command {}

    /// `get KEY`: returns the value of a key.
    record Get(String key) implements Command {}

    /// `add N`: makes server N a voting member.
    record Add(int server) implements Command {}

    /// `remove N`: removes server N from the voting members.
    record Remove(int server) implements Command {}

    /// A request that could not be parsed.
    record Unknown(String text) implements Command {}

    /// A request with a binary key or value.
    record Binary(KeyValueRequest request) implements Command {}

    /// Redis commands that execute atomically, encoded by [KeyValueTransaction].
    record Transaction(String request, boolean writes) implements Command {}

    /// The store's contents after a command, and the command's result.
    record CommandResult(Map<String, String> values, String result) {}

    static Command of(String text) {
        var binaryRequest = KeyValueRequest.parse(text);
        if (binaryRequest.isPresent()) return new Binary(binaryRequest.get());
        var transaction = KeyValueTransaction.parse(text);
        if (transaction.isPresent()) return new Transaction(text, transaction.get().writes());
        var words = Splitter.on(' ').limit(3).splitToList(text);
        if (words.size() == 3 && words.getFirst().equals("put")) {
            return new Put(words.get(1), words.get(2));
        }
        if (words.size() != 2) return new Unknown(text);
        var argument = words.get(1);
        if (words.getFirst().equals("get")) return new Get(argument);
        if (!argument.matches("\\d{1,4}")) return new Unknown(text);
        return switch (words.getFirst()) {
            case "add" -> new Add(Integer.parseInt(argument));
            case "remove" -> new Remove(Integer.parseInt(argument));
            default -> new Unknown(text);
        };
    }

    default boolean changesMembers() {
        return this instanceof Add || this instanceof Remove;
    }

    /// Returns whether this is a binary request or a transaction that changes no key.
    default boolean isEncodedRead() {
        return this instanceof Binary binary && !binary.request().writes()
                || this instanceof Transaction transaction && !transaction.writes();
    }

    /// Executes the command. Only invalid membership changes reach this method.
    default CommandResult execute(Map<String, String> values) {
        return switch (this) {
            case Put(var key, var value) ->
                    new CommandResult(
                            KeyValueTable.with(values, key, Optional.of(value)),
                            values.getOrDefault(key, ""));
            case Get(var key) -> new CommandResult(values, values.getOrDefault(key, ""));
            case Binary(var request) ->
                    new CommandResult(
                            applyRequest(request, values),
                            request.reply(Optional.ofNullable(values.get(request.key()))));
            case Transaction transaction -> executeTransaction(transaction.request(), values);
            case Add(int server) -> new CommandResult(values, "cannot add " + server);
            case Remove(int server) -> new CommandResult(values, "cannot remove " + server);
            case Unknown(var text) -> new CommandResult(values, "unknown: " + text);
        };
    }

    private static CommandResult executeTransaction(String request, Map<String, String> values) {
        var result = KeyValueTransaction.parse(request).orElseThrow().execute(values);
        return new CommandResult(KeyValueTable.with(values, result.updates()), result.reply());
    }

    private static Map<String, String> applyRequest(
            KeyValueRequest request, Map<String, String> values) {
        if (!request.writes()) return values;
        return KeyValueTable.with(values, request.key(), request.value());
    }

    /// Returns the command of a pending read, which stores a text key or a whole binary request.
    static Command ofRead(String key) {
        return KeyValueTransaction.parse(key).isPresent() ? of(key) : new Get(key);
    }
}
