package dev.ironwright.invariants.claims.cache;

import dev.ironwright.invariants.claims.BitMatrix;
import dev.ironwright.invariants.claims.ObservedCollection;
import dev.ironwright.invariants.claims.ObservedHostFields;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedRoleHosts;
import dev.ironwright.invariants.claims.ObservedSlotChange;

import java.util.List;
import java.util.Optional;

/// A bit-set cache for claims over two parts of the state, typically a host and a channel.
///
/// It records the pairs of contents for which the claims hold, so that the common case needs
/// one bit test instead of several hash lookups.
final class PassingValuePairCache {

    /// Limits memory use, because large matrices are sparse.
    private static final int MAX_MATRIX_WORDS = 1 << 17;

    private final ObservedPart firstObservedPart;
    private final ObservedPart secondObservedPart;

    /// The slots of the two parts if both are host states, whose ids need no lookup; otherwise -1.
    private final int firstHostSlot;

    private final int secondHostSlot;
    private final BitMatrix passingPairs = new BitMatrix(MAX_MATRIX_WORDS);

    private PassingValuePairCache(ObservedPart firstObservedPart, ObservedPart secondObservedPart) {
        this.firstObservedPart = firstObservedPart;
        this.secondObservedPart = secondObservedPart;
        if (firstObservedPart instanceof ObservedPart.HostState firstHost
                && secondObservedPart instanceof ObservedPart.HostState secondHost) {
            firstHostSlot = firstHost.hostIndex();
            secondHostSlot = secondHost.hostIndex();
        } else {
            firstHostSlot = -1;
            secondHostSlot = -1;
        }
    }

    /// Returns a cache if there are exactly two parts and each reads a single slot.
    static Optional<PassingValuePairCache> createIfApplicable(List<ObservedPart> observedParts) {
        return observedParts.size() == 2
                        && observedParts.stream().allMatch(PassingValuePairCache::readsOneSlot)
                ? Optional.of(
                        new PassingValuePairCache(
                                observedParts.getFirst(), observedParts.getLast()))
                : Optional.empty();
    }

    private static boolean readsOneSlot(ObservedPart observedPart) {
        return switch (observedPart) {
            case ObservedPart.HostState _,
                    ObservedPart.ChannelPackets _,
                    ObservedPart.GlobalVariables _,
                    ObservedHostFields _,
                    ObservedSlotChange _ ->
                    true;
            case ObservedPart.Inbox _,
                    ObservedPart.AllPackets _,
                    ObservedPart.AbstractState _,
                    ObservedRoleHosts _,
                    ObservedCollection _ ->
                    false;
        };
    }

    /// Returns true if all tuples of this step are known to hold.
    boolean isKnownToPass(int[] stateBefore, int[] state) {
        if (firstHostSlot >= 0) {
            return passingPairs.isSet(state[firstHostSlot], state[secondHostSlot]);
        }
        int firstValueId = firstObservedPart.valueId(stateBefore, state);
        int secondValueId = secondObservedPart.valueId(stateBefore, state);
        if (firstObservedPart.hasNoElements(firstValueId)
                || secondObservedPart.hasNoElements(secondValueId)) {
            return true;
        }
        return passingPairs.isSet(firstValueId, secondValueId);
    }

    /// Records that all tuples of this step hold.
    void recordPass(int[] stateBefore, int[] state) {
        passingPairs.set(
                firstObservedPart.valueId(stateBefore, state),
                secondObservedPart.valueId(stateBefore, state));
    }
}
