package dev.ironwright.invariants.claims.cache;

import dev.ironwright.invariants.claims.AllHostsPart;
import dev.ironwright.invariants.claims.BitMatrix;
import dev.ironwright.invariants.claims.ChangedPart;
import dev.ironwright.invariants.claims.CollectionPart;
import dev.ironwright.invariants.claims.ObservedPart;

import java.util.List;
import java.util.Optional;

/// A bit-set cache for claims over two parts of the state, typically a host and a channel.
///
/// It records the pairs of contents for which the claims hold, so that the common case needs
/// one bit test instead of several hash lookups.
final class PassingPairs {

    /// Limits memory use, because large matrices are sparse.
    private static final int MAX_WORDS = 1 << 17;

    private final ObservedPart rowPart;
    private final ObservedPart columnPart;
    private final BitMatrix passed = new BitMatrix(MAX_WORDS);

    private PassingPairs(ObservedPart rowPart, ObservedPart columnPart) {
        this.rowPart = rowPart;
        this.columnPart = columnPart;
    }

    /// Returns a cache if there are exactly two parts and each reads a single slot.
    static Optional<PassingPairs> of(List<ObservedPart> parts) {
        return parts.size() == 2 && parts.stream().allMatch(PassingPairs::readsOneSlot)
                ? Optional.of(new PassingPairs(parts.getFirst(), parts.getLast()))
                : Optional.empty();
    }

    private static boolean readsOneSlot(ObservedPart part) {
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
        int row = rowPart.view(before, state);
        int column = columnPart.view(before, state);
        if (rowPart.isEmpty(row) || columnPart.isEmpty(column)) {
            return true;
        }
        return passed.has(row, column);
    }

    /// Records that all tuples of this step hold.
    void add(int[] before, int[] state) {
        passed.add(rowPart.view(before, state), columnPart.view(before, state));
    }
}
