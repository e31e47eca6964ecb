package dev.ironwright.explorer.store;

import java.util.Arrays;

/// The bit layout for packing a state vector and its sleep set into 64-bit words.
///
/// Each field is as wide as the ids seen so far require. A field that is always 0 takes no
/// bits, and no field crosses a word boundary.
public final class PackedLayout {

    private final int[] wordOfSlot;
    private final int[] shift;
    private final int[] bits;
    private final long[] mask;
    private final int slotCount;
    private final int wordCount;

    /// Creates a layout for states with empty sleep sets.
    ///
    /// @param bits the width of each slot; slots beyond the array hold 0
    public PackedLayout(int[] bits) {
        this(bits, 0);
    }

    /// @param bits the width of each slot; slots beyond the array hold 0
    /// @param sleepSetBits the width of the set of hosts that sleep
    public PackedLayout(int[] bits, int sleepSetBits) {
        slotCount = bits.length;
        this.bits = Arrays.copyOf(bits, slotCount + 1);
        this.bits[slotCount] = sleepSetBits;
        wordOfSlot = new int[slotCount + 1];
        shift = new int[slotCount + 1];
        mask = new long[slotCount + 1];
        int offset = 0;
        int freeBits = Long.SIZE;
        for (int field = 0; field <= slotCount; field++) {
            int width = this.bits[field];
            if (width > freeBits) {
                offset++;
                freeBits = Long.SIZE;
            }
            wordOfSlot[field] = offset;
            shift[field] = Long.SIZE - freeBits & Long.SIZE - 1;
            mask[field] = width == 0 ? 0 : -1L >>> Long.SIZE - width;
            freeBits -= width;
        }
        wordCount = offset + 1;
    }

    /// Returns the number of words per state.
    public int words() {
        return wordCount;
    }

    /// Returns the number of slots that may be non-zero.
    int slotCount() {
        return slotCount;
    }

    /// Returns the width of a slot, or of the sleep set, which follows the last slot.
    int width(int field) {
        return bits[field];
    }

    /// The bits that a slot takes; 0 when it holds 0 everywhere.
    public int bits(int slot) {
        return slot < slotCount ? bits[slot] : 0;
    }

    /// Returns the index of the word that contains a slot.
    public int word(int slot) {
        return wordOfSlot[slot];
    }

    /// Returns the mask of a slot within its word.
    public long mask(int slot) {
        return mask[slot] << shift[slot];
    }

    /// Returns true if both layouts have the same field widths.
    public boolean hasSameWidths(PackedLayout other) {
        return this == other || Arrays.equals(bits, other.bits);
    }

    /// Returns a layout that also fits this state. A wide slot that grows gets one spare bit.
    public PackedLayout widenedFor(int[] state, int slotsInUse, long sleepSet) {
        var newWidths = Arrays.copyOf(bits, Math.max(slotCount, slotsInUse));
        Arrays.fill(newWidths, slotCount, newWidths.length, 0);
        for (int slot = 0; slot < slotsInUse; slot++) {
            int bitsNeeded = Integer.SIZE - Integer.numberOfLeadingZeros(state[slot]);
            if (bitsNeeded > newWidths[slot]) {
                newWidths[slot] = Math.min(31, bitsNeeded + (bitsNeeded > 3 ? 1 : 0));
            }
        }
        return new PackedLayout(newWidths, Math.max(sleepSetBits(), bitsOf(sleepSet)));
    }

    private int sleepSetBits() {
        return bits[slotCount];
    }

    private static int bitsOf(long sleepSet) {
        return Long.SIZE - Long.numberOfLeadingZeros(sleepSet);
    }

    /// Returns the narrowest layout that is at least as wide as both.
    public PackedLayout or(PackedLayout other) {
        var newWidths = new int[Math.max(slotCount, other.slotCount)];
        for (int slot = 0; slot < newWidths.length; slot++) {
            newWidths[slot] = Math.max(widthOf(slot), other.widthOf(slot));
        }
        return new PackedLayout(newWidths, Math.max(sleepSetBits(), other.sleepSetBits()));
    }

    private int widthOf(int slot) {
        return slot < slotCount ? bits[slot] : 0;
    }

    /// Packs a state. Returns false if it does not fit, leaving `into` undefined.
    boolean pack(int[] state, int slotsInUse, long sleepSet, long[] into, int offset) {
        int overflow = 0;
        for (int slot = slotCount; slot < slotsInUse; slot++) {
            overflow |= state[slot];
        }
        long packedWord = 0;
        int current = 0;
        for (int slot = 0; slot < slotCount; slot++) {
            long id = state[slot];
            overflow |= (int) (id >>> bits[slot]);
            if (wordOfSlot[slot] != current) {
                into[offset + current] = packedWord;
                packedWord = 0;
                current = wordOfSlot[slot];
            }
            packedWord |= id << shift[slot];
        }
        if (wordOfSlot[slotCount] != current) {
            into[offset + current] = packedWord;
            packedWord = 0;
            current = wordOfSlot[slotCount];
        }
        into[offset + current] = packedWord | (sleepSet & mask[slotCount]) << shift[slotCount];
        return overflow == 0 && (sleepSet & ~mask[slotCount]) == 0;
    }

    /// Unpacks a state into a vector that holds 0 beyond the slots in use.
    void unpack(long[] from, int offset, int[] state, int slotsInUse) {
        for (int slot = 0; slot < slotCount; slot++) {
            state[slot] = (int) (from[offset + wordOfSlot[slot]] >>> shift[slot] & mask[slot]);
        }
        if (slotCount < slotsInUse) {
            Arrays.fill(state, slotCount, slotsInUse, 0);
        }
    }

    /// The hosts that sleep in a state, as a set of bits.
    long asleep(long[] from, int offset) {
        return from[offset + wordOfSlot[slotCount]] >>> shift[slotCount] & mask[slotCount];
    }
}
