package dev.ironwright.invariants.induction.encoding;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.domain.StateSpace;

import java.util.Arrays;

/// The indexed domain of one quantified variable of a claim: either values of state variables,
/// or packets.
public final class ClaimAxis {

    private final StateSpace space;
    private final ImmutableIntArray slots;
    private final ImmutableIntArray values;
    private final ImmutableIntArray packets;
    private final int[] firstOfSlot;
    private final int[] placeOfPacket;

    private ClaimAxis(StateSpace space, ImmutableIntArray slotsRanged, ImmutableIntArray packets) {
        this.space = space;
        this.packets = packets;
        firstOfSlot = new int[space.slots()];
        Arrays.fill(firstOfSlot, -1);
        var owners = ImmutableIntArray.builder();
        var owned = ImmutableIntArray.builder();
        int elements = 0;
        for (int i = 0; i < slotsRanged.length(); i++) {
            int slot = slotsRanged.get(i);
            firstOfSlot[slot] = elements;
            for (int value = 0; value < space.size(slot); value++) {
                owners.add(slot);
                owned.add(value);
            }
            elements += space.size(slot);
        }
        slots = owners.build();
        values = owned.build();
        placeOfPacket = new int[space.packetCount()];
        Arrays.fill(placeOfPacket, -1);
        for (int i = 0; i < packets.length(); i++) {
            placeOfPacket[packets.get(i)] = i;
        }
    }

    static ClaimAxis ofSlots(StateSpace space, int... slots) {
        return new ClaimAxis(space, ImmutableIntArray.copyOf(slots), ImmutableIntArray.of());
    }

    static ClaimAxis ofPackets(StateSpace space, Class<?> message) {
        return new ClaimAxis(
                space,
                ImmutableIntArray.of(),
                ImmutableIntArray.copyOf(space.packetsWith(message)));
    }

    public int size() {
        return slots.length() + packets.length();
    }

    public boolean isOfPackets() {
        return slots.isEmpty();
    }

    int slot(int element) {
        return slots.get(element);
    }

    int value(int element) {
        return values.get(element);
    }

    public int packet(int element) {
        return packets.get(element);
    }

    /// A host with a state, a packet, or variables.
    Object part(int element) {
        return isOfPackets()
                ? space.packet(packets.get(element))
                : space.part(slots.get(element), values.get(element));
    }

    /// The element that is this slot with this value, or -1.
    public int of(int slot, int value) {
        return firstOfSlot[slot] < 0 ? -1 : firstOfSlot[slot] + value;
    }

    /// The first element of a slot, or -1; the others follow.
    public int first(int slot) {
        return firstOfSlot[slot];
    }

    /// The element that is this packet, or -1.
    public int ofPacket(int packet) {
        return placeOfPacket[packet];
    }

    /// Says what an element says; false when something else was said.
    boolean require(int element, PartialStateBuilder facts) {
        if (isOfPackets()) {
            facts.packet(packets.get(element));
            return true;
        }
        return facts.slot(slots.get(element), values.get(element));
    }
}
