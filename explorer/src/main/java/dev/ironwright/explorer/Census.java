package dev.ironwright.explorer;

import dev.ironwright.explorer.Storage.Identity;

import java.time.Duration;

/// Search statistics, counted as in the TLC model checker.
///
/// @param distinct the number of distinct states, including initial states
/// @param generated the number of initial states and successors, including duplicates
/// @param depth the number of levels; initial states are at level 1
/// @param queued the number of states found but not yet expanded
/// @param cells the number of action evaluations cached in the transition tables
/// @param identity whether states were compared by fingerprint or exactly
public record Census(
        long distinct,
        long generated,
        int depth,
        long queued,
        long cells,
        Duration elapsed,
        Identity identity,
        Footprint footprint) {

    /// Creates statistics for a search that uses fingerprints.
    public Census(
            long distinct, long generated, int depth, long queued, long cells, Duration elapsed) {
        this(
                distinct,
                generated,
                depth,
                queued,
                cells,
                elapsed,
                Identity.FINGERPRINT,
                Footprint.NONE);
    }

    /// Returns the number of states generated per second.
    public double rate() {
        return generated / Math.max(1e-3, elapsed.toNanos() / 1e9);
    }

    /// Estimates the probability that a fingerprint collision hid a state, using the birthday
    /// bound n(n-1)/2 · 2^-64 for uniformly random fingerprints. Returns 0 for an exact search.
    public double collisionProbability() {
        return identity == Identity.EXACT ? 0 : byBirthdays();
    }

    private double byBirthdays() {
        return Math.min(1, (double) distinct * (distinct - 1) / 2 * 0x1p-64);
    }
}
