package dev.ironwright.protocols;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Executes the commands of one transaction, and collects their updates and RESP2 replies.
///
/// A command is its name in lower case, a key, and any further arguments. Journals are replayed
/// through this class, so the effect and reply of a released command must never change.
final class KeyValueCommands {

    private static final String SYNTAX_ERROR = "-ERR syntax error";
    private static final String NOT_AN_INTEGER = "-ERR value is not an integer or out of range";
    private static final int MAX_INTEGER_LENGTH = 20;

    private final Function<String, Optional<String>> lookup;
    private final Map<String, Optional<String>> updates = new TreeMap<>();
    private final StringBuilder replies = new StringBuilder();
    private long remainingReplyBytes;

    KeyValueCommands(Function<String, Optional<String>> lookup, int maxReplyBytes) {
        this.lookup = lookup;
        this.remainingReplyBytes = maxReplyBytes;
    }

    static List<String> keys(List<String> command) {
        return switch (command.getFirst()) {
            case "del", "unlink", "exists", "mget" -> command.subList(1, command.size());
            case "mset", "msetnx" ->
                    IntStream.range(0, command.size() / 2)
                            .mapToObj(pair -> command.get(2 * pair + 1))
                            .toList();
            default -> List.of(command.get(1));
        };
    }

    static boolean writes(List<String> command) {
        return !List.of("get", "mget", "exists").contains(command.getFirst());
    }

    /// Returns the array of replies, or empty if it exceeds the limit.
    Optional<String> executeAll(List<List<String>> commands) {
        reply("*" + commands.size());
        commands.forEach(this::execute);
        return remainingReplyBytes < 0 ? Optional.empty() : Optional.of(replies.toString());
    }

    Map<String, Optional<String>> updates() {
        return updates;
    }

    private static boolean hasValidArity(List<String> command) {
        return switch (command.getFirst()) {
            case "get", "getdel", "incr", "decr" -> command.size() == 2;
            case "setnx", "getset", "delifeq", "incrby", "decrby" -> command.size() == 3;
            case "set" -> command.size() >= 3;
            case "mset", "msetnx" -> command.size() % 2 == 1;
            case "delex" -> command.size() == 2 || command.size() == 4;
            default -> true;
        };
    }

    private void execute(List<String> command) {
        var name = command.getFirst();
        if (!hasValidArity(command)) {
            reply("-ERR wrong number of arguments for '" + name + "' command");
            return;
        }
        var key = command.get(1);
        switch (name) {
            case "get" -> replyWithValue(key);
            case "mget" -> {
                reply("*" + (command.size() - 1));
                keys(command).forEach(this::replyWithValue);
            }
            case "exists" -> reply(":" + keys(command).stream().filter(this::exists).count());
            case "set" -> set(key, command.get(2), command.subList(3, command.size()));
            case "getset" -> set(key, command.get(2), List.of("get"));
            case "mset" -> setAll(command, "+OK");
            case "setnx", "msetnx" -> setAllIfAbsent(command);
            case "getdel" -> {
                replyWithValue(key);
                updates.put(key, Optional.empty());
            }
            case "del", "unlink" -> delete(keys(command));
            case "delifeq" -> deleteIf(key, List.of("ifeq", command.get(2)));
            case "delex" -> deleteIf(key, command.subList(2, command.size()));
            case "incr", "decr" -> increment(key, "1", name.equals("decr"));
            case "incrby", "decrby" -> increment(key, command.get(2), name.equals("decrby"));
            default -> reply("-ERR unknown command");
        }
    }

    private Optional<String> get(String key) {
        var updated = updates.get(key);
        return updated == null ? lookup.apply(key) : updated;
    }

    private boolean exists(String key) {
        return get(key).isPresent();
    }

    private static boolean isComparison(String option) {
        return option.equals("ifeq") || option.equals("ifne");
    }

    private boolean satisfies(String key, String condition, String operand) {
        return switch (condition) {
            case "nx" -> !exists(key);
            case "xx" -> exists(key);
            case "ifeq" -> get(key).equals(Optional.of(operand));
            case "ifne" -> !get(key).equals(Optional.of(operand));
            default -> true;
        };
    }

