package dev.ironwright.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

class KeyValueTransactionTest {

    private static String encode(String commands) {
        return KeyValueTransaction.encode(
                Stream.of(commands.split("; ")).map(text -> List.of(text.split(" "))).toList());
    }

    private static KeyValueTransaction transaction(String commands) {
        return KeyValueTransaction.parse(encode(commands)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SET a 2 NX; SET b 2 nx | *2 $-1 +OK | {a=1, b=2}
                    SET a 2 XX; SET b 2 XX | *2 +OK $-1 | {a=2}
                    SET a 2 NX GET; GETSET b 2 | *2 $1 1 $-1 | {a=1, b=2}
                    SET a 2 IFEQ 1; SET a 3 IFEQ 1 | *2 +OK $-1 | {a=2}
                    SET b 2 IFEQ 1; SET c 2 IFNE 1 | *2 $-1 +OK | {a=1, c=2}
                    SET a 2 NX XX; INCR a | *2 -ERR syntax error :2 | {a=2}
                    SET a 2 IFEQ | *1 -ERR syntax error | {a=1}
                    DELEX a IFEQ 2; DELIFEQ a 1 | *2 :0 :1 | {}
                    DELEX b IFNE 2; DELEX a IFNE 2 | *2 :0 :1 | {}
                    EXISTS a a b; DEL a a b | *2 :2 :1 | {}
                    MSETNX b 2 a 2; SETNX c 3 | *2 :0 :1 | {a=1, c=3}
                    MSET a é💀 b 2; MGET a c | *2 +OK *2 $6 é💀 $-1 | {a=é💀, b=2}
                    GETDEL a; DECR a; DECRBY a -5 | *3 $1 1 :-1 :4 | {a=4}
                    INCRBY a 01 | *1 -ERR value is not an integer or out of range | {a=1}
                    INCRBY a 9223372036854775807 | *1 -ERR increment or decrement would overflow | {a=1}
                    DECRBY a -9223372036854775808 | *1 -ERR decrement would overflow | {a=1}
                    """)
    void commandsBehaveAsInRedis(String commands, String reply, String contents) {
        var values = new TreeMap<>(Map.of("a", "1"));
        var result = transaction(commands).execute(values);
        result.updates()
                .forEach(update ->
                        values.compute(update.key(), (_, _) -> update.value().orElse(null)));
        assertEquals(reply, result.reply().replace("\r\n", " ").strip());
        assertEquals(contents, values.toString());
    }

    @Test
    void transactionWithAnOversizedReplyChangesNothing() {
        var values = Map.of("a", "x".repeat(1 << 20));
        var result = transaction("INCR b; GET a").execute(values);
        assertEquals(List.of(), result.updates());
        assertTrue(result.reply().startsWith("!ERR the reply would exceed 1 MiB"));
        assertTrue(transaction("MGET a a").execute(values).reply().startsWith("*1"));
        assertTrue(
                transaction("MGET" + " a".repeat(5_000))
                        .execute(values)
                        .reply()
                        .startsWith("!ERR"));
    }

    @Test
    void damagedRequestIsRejectedOrAccessesOnlyItsDeclaredKeys() {
        var random = Seeds.random(1);
        var names = List.of("SET", "MSET", "MSETNX", "SETNX", "MGET", "DELEX", "INCRBY", "DEL");
        int executedCount = 0;
        for (int round = 0; round < 5_000; round++) {
            var arguments = List.of("a", "1", "ifeq", "é").subList(0, random.nextInt(5));
            var request =
                    new StringBuilder(
                            encode(names.get(round % 8) + " " + String.join(" ", arguments)));
            request.setCharAt(
                    random.nextInt(request.length()), "19:,;-S".charAt(random.nextInt(7)));
            var parsed = KeyValueTransaction.parse(request.toString());
            if (parsed.isPresent()) {
                executedCount++;
                var keys = parsed.get().keys();
                assertFalse(keys.isEmpty());
                var result =
                        parsed.get()
                                .execute(key -> {
                                    assertTrue(keys.contains(key));
                                    return Optional.of("1");
                                });
                result.updates()
                        .forEach(update ->
                                assertTrue(parsed.get().writes() && keys.contains(update.key())));
            }
        }
        assertTrue(executedCount > 500);
    }
}
