package dev.ironwright.testing;

import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Seeds for randomized tests. Every seed is offset by a base, which is 0 unless the system
/// property `tests.seed` sets it.
///
/// Long tests pass their seeds through [#share]. With `-Dtests.share=N`, they use only share N,
/// and any 20 consecutive values of N together use all seeds.
public final class Seeds {

    static final String SEED_PROPERTY = "tests.seed";
    static final String SHARE_PROPERTY = "tests.share";

    private static final int SHARE_COUNT = 20;
    private static final int ROUNDS_DIVISOR = 10;

    private Seeds() {}

    /// Returns the base seed.
    ///
    /// @throws NumberFormatException if the property is not an `int`
    public static int baseSeed() {
        return intProperty(SEED_PROPERTY);
    }

    private static int intProperty(String name) {
        var text = System.getProperty(name, "0");
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException _) {
            throw new NumberFormatException(
                    "-D%s must be a 32-bit integer, but is \"%s\"; write for example -D%1$s=1000"
                            .formatted(name, text));
        }
    }

    /// Returns the seed with the given index.
    public static long of(long seedIndex) {
        return baseSeed() + seedIndex;
    }

    /// Returns the seed with the given index, for generators that take an `int`.
    public static int ofInt(int seedIndex) {
        return baseSeed() + seedIndex;
    }

    /// Returns a generator that starts from the seed with the given index.
    public static Random random(long seedIndex) {
        return new Random(of(seedIndex));
    }

    /// Returns whether long tests use only a share of their seeds and rounds.
    public static boolean usesShare() {
        return System.getProperty(SHARE_PROPERTY) != null;
    }

    /// Returns this run's share of the indexes from `from`, inclusive, to `to`, exclusive: all of
    /// them, or else a twentieth but at least one.
    ///
    /// The indexes are consecutive, because generators select features by a seed's remainder.
    public static IntStream share(int from, int to) {
        assert from < to : "the range is empty";
        if (!usesShare()) {
            return IntStream.range(from, to);
        }
        int size = to - from;
        int shareCount = Math.min(SHARE_COUNT, size);
        int index = Math.floorMod(intProperty(SHARE_PROPERTY), shareCount);
        return IntStream.range(
                from + size * index / shareCount, from + size * (index + 1) / shareCount);
    }

    /// Returns the number of rounds for this run: all of them, or else a tenth, rounded up.
    public static int rounds(int all) {
        return usesShare() ? Math.ceilDiv(all, ROUNDS_DIVISOR) : all;
    }

    /// Returns every `period`-th seed. The environment variable `TESTS_ROTATION`, which is the
    /// build number, selects the first, so that `period` consecutive builds use all seeds.
    public static LongStream rotating(LongStream seeds, int period) {
        var build = System.getenv().getOrDefault("TESTS_ROTATION", "0");
        return rotating(seeds, period, Integer.parseInt(build));
    }

    static LongStream rotating(LongStream seeds, int period, int build) {
        var all = seeds.toArray();
        return IntStream.range(0, all.length)
                .filter(i -> i % period == Math.floorMod(build, period))
                .mapToLong(i -> all[i]);
    }
}
