package dev.ironwright.runtime.internal.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A parsed command, and the checks that precede its execution or queuing.
///
/// @param name the first word, in lower case
/// @param words the name and the arguments
record RedisCommand(String name, List<byte[]> words) {

    static final String NO_AUTH =
            "ERR AUTH is not supported; connect without a password, and use TLS certificates";

    private static final int MAX_KEYWORD_BYTES = 64;

    private static final Set<String> EXPIRY_OPTIONS = Set.of("ex", "px", "exat", "pxat");
    private static final String NO_EXPIRY =
            "ERR key expiry is not supported; store the key without it, and delete it explicitly";

    RedisCommand(List<byte[]> words) {
        this(lowerCaseText(words.getFirst()), words);
    }

    private static String lowerCaseText(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, MAX_KEYWORD_BYTES), UTF_8)
                .toLowerCase(Locale.ROOT);
    }

    /// Returns a word in lower case, truncated if it is too long to be a keyword.
    String keyword(int index) {
        return lowerCaseText(words.get(index));
    }

    int argumentCount() {
        return words.size() - 1;
    }

    /// Returns an estimate of the memory that the command occupies.
    long sizeInBytes() {
        long size = 0;
        for (var word : words) {
            size += word.length + RedisParser.ARGUMENT_OVERHEAD_BYTES;
        }
        return size;
    }

    /// Returns true if the listener answers the command without the cluster.
    boolean isLocal() {
        return switch (name) {
            case "ping", "echo", "select", "hello", "info", "client", "unwatch" -> true;
            default -> false;
        };
    }

    /// Returns true if a service without transactions can execute the command.
    boolean isBasic() {
        return name.equals("set") ? argumentCount() == 2 : name.equals("get") || isDelete();
    }

    boolean isDelete() {
        return name.equals("del") || name.equals("unlink");
    }

    /// Returns the error for an unsupported command or a wrong argument count, or else null.
    @Nullable String validate() {
        int count = argumentCount();
        return switch (name) {
            case "set" -> hasExpiryOption() ? NO_EXPIRY : checkArity(count >= 2);
            case "get", "getdel", "incr", "decr", "echo", "select" -> checkArity(count == 1);
            case "setnx", "getset", "delifeq", "incrby", "decrby" -> checkArity(count == 2);
            case "del", "unlink", "delex", "exists", "mget", "client" -> checkArity(count >= 1);
            case "mset", "msetnx" -> checkArity(count >= 2);
            case "multi", "exec", "discard", "unwatch" -> checkArity(count == 0);
            case "ping" -> checkArity(count <= 1);
            case "hello", "info" -> null;
            case "expire", "pexpire", "expireat", "pexpireat", "persist" -> NO_EXPIRY;
            case "ttl", "pttl", "expiretime", "pexpiretime" -> NO_EXPIRY;
            case "setex", "psetex", "msetex", "getex" -> NO_EXPIRY;
            case "watch" -> "ERR WATCH is not supported; use SET with IFEQ, or DELEX with IFEQ";
            case "subscribe", "psubscribe", "ssubscribe", "publish", "monitor" ->
                    "ERR notifications are not supported; poll the key with GET";
            case "keys", "scan", "randomkey", "dbsize", "flushdb", "flushall" ->
                    "ERR listing or clearing all keys is not supported; name each key";
            case "eval", "evalsha", "eval_ro", "evalsha_ro", "script", "fcall", "function" ->
                    "ERR scripts are not supported; use MULTI, SET with IFEQ, or DELEX with IFEQ";
            case "auth" -> NO_AUTH;
            default ->
                    "ERR unknown command '"
                            + name
                            + "'; see \"Key-value services\" in the manual for the supported ones";
        };
    }

    private @Nullable String checkArity(boolean isValid) {
        return isValid ? null : "ERR wrong number of arguments for '" + name + "' command";
    }

    private boolean hasExpiryOption() {
        int index = 3;
        while (index < words.size() && !EXPIRY_OPTIONS.contains(keyword(index))) {
            // The operand of a comparison is data, even if it is spelled like an option.
            index += keyword(index).startsWith("if") ? 2 : 1;
        }
        return index < words.size();
    }
}
