package dev.ironwright.explorer.rows;

import java.util.Arrays;

/// Transitions that were evaluated for one state and are not cached. Each is a list of writes to
/// the state vector.
public final class DirectMoves extends Moves {

    /// The start of each move in this array and the end of the last, followed by the moves. A
    /// move is its action, and then pairs of a slot and its new id.
    private final int[] code;

    private DirectMoves(long[] moveData, int[] code) {
        super(moveData, moveData.length >> 1, true);
        this.code = code;
    }

    /// Returns the number of slots that a move writes.
    public int writes(int move) {
        return (code[move + 1] - code[move]) >> 1;
    }

    /// Returns the slot of a move's `i`-th write.
    public int slot(int move, int i) {
        return code[code[move] + 1 + 2 * i];
    }

    /// Returns the id that a move's `i`-th write stores.
    public int id(int move, int i) {
        return code[code[move] + 2 + 2 * i];
    }

    @Override
    public int ordinalAt(int move) {
        return move;
    }

    @Override
    public int action(int move) {
        return code[code[move]];
    }

    /// Collects moves. It can be reused after [#build].
    public static final class Builder {

        private long[] moveData = new long[32];
        private int[] starts = new int[16];
        private int[] code = new int[64];
        private int moves;
        private int length;

        /// Starts a move of the action with this index in the model.
        public void begin(int action) {
            if (moves == starts.length) {
                starts = Arrays.copyOf(starts, 2 * moves);
                moveData = Arrays.copyOf(moveData, 4 * moves);
            }
            moveData[2 * moves] = 0;
            moveData[2 * moves + 1] = flags(false, -1, -1, -1);
            starts[moves++] = length;
            push(action);
        }

        /// Adds a write, which changes the fingerprint by `delta`, to the current move.
        public void write(int slot, int id, long delta) {
            moveData[2 * moves - 2] += delta;
            push(slot);
            push(id);
        }

        /// Returns the id that a slot of `state` holds after the current move's writes so far.
        public int current(int[] state, int slot) {
            int offset = find(slot);
            return offset < 0 ? state[slot] : code[offset + 1];
        }

        /// Like [#write], for a slot that the current move may have written already.
        public void rewrite(int slot, int id, long delta) {
            int offset = find(slot);
            if (offset < 0) {
                write(slot, id, delta);
            } else {
                moveData[2 * moves - 2] += delta;
                code[offset + 1] = id;
            }
        }

        private int find(int slot) {
            for (int offset = length - 2; offset > starts[moves - 1]; offset -= 2) {
                if (code[offset] == slot) {
                    return offset;
                }
            }
            return -1;
        }

        private void push(int word) {
            if (length == code.length) {
                code = Arrays.copyOf(code, 2 * length);
            }
            code[length++] = word;
        }

        public boolean isEmpty() {
            return moves == 0;
        }

        public void clear() {
            moves = 0;
            length = 0;
        }

        /// Returns the collected moves, and clears this builder.
        public DirectMoves build() {
            var packedCode = new int[moves + 1 + length];
            for (int move = 0; move < moves; move++) {
                packedCode[move] = moves + 1 + starts[move];
            }
            packedCode[moves] = packedCode.length;
            System.arraycopy(code, 0, packedCode, moves + 1, length);
            var directMoves = new DirectMoves(Arrays.copyOf(moveData, 2 * moves), packedCode);
            clear();
            return directMoves;
        }
    }
}
