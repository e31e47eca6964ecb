package dev.ironwright.explorer.store;

import java.util.Arrays;

/// The bit layout for packing a state vector and its sleep set into 64-bit words.
///
/// Each field is as wide as the ids seen so far require. A field that is always 0 takes no
/// bits, and no field crosses a word boundary.
public final class PackedLayout {

    private final int[] wordOfSlot;
    private final int[] fieldShifts;
    private final int[] fieldWidths;
    private final long[] fieldMasks;

    /// Word `w` holds the slots from `firstSlotOfWord[w]` to before `firstSlotOfWord[w + 1]`.
    private final int[] firstSlotOfWord;

    private final int slotCount;
    private final int wordCount;

    /// Creates a layout for states with empty sleep sets.
    ///
    /// @param slotWidths the width of each slot; slots beyond the array hold 0
    public PackedLayout(int[] slotWidths) {
        this(slotWidths, 0);
    }

    /// @param fieldWidths the width of each slot; slots beyond the array hold 0
    /// @param sleepSetBits the width of the set of hosts that sleep
    public PackedLayout(int[] fieldWidths, int sleepSetBits) {
        slotCount = fieldWidths.length;
        this.fieldWidths = Arrays.copyOf(fieldWidths, slotCount + 1);
        this.fieldWidths[slotCount] = sleepSetBits;
        wordOfSlot = new int[slotCount + 1];
        fieldShifts = new int[slotCount + 1];
        fieldMasks = new long[slotCount + 1];
        int wordIndex = 0;
        int freeBits = Long.SIZE;
        for (int fieldIndex = 0; fieldIndex <= slotCount; fieldIndex++) {
            int fieldWidth = this.fieldWidths[fieldIndex];
            if (fieldWidth > freeBits) {
                wordIndex++;
                freeBits = Long.SIZE;
            }
            wordOfSlot[fieldIndex] = wordIndex;
            fieldShifts[fieldIndex] = Long.SIZE - freeBits & Long.SIZE - 1;
            fieldMasks[fieldIndex] = fieldWidth == 0 ? 0 : -1L >>> Long.SIZE - fieldWidth;
            freeBits -= fieldWidth;
        }
        wordCount = wordIndex + 1;
        firstSlotOfWord = new int[wordCount + 1];
        firstSlotOfWord[wordCount] = slotCount;
        for (int fieldIndex = slotCount; fieldIndex >= 0; fieldIndex--) {
            firstSlotOfWord[wordOfSlot[fieldIndex]] = fieldIndex;
        }
    }

    /// Returns the number of words per state.
    public int wordCount() {
        return wordCount;
    }

    /// Returns the number of slots that may be non-zero.
    int slotCount() {
        return slotCount;
    }

    /// Returns the width of a slot, or of the sleep set, which follows the last slot.
    int fieldWidth(int fieldIndex) {
        return fieldWidths[fieldIndex];
    }

    /// The bits that a slot takes; 0 when it holds 0 everywhere.
    public int slotWidth(int slot) {
        return slot < slotCount ? fieldWidths[slot] : 0;
    }

    /// Returns the index of the word that contains a slot.
    public int wordIndexOf(int slot) {
        return wordOfSlot[slot];
    }

    /// Returns the mask of a slot within its word.
    public long maskInWord(int slot) {
        return fieldMasks[slot] << fieldShifts[slot];
    }

    /// Returns true if both layouts have the same field widths.
    public boolean hasSameWidths(PackedLayout otherLayout) {
        return this == otherLayout || Arrays.equals(fieldWidths, otherLayout.fieldWidths);
    }

    /// Returns a layout that also fits this state. A wide slot that grows gets one spare bit.
    public PackedLayout widenedFor(int[] state, int slotsInUse, long sleepSet) {
        var newWidths = Arrays.copyOf(fieldWidths, Math.max(slotCount, slotsInUse));
        Arrays.fill(newWidths, slotCount, newWidths.length, 0);
        for (int slot = 0; slot < slotsInUse; slot++) {
            int bitsNeeded = Integer.SIZE - Integer.numberOfLeadingZeros(state[slot]);
            if (bitsNeeded > newWidths[slot]) {
                newWidths[slot] = Math.min(31, bitsNeeded + (bitsNeeded > 3 ? 1 : 0));
            }
        }
        return new PackedLayout(newWidths, Math.max(sleepSetBits(), bitsNeededFor(sleepSet)));
    }

    private int sleepSetBits() {
        return fieldWidths[slotCount];
    }

    private static int bitsNeededFor(long sleepSet) {
        return Long.SIZE - Long.numberOfLeadingZeros(sleepSet);
    }

    /// Returns the narrowest layout that is at least as wide as both.
    public PackedLayout mergedWith(PackedLayout otherLayout) {
        var newWidths = new int[Math.max(slotCount, otherLayout.slotCount)];
        for (int slot = 0; slot < newWidths.length; slot++) {
            newWidths[slot] = Math.max(widthOrZero(slot), otherLayout.widthOrZero(slot));
        }
        return new PackedLayout(newWidths, Math.max(sleepSetBits(), otherLayout.sleepSetBits()));
    }

    private int widthOrZero(int slot) {
        return slot < slotCount ? fieldWidths[slot] : 0;
    }

    /// Packs a state. Returns false if it does not fit, leaving `packedWords` undefined.
    boolean pack(int[] state, int slotsInUse, long sleepSet, long[] packedWords, int offset) {
        int overflowBits = 0;
        for (int slot = slotCount; slot < slotsInUse; slot++) {
            overflowBits |= state[slot];
        }
        for (int wordIndex = 0; wordIndex < wordCount; wordIndex++) {
            long packedWord = 0;
            int firstSlot = firstSlotOfWord[wordIndex];
            for (int slot = firstSlotOfWord[wordIndex + 1] - 1; slot >= firstSlot; slot--) {
                long valueId = state[slot];
                overflowBits |= (int) (valueId >>> fieldWidths[slot]);
                packedWord = packedWord << fieldWidths[slot] | valueId;
            }
            packedWords[offset + wordIndex] = packedWord;
        }
        packedWords[offset + wordCount - 1] |=
                (sleepSet & fieldMasks[slotCount]) << fieldShifts[slotCount];
        return overflowBits == 0 && (sleepSet & ~fieldMasks[slotCount]) == 0;
    }

    /// Unpacks a state into a vector that holds 0 beyond the slots in use.
    void unpack(long[] packedWords, int offset, int[] state, int slotsInUse) {
        for (int wordIndex = 0; wordIndex < wordCount; wordIndex++) {
            long remainingBits = packedWords[offset + wordIndex];
            int endSlot = firstSlotOfWord[wordIndex + 1];
            for (int slot = firstSlotOfWord[wordIndex]; slot < endSlot; slot++) {
                state[slot] = (int) (remainingBits & (1L << fieldWidths[slot]) - 1);
                remainingBits >>>= fieldWidths[slot];
            }
        }
        if (slotCount < slotsInUse) {
            Arrays.fill(state, slotCount, slotsInUse, 0);
        }
    }

    /// The hosts that sleep in a state, as a set of bits.
    long unpackSleepSet(long[] packedWords, int offset) {
        return packedWords[offset + wordOfSlot[slotCount]] >>> fieldShifts[slotCount]
                & fieldMasks[slotCount];
    }
}
