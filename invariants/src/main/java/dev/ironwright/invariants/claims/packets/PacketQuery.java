package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.rows.PacketSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A search that a claim made in a `Packets` component, and its result. The predicate is
/// applied once to each packet, so repeating the search for another set takes a few mask
/// operations.
final class PacketQuery {

    /// The predicate failed for some packet.
    private static final int MATCH_UNKNOWN = -1;

    /// No packet matches.
    private static final int NO_MATCH = 0;

    /// Some packets match, and all of them have bits.
    private static final int MATCH_IN_BIT_SET = 1;

    /// A packet without a bit matches.
    private static final int MATCH_OUTSIDE_BIT_SET = 2;

    /// A pure predicate on packets.
    @FunctionalInterface
    interface MaskPredicate {
        /// The result if the predicate cannot be applied to some packet.
        long EVALUATION_FAILED = -1;

        /// Returns those of the given packets of a word that match, or [#EVALUATION_FAILED].
        long matchingMask(int wordIndex, long packetMask);
    }

    private final MaskPredicate predicate;
    private final @Nullable PacketQuery coveringQuery;
    private final boolean needsAllMatches;

    /// For each word of a [PacketSet], the packets that were tested and those that match.
    private volatile long[] testedAndMatchingMasks = {};

    private boolean hadMatch;
    private long[] recordedMatchMasks = {};

    /// @param coveringQuery a query that is shared between evaluations, and matches every
    ///   packet that this one does
    /// @param needsAllMatches whether the result is all matching packets, rather than whether
    ///   there is one
    PacketQuery(
            MaskPredicate predicate, @Nullable PacketQuery coveringQuery, boolean needsAllMatches) {
        this.coveringQuery = coveringQuery;
        this.predicate = predicate;
        this.needsAllMatches = needsAllMatches;
    }

    /// Records the result for the set in which the claim searched. Returns false if the query
    /// cannot be repeated.
    boolean recordResult(PacketSet packets) {
        int matchKind = classifyMatches(packets);
        hadMatch = matchKind != NO_MATCH;
        recordedMatchMasks = new long[packets.words()];
        Arrays.setAll(recordedMatchMasks, i -> packets.word(i) & matchingMask(i));
        return matchKind != MATCH_UNKNOWN
                && (!needsAllMatches || matchKind != MATCH_OUTSIDE_BIT_SET);
    }

    /// Returns true if the query has the recorded result in this set.
    boolean hasSameResult(PacketSet packets) {
        int matchKind = classifyMatches(packets);
        if (matchKind == MATCH_UNKNOWN || hadMatch != (matchKind != NO_MATCH)) {
            return false;
        }
        return !needsAllMatches || matchKind != MATCH_OUTSIDE_BIT_SET && hasSameMatches(packets);
    }

    private boolean hasSameMatches(PacketSet packets) {
        for (int i = 0; i < Math.max(packets.words(), recordedMatchMasks.length); i++) {
            if ((packets.word(i) & matchingMask(i))
                    != (i < recordedMatchMasks.length ? recordedMatchMasks[i] : 0)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the packets of a word to which the predicate has been applied.
    long testedMask(int wordIndex) {
        var currentMasks = testedAndMatchingMasks;
        return 2 * wordIndex < currentMasks.length ? currentMasks[2 * wordIndex] : 0;
    }

    /// Returns the tested packets of a word that match.
    long matchingMask(int wordIndex) {
        var currentMasks = testedAndMatchingMasks;
        return 2 * wordIndex < currentMasks.length ? currentMasks[2 * wordIndex + 1] : 0;
    }

    private int classifyMatches(PacketSet packets) {
        int matchKind = NO_MATCH;
        for (int i = 0; i < packets.words(); i++) {
            long presentMask = packets.word(i);
            if ((presentMask & ~testedMask(i)) != 0 && !testPacketsInWord(i, presentMask)) {
                return MATCH_UNKNOWN;
            }
            matchKind = (presentMask & matchingMask(i)) != 0 ? MATCH_IN_BIT_SET : matchKind;
        }
        for (int i = 0; i < packets.listed(); i++) {
            long matchMask =
                    predicate.matchingMask(packets.listed(i) >>> 6, 1L << packets.listed(i));
            if (matchMask == MaskPredicate.EVALUATION_FAILED) {
                return MATCH_UNKNOWN;
            }
            matchKind = matchMask != 0 ? MATCH_OUTSIDE_BIT_SET : matchKind;
        }
        return matchKind;
    }

    /// Applies this query's predicate to the packets in one 64-bit word of a packet bit set,
    /// and records which ones match. Packets that were tested earlier are skipped. Returns
    /// false if the predicate cannot be evaluated.
    private synchronized boolean testPacketsInWord(int wordIndex, long presentMask) {
        var updatedMasks =
                Arrays.copyOf(
                        testedAndMatchingMasks,
                        Math.max(testedAndMatchingMasks.length, 2 * wordIndex + 2));
        if (coveringQuery != null
                && ((presentMask & ~coveringQuery.testedMask(wordIndex)) == 0
                        || coveringQuery.testPacketsInWord(wordIndex, presentMask))) {
            // In this order, a concurrent test can only add packets to the second mask.
            updatedMasks[2 * wordIndex] |=
                    coveringQuery.testedMask(wordIndex) & ~coveringQuery.matchingMask(wordIndex);
        }
        long untestedMask = presentMask & ~updatedMasks[2 * wordIndex];
        long matchingMask = untestedMask == 0 ? 0 : predicate.matchingMask(wordIndex, untestedMask);
        if (matchingMask == MaskPredicate.EVALUATION_FAILED) {
            return false;
        }
        updatedMasks[2 * wordIndex] |= presentMask;
        updatedMasks[2 * wordIndex + 1] |= matchingMask;
        testedAndMatchingMasks = updatedMasks;
        return true;
    }
}
