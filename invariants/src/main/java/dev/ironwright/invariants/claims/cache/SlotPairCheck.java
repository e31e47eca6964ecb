package dev.ironwright.invariants.claims.cache;

import dev.ironwright.invariants.claims.AllHostsPart;
import dev.ironwright.invariants.claims.BitMatrix;
import dev.ironwright.invariants.claims.ChangedPart;
import dev.ironwright.invariants.claims.CollectionPart;
import dev.ironwright.invariants.claims.ObservedPart;

import java.util.List;
import java.util.OptionalInt;

/// Checks all claims that read one host and one other slot of the state vector, caching each
/// passing pair of values as a single bit.
final class SlotPairCheck implements StateCheck {

    /// Limits memory use, because large matrices are sparse.
    private static final int MAX_WORDS = 1 << 19;

    private final int host;
    private final int other;
    private final ClaimGroup[] groups;
    private final BitMatrix passed = new BitMatrix(MAX_WORDS);

    SlotPairCheck(int host, int other, List<ClaimGroup> groups) {
        assert groups.stream().allMatch(it -> otherSlot(it, host).equals(OptionalInt.of(other)))
                : "a group reads a slot that is not part of the key";
        this.host = host;
        this.other = other;
        this.groups = groups.toArray(ClaimGroup[]::new);
    }

    /// Returns the other slot, if the group reads exactly two slots of a single state.
    static OptionalInt otherSlot(ClaimGroup group, int host) {
        var slots = group.observedParts().stream().mapToInt(SlotPairCheck::slotOf).toArray();
        if (slots.length != 2 || slots[0] < 0 || slots[1] < 0) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(slots[0] == host ? slots[1] : slots[0]);
    }

    private static int slotOf(ObservedPart part) {
        return switch (part) {
            case ObservedPart.Host(var _, int host) -> host;
            case ObservedPart.Packets packets -> packets.channel().slot();
            case ObservedPart.Variables(var _, int slot) -> slot;
            case ObservedPart.Inbox _,
                    ObservedPart.AllPackets _,
                    ObservedPart.Abstract _,
                    AllHostsPart _,
                    ChangedPart _,
                    CollectionPart _ ->
                    -1;
        };
    }

    /// Checks unaffected groups too, because the cached bit must be valid for all of them.
    @Override
    public boolean holdsIfCheckedBefore(int[] before, int[] state) {
        if (passed.has(state[host], state[other])) {
            return true;
        }
        for (var group : groups) {
            if (!group.holdsIfCheckedBefore(before, state)) {
                return false;
            }
        }
        passed.add(state[host], state[other]);
        return true;
    }
}
