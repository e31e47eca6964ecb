package dev.ironwright.invariants.claims;

import java.util.List;
import java.util.Optional;

/// A bit-set cache for claims over two parts of the state, typically a host and a channel.
///
/// It records the pairs of contents for which the claims hold, so that the common case needs
/// one bit test instead of several hash lookups.
final class PassingPairs {

    /// Limits memory use, because large matrices are sparse.
    private static final int MAX_WORDS = 1 << 17;

    private final ObservedPart one;
    private final ObservedPart other;
    private final BitMatrix holds = new BitMatrix(MAX_WORDS);

    private PassingPairs(ObservedPart one, ObservedPart other) {
        this.one = one;
        this.other = other;
    }

    /// Returns a cache if there are exactly two parts and each reads a single slot.
    static Optional<PassingPairs> of(List<ObservedPart> places) {
        return places.size() == 2 && places.stream().allMatch(PassingPairs::isOfOneSlot)
                ? Optional.of(new PassingPairs(places.getFirst(), places.getLast()))
                : Optional.empty();
    }

    private static boolean isOfOneSlot(ObservedPart part) {
        return switch (part) {
            case ObservedPart.Host _,
                    ObservedPart.Packets _,
                    ObservedPart.Variables _,
                    ChangedPart _ ->
                    true;
            case ObservedPart.Inbox _,
                    ObservedPart.AllPackets _,
                    ObservedPart.Abstract _,
                    AllHostsPart _,
                    CollectionPart _ ->
                    false;
        };
    }

    /// Returns true if all tuples of this step are known to hold.
    boolean has(int[] before, int[] state) {
        int row = one.view(before, state);
        int bit = other.view(before, state);
        if (one.empty(row) || other.empty(bit)) {
            return true;
        }
        return holds.has(row, bit);
    }

    /// Records that all tuples of this step hold.
    void add(int[] before, int[] state) {
        holds.add(one.view(before, state), other.view(before, state));
    }
}
