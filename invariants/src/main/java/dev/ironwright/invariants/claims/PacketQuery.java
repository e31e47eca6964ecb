package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.protocols.Packet;

import java.util.Arrays;
import java.util.function.Predicate;

/// A search that a claim made in a `Packets` component, and its answer. The predicate is applied
/// once to each packet, so answering the search for another set takes a few mask operations.
final class PacketQuery {

    /// The predicate failed for some packet.
    private static final int UNKNOWN = -1;

    /// No packet matches.
    private static final int NONE = 0;

    /// Some packets match, and all of them have bits.
    private static final int SOME = 1;

    /// A packet without a bit matches.
    private static final int OTHERS = 2;

    private final SearchedPackets source;
    private final Predicate<Packet<?>> matches;
    private final boolean needsAll;

    /// For each word of a [PacketSet], the packets that were tested and those that match.
    private volatile long[] masks = {};

    private boolean found;
    private long[] expected = {};

    /// @param matches a pure function
    /// @param needsAll whether the answer is all matching packets, rather than whether there is one
    PacketQuery(SearchedPackets source, Predicate<Packet<?>> matches, boolean needsAll) {
        this.source = source;
        this.matches = matches;
        this.needsAll = needsAll;
    }

    /// Records the answer for the set in which the claim searched. Returns false if the query
    /// cannot be repeated.
    boolean recordAnswer(PacketSet packets) {
        int answer = answer(packets);
        found = answer != NONE;
        expected = new long[packets.words()];
        Arrays.setAll(expected, i -> packets.word(i) & matching(i));
        return answer != UNKNOWN && (!needsAll || answer != OTHERS);
    }

    /// Returns true if the query has the recorded answer in this set.
    boolean hasSameAnswer(PacketSet packets) {
        int answer = answer(packets);
        if (answer == UNKNOWN || found != (answer != NONE)) {
            return false;
        }
        return !needsAll || answer != OTHERS && hasSameMatches(packets);
    }

    private boolean hasSameMatches(PacketSet packets) {
        for (int i = 0; i < Math.max(packets.words(), expected.length); i++) {
            if ((packets.word(i) & matching(i)) != (i < expected.length ? expected[i] : 0)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the packets of a word to which the predicate has been applied.
    long tested(int word) {
        var known = masks;
        return 2 * word < known.length ? known[2 * word] : 0;
    }

    /// Returns the tested packets of a word that match.
    long matching(int word) {
        var known = masks;
        return 2 * word < known.length ? known[2 * word + 1] : 0;
    }

    private int answer(PacketSet packets) {
        int answer = NONE;
        for (int i = 0; i < packets.words(); i++) {
            long present = packets.word(i);
            if ((present & ~tested(i)) != 0 && !test(i, present)) {
                return UNKNOWN;
            }
            answer = (present & matching(i)) != 0 ? SOME : answer;
        }
        for (int i = 0; i < packets.listed(); i++) {
            var result = source.test(matches, packets.listed(i));
            if (result.isEmpty()) {
                return UNKNOWN;
            }
            answer = result.get() ? OTHERS : answer;
        }
        return answer;
    }

    /// Applies the predicate to the untested packets of a word. Returns false if that fails.
    private synchronized boolean test(int word, long present) {
        var more = Arrays.copyOf(masks, Math.max(masks.length, 2 * word + 2));
        for (long open = present & ~more[2 * word]; open != 0; open &= open - 1) {
            var result = source.test(matches, Long.SIZE * word + Long.numberOfTrailingZeros(open));
            if (result.isEmpty()) {
                return false;
            }
            more[2 * word + 1] |= result.get() ? Long.lowestOneBit(open) : 0;
        }
        more[2 * word] |= present;
        masks = more;
        return true;
    }
}
