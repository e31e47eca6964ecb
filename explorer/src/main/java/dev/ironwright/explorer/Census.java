package dev.ironwright.explorer;

import dev.ironwright.explorer.Storage.Identity;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/// Search statistics, counted as in the TLC model checker.
///
/// @param distinct the number of distinct states, including initial states
/// @param generated the number of initial states and successors, including duplicates
/// @param depth the number of levels; initial states are at level 1
/// @param queued the number of states found but not yet expanded
/// @param cells the number of action evaluations cached in the transition tables
/// @param identity whether states were compared by fingerprint or exactly
/// @param symbolic the statistics of a search over sets of states, for which `generated` and
///   `queued` are 0 and `depth` is a lower bound
public record Census(
        long distinct,
        long generated,
        int depth,
        long queued,
        long cells,
        Duration elapsed,
        Identity identity,
        Footprint footprint,
        Optional<Symbolic> symbolic) {
    /// The statistics of a search over sets of states.
    ///
    /// @param search [Order#SYMBOLIC] or [Order#HOST_SETS]
    /// @param states the number of distinct states, which can exceed the range of `long`
    /// @param nodes the size of the decision diagram of these states, or the number of nodes
    ///   with host sets
    /// @param breadthFirst whether the states were found level by level, so that the depth is
    ///   exact and a counterexample is a shortest one
    public record Symbolic(Order search, BigInteger states, long nodes, boolean breadthFirst) {

        /// Creates the statistics of a search by host sets.
        public static Symbolic ofHostSets(BigInteger states, long nodes) {
            return new Symbolic(Order.HOST_SETS, states, nodes, false);
        }
    }

    /// Returns a copy with the given elapsed time.
    public Census withElapsed(Duration time) {
        return new Census(
                distinct, generated, depth, queued, cells, time, identity, footprint, symbolic);
    }

    /// Creates statistics for a search over sets of states.
    ///
    /// @param heapBytes the heap usage in bytes
    public static Census of(
            Symbolic symbolicStats,
            int depth,
            long cachedResultCount,
            Duration elapsed,
            long heapBytes) {
        long distinctStates =
                symbolicStats.states.min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
        return new Census(
                distinctStates,
                0,
                depth,
                0,
                cachedResultCount,
                elapsed,
                Identity.EXACT,
                new Footprint(0, 0, 0, heapBytes, 0),
                Optional.of(symbolicStats));
    }

    /// Returns false if [#depth] is only a lower bound, because the search did not go by levels.
    public boolean hasDepth() {
        return symbolic.map(Symbolic::breadthFirst).orElse(true);
    }

    /// Returns the number of distinct states, even if it exceeds the range of [#distinct].
    public BigInteger states() {
        return symbolic.map(Symbolic::states).orElseGet(() -> BigInteger.valueOf(distinct));
    }

    /// Creates statistics for a search that uses fingerprints.
    public Census(
            long distinctStates,
            long generatedStates,
            int depth,
            long queuedStates,
            long cachedResultCount,
            Duration elapsed) {
        this(
                distinctStates,
                generatedStates,
                depth,
                queuedStates,
                cachedResultCount,
                elapsed,
                Identity.FINGERPRINT,
                Footprint.NONE,
                Optional.empty());
    }

    /// Returns the number of states generated per second.
    public double rate() {
        return generated / Math.max(1e-3, elapsed.toNanos() / 1e9);
    }

    /// Estimates the probability that a fingerprint collision hid a state, using the birthday
    /// bound n(n-1)/2 · 2^-64 for uniformly random fingerprints. Returns 0 for an exact search.
    public double collisionProbability() {
        return identity == Identity.EXACT ? 0 : birthdayBound();
    }

    private double birthdayBound() {
        return Math.min(1, (double) distinct * (distinct - 1) / 2 * 0x1p-64);
    }
}