    private void set(String key, String value, List<String> options) {
        var condition = "";
        var operand = "";
        boolean returnsOldValue = false;
        for (var words = options.iterator(); words.hasNext(); ) {
            var option = words.next().toLowerCase(Locale.ROOT);
            boolean isCondition =
                    isComparison(option) ? words.hasNext() : List.of("nx", "xx").contains(option);
            if (isCondition && (condition.isEmpty() || condition.equals(option))) {
                condition = option;
                operand = isComparison(option) ? words.next() : "";
            } else if (option.equals("get")) {
                returnsOldValue = true;
            } else if (!option.equals("keepttl")) {
                reply(SYNTAX_ERROR);
                return;
            }
        }
        boolean isSatisfied = satisfies(key, condition, operand);
        if (returnsOldValue) {
            replyWithValue(key);
        } else {
            reply(isSatisfied ? "+OK" : "$-1");
        }
        if (isSatisfied) {
            updates.put(key, Optional.of(value));
        }
    }

    private void setAll(List<String> command, String reply) {
        for (int index = 1; index < command.size(); index += 2) {
            updates.put(command.get(index), Optional.of(command.get(index + 1)));
        }
        reply(reply);
    }

    private void setAllIfAbsent(List<String> command) {
        if (keys(command).stream().anyMatch(this::exists)) {
            reply(":0");
        } else {
            setAll(command, ":1");
        }
    }

    private void delete(List<String> keys) {
        int deletedCount = 0;
        for (var key : keys) {
            if (exists(key)) {
                updates.put(key, Optional.empty());
                deletedCount++;
            }
        }
        reply(":" + deletedCount);
    }

    private void deleteIf(String key, List<String> options) {
        if (options.isEmpty()) {
            delete(List.of(key));
            return;
        }
        var condition = options.getFirst().toLowerCase(Locale.ROOT);
        if (isComparison(condition)) {
            delete(satisfies(key, condition, options.getLast()) ? List.of(key) : List.of());
        } else {
            reply("-ERR Invalid condition. Use IFEQ or IFNE");
        }
    }

    private void increment(String key, String amountText, boolean isDecrement) {
        var amount = parseInteger(amountText);
        var current = parseInteger(get(key).orElse("0"));
        if (isDecrement && amount.equals(OptionalLong.of(Long.MIN_VALUE))) {
            reply("-ERR decrement would overflow");
        } else if (amount.isEmpty() || current.isEmpty()) {
            reply(NOT_AN_INTEGER);
        } else {
            try {
                long delta = isDecrement ? -amount.getAsLong() : amount.getAsLong();
                long sum = Math.addExact(current.getAsLong(), delta);
                updates.put(key, Optional.of(Long.toString(sum)));
                reply(":" + sum);
            } catch (ArithmeticException _) {
                reply("-ERR increment or decrement would overflow");
            }
        }
    }

    /// Parses a 64-bit integer in canonical decimal form.
    static OptionalLong parseInteger(String text) {
        if (text.length() > MAX_INTEGER_LENGTH) {
            return OptionalLong.empty();
        }
        try {
            long value = Long.parseLong(text);
            return Long.toString(value).equals(text)
                    ? OptionalLong.of(value)
                    : OptionalLong.empty();
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }

    private void replyWithValue(String key) {
        var value = get(key);
        if (value.isEmpty()) {
            reply("$-1");
        } else if (remainingReplyBytes >= 0) {
            reply("$" + byteLength(value.get()));
            reply(value.get());
        }
    }

    private void reply(String line) {
        remainingReplyBytes -= byteLength(line) + 2;
        if (remainingReplyBytes >= 0) {
            replies.append(line).append("\r\n");
        }
    }

    /// Returns the number of bytes that a string represents.
    static int byteLength(String text) {
        int length = 0;
        for (int index = 0; index < text.length(); index++) {
            length += byteLength(text.charAt(index));
        }
        return length;
    }

    /// A low surrogate is either an escaped byte or the last of a surrogate pair's four bytes.
    static int byteLength(char character) {
        if (character < 0x80 || Character.isLowSurrogate(character)) {
            return 1;
        }
        return character < 0x800 ? 2 : 3;
    }
}
