package dev.ironwright.testing;

import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Seeds for randomized tests. Every seed is offset by a base, which is 0 unless the system
/// property `tests.seed` sets it.
public final class Seeds {

    static final String SEED_PROPERTY = "tests.seed";

    private Seeds() {}

    /// Returns the base seed.
    ///
    /// @throws NumberFormatException if the property is not an `int`
    public static int baseSeed() {
        var text = System.getProperty(SEED_PROPERTY, "0");
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException _) {
            throw new NumberFormatException(
                    "-D%s must be a 32-bit integer, but is \"%s\"; write for example -D%1$s=1000"
                            .formatted(SEED_PROPERTY, text));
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
