package dev.ironwright.explorer.rows;

import java.util.Arrays;

/// Transitions that were evaluated for one state and are not cached. Each is a list of writes to
/// the state vector.
public final class UncachedTransitions extends Moves {

    /// The start of each move in this array and the end of the last, followed by the moves. A
    /// move is its action, and then pairs of a slot and its new id.
    private final int[] encodedTransitions;

    private UncachedTransitions(long[] deltasAndFlags, int[] encodedTransitions) {
        super(deltasAndFlags, deltasAndFlags.length >> 1, true);
        this.encodedTransitions = encodedTransitions;
    }

    /// Returns the number of slots that a move writes.
    public int writeCount(int transitionIndex) {
        return (encodedTransitions[transitionIndex + 1] - encodedTransitions[transitionIndex]) >> 1;
    }

    /// Returns the slot of a move's `writeIndex`-th write.
    public int writtenSlot(int transitionIndex, int writeIndex) {
        return encodedTransitions[encodedTransitions[transitionIndex] + 1 + 2 * writeIndex];
    }

    /// Returns the id that a move's `writeIndex`-th write stores.
    public int writtenValueId(int transitionIndex, int writeIndex) {
        return encodedTransitions[encodedTransitions[transitionIndex] + 2 + 2 * writeIndex];
    }

    @Override
    public int ordinalAt(int transitionIndex) {
        return transitionIndex;
    }

    @Override
    public int action(int transitionIndex) {
        return encodedTransitions[encodedTransitions[transitionIndex]];
    }

    /// Collects moves. It can be reused after [#build].
    public static final class Builder {

        private long[] deltasAndFlags = new long[32];
        private int[] transitionOffsets = new int[16];
        private int[] encodedTransitions = new int[64];
        private int transitionCount;
        private int encodedLength;

        /// Starts a move of the action with this index in the model.
        public void beginTransition(int actionIndex) {
            if (transitionCount == transitionOffsets.length) {
                transitionOffsets = Arrays.copyOf(transitionOffsets, 2 * transitionCount);
                deltasAndFlags = Arrays.copyOf(deltasAndFlags, 4 * transitionCount);
            }
            deltasAndFlags[2 * transitionCount] = 0;
            deltasAndFlags[2 * transitionCount + 1] = encodeFlags(false, -1, -1, -1);
            transitionOffsets[transitionCount++] = encodedLength;
            appendInt(actionIndex);
        }

        /// Adds a write, which changes the fingerprint by `fingerprintDelta`, to the current move.
        public void addSlotWrite(int slot, int valueId, long fingerprintDelta) {
            deltasAndFlags[2 * transitionCount - 2] += fingerprintDelta;
            appendInt(slot);
            appendInt(valueId);
        }

        /// Returns the id that a slot of `state` holds after the current move's writes so far.
        public int currentValueId(int[] state, int slot) {
            int writeOffset = findWriteOffset(slot);
            return writeOffset < 0 ? state[slot] : encodedTransitions[writeOffset + 1];
        }

        /// Like [#addSlotWrite], for a slot that the current move may have written already.
        public void addOrReplaceWrite(int slot, int valueId, long fingerprintDelta) {
            int writeOffset = findWriteOffset(slot);
            if (writeOffset < 0) {
                addSlotWrite(slot, valueId, fingerprintDelta);
            } else {
                deltasAndFlags[2 * transitionCount - 2] += fingerprintDelta;
                encodedTransitions[writeOffset + 1] = valueId;
            }
        }

        private int findWriteOffset(int slot) {
            for (int writeOffset = encodedLength - 2;
                    writeOffset > transitionOffsets[transitionCount - 1];
                    writeOffset -= 2) {
                if (encodedTransitions[writeOffset] == slot) {
                    return writeOffset;
                }
            }
            return -1;
        }

        private void appendInt(int value) {
            if (encodedLength == encodedTransitions.length) {
                encodedTransitions = Arrays.copyOf(encodedTransitions, 2 * encodedLength);
            }
            encodedTransitions[encodedLength++] = value;
        }

        public boolean isEmpty() {
            return transitionCount == 0;
        }

        public void clear() {
            transitionCount = 0;
            encodedLength = 0;
        }

        /// Returns the collected moves, and clears this builder.
        public UncachedTransitions build() {
            var packedTransitions = new int[transitionCount + 1 + encodedLength];
            for (int transitionIndex = 0; transitionIndex < transitionCount; transitionIndex++) {
                packedTransitions[transitionIndex] =
                        transitionCount + 1 + transitionOffsets[transitionIndex];
            }
            packedTransitions[transitionCount] = packedTransitions.length;
            System.arraycopy(
                    encodedTransitions, 0, packedTransitions, transitionCount + 1, encodedLength);
            var transitions =
                    new UncachedTransitions(
                            Arrays.copyOf(deltasAndFlags, 2 * transitionCount), packedTransitions);
            clear();
            return transitions;
        }
    }
}
