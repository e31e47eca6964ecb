package dev.ironwright.runtime.simulation;

import java.util.random.RandomGenerator;

/// The fault rates of a [Simulation]. Zero disables a fault.
///
/// `loss` and `repetition` (duplication) are per thousand frames, and `disorder` enables
/// reordering. The other numbers are mean intervals in milliseconds; `cuts` are broken
/// connections.
public record Faults(
        int loss,
        int repetition,
        boolean disorder,
        int cuts,
        int partitions,
        int crashes,
        int fullDisks,
        int clockJumps,
        Flaw flaw) {

    /// No faults.
    public static final Faults NONE = new Faults(0, 0, false, 0, 0, 0, 0, 0, Flaw.NONE);

    /// Returns a random subset of faults with random rates.
    public static Faults random(RandomGenerator random) {
        return new Faults(
                zeroOrOneOf(random, 1, 10, 100),
                zeroOrOneOf(random, 1, 10, 100),
                random.nextInt(4) == 0,
                zeroOrOneOf(random, 50, 300, 1000),
                zeroOrOneOf(random, 500, 1000),
                zeroOrOneOf(random, 100, 400, 1000),
                zeroOrOneOf(random, 1000),
                zeroOrOneOf(random, 100, 1000),
                Flaw.NONE);
    }

    private static int zeroOrOneOf(RandomGenerator random, int... values) {
        return random.nextBoolean() ? 0 : values[random.nextInt(values.length)];
    }

    /// Returns a copy with the given durability bug injected.
    public Faults with(Flaw newFlaw) {
        return new Faults(
                loss,
                repetition,
                disorder,
                cuts,
                partitions,
                crashes,
                fullDisks,
                clockJumps,
                newFlaw);
    }
}
