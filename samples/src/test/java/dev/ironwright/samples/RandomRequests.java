package dev.ironwright.samples;

import dev.ironwright.protocols.KeyValueTransaction;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Draws requests to a key-value service, including malformed and empty ones.
public final class RandomRequests {
    private static final String BINARY = String.valueOf((char) 0xDCFF);
    private static final List<String> READS = List.of("GET", "mget", "exists");
    private static final List<String> OTHER_COMMANDS =
            List.of(
                    "SET getset mset msetnx setnx getdel del unlink delifeq delex incr decr incrby decrby unknown"
                            .split(" "));
    private static final List<String> WORDS =
            List.of(
                    "",
                    "a",
                    "b",
                    "1",
                    "01",
                    "-7",
                    "2147483647",
                    "9223372036854775807",
                    "é=;",
                    "nx",
                    "xx",
                    "get",
                    "ifeq",
                    "x".repeat(100));

    private RandomRequests() {}

    public static String next(RandomGenerator random) {
        var request =
                switch (random.nextInt(8)) {
                    case 0 -> pick(WORDS, random);
                    case 1 -> pick(WORDS, random) + "=" + pick(WORDS, random);
                    case 2 ->
                            BINARY
                                    + pick(List.of("G", "D", "S", "Sa="), random)
                                    + pick(WORDS, random);
                    default ->
                            KeyValueTransaction.encode(
                                    Stream.generate(() -> command(random))
                                            .limit(random.nextInt(4))
                                            .toList());
                };
        boolean isDamaged = !request.isEmpty() && random.nextInt(8) == 0;
        return isDamaged
                ? new StringBuilder(request)
                        .deleteCharAt(random.nextInt(request.length()))
                        .toString()
                : request;
    }

    private static List<String> command(RandomGenerator random) {
        var name = pick(random.nextInt(3) == 0 ? READS : OTHER_COMMANDS, random);
        var arguments = Stream.generate(() -> pick(WORDS, random)).limit(random.nextInt(6));
        return Stream.concat(Stream.of(name), arguments).toList();
    }

    private static String pick(List<String> words, RandomGenerator random) {
        return words.get(random.nextInt(words.size()));
    }
}
