package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.rows.PacketSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A search that a claim made in a `Packets` component, and its result. The predicate is
/// applied once to each packet, so repeating the search for another set takes a few mask
/// operations.
final class PacketQuery {

    /// The predicate failed for some packet.
    private static final int UNKNOWN = -1;

    /// No packet matches.
    private static final int NO_MATCH = 0;

    /// Some packets match, and all of them have bits.
    private static final int MATCH_WITH_BIT = 1;

    /// A packet without a bit matches.
    private static final int MATCH_WITHOUT_BIT = 2;

    /// A pure predicate on packets.
    @FunctionalInterface
    interface Test {
        /// The result if the predicate cannot be applied to some packet.
        long FAILED = -1;

        /// Returns those of the given packets of a word that match, or [#FAILED].
        long matching(int word, long packets);
    }

    private final Test predicate;
    private final @Nullable PacketQuery coveringQuery;
    private final boolean needsAllMatches;

    /// For each word of a [PacketSet], the packets that were tested and those that match.
    private volatile long[] masks = {};

    private boolean hadMatch;
    private long[] recordedMatches = {};

    /// @param coveringQuery a query that is shared between evaluations, and matches every
    ///   packet that this one does
    /// @param needsAllMatches whether the result is all matching packets, rather than whether
    ///   there is one
    PacketQuery(Test predicate, @Nullable PacketQuery coveringQuery, boolean needsAllMatches) {
        this.coveringQuery = coveringQuery;
        this.predicate = predicate;
        this.needsAllMatches = needsAllMatches;
    }

    /// Records the result for the set in which the claim searched. Returns false if the query
    /// cannot be repeated.
    boolean recordResult(PacketSet packets) {
        int result = classify(packets);
        hadMatch = result != NO_MATCH;
        recordedMatches = new long[packets.words()];
        Arrays.setAll(recordedMatches, i -> packets.word(i) & matching(i));
        return result != UNKNOWN && (!needsAllMatches || result != MATCH_WITHOUT_BIT);
    }

    /// Returns true if the query has the recorded result in this set.
    boolean hasSameResult(PacketSet packets) {
        int result = classify(packets);
        if (result == UNKNOWN || hadMatch != (result != NO_MATCH)) {
            return false;
        }
        return !needsAllMatches || result != MATCH_WITHOUT_BIT && hasSameMatches(packets);
    }

    private boolean hasSameMatches(PacketSet packets) {
        for (int i = 0; i < Math.max(packets.words(), recordedMatches.length); i++) {
            if ((packets.word(i) & matching(i))
                    != (i < recordedMatches.length ? recordedMatches[i] : 0)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the packets of a word to which the predicate has been applied.
    long tested(int word) {
        var currentMasks = masks;
        return 2 * word < currentMasks.length ? currentMasks[2 * word] : 0;
    }

    /// Returns the tested packets of a word that match.
    long matching(int word) {
        var currentMasks = masks;
        return 2 * word < currentMasks.length ? currentMasks[2 * word + 1] : 0;
    }

    private int classify(PacketSet packets) {
        int result = NO_MATCH;
        for (int i = 0; i < packets.words(); i++) {
            long presentMask = packets.word(i);
            if ((presentMask & ~tested(i)) != 0 && !testPacketsInWord(i, presentMask)) {
                return UNKNOWN;
            }
            result = (presentMask & matching(i)) != 0 ? MATCH_WITH_BIT : result;
        }
        for (int i = 0; i < packets.listed(); i++) {
            long matchMask = predicate.matching(packets.listed(i) >>> 6, 1L << packets.listed(i));
            if (matchMask == Test.FAILED) {
                return UNKNOWN;
            }
            result = matchMask != 0 ? MATCH_WITHOUT_BIT : result;
        }
        return result;
    }

    /// Applies this query's predicate to the packets in one 64-bit word of a packet bit set,
    /// and records which ones match. Packets that were tested earlier are skipped. Returns
    /// false if the predicate cannot be evaluated.
    private synchronized boolean testPacketsInWord(int word, long presentMask) {
        var updatedMasks = Arrays.copyOf(masks, Math.max(masks.length, 2 * word + 2));
        if (coveringQuery != null
                && ((presentMask & ~coveringQuery.tested(word)) == 0
                        || coveringQuery.testPacketsInWord(word, presentMask))) {
            // In this order, a concurrent test can only add packets to the second mask.
            updatedMasks[2 * word] |= coveringQuery.tested(word) & ~coveringQuery.matching(word);
        }
        long untestedMask = presentMask & ~updatedMasks[2 * word];
        long matchingMask = untestedMask == 0 ? 0 : predicate.matching(word, untestedMask);
        if (matchingMask == Test.FAILED) {
            return false;
        }
        updatedMasks[2 * word] |= presentMask;
        updatedMasks[2 * word + 1] |= matchingMask;
        masks = updatedMasks;
        return true;
    }
}
