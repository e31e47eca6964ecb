package dev.ironwright.explorer.hostsets;

import com.google.errorprone.annotations.CanIgnoreReturnValue;

import java.util.Arrays;

/// An immutable set of states or moves of one host.
///
/// A *move* packs the ids of a state before and after a step. A state is stored as the move from
/// itself to itself, which is also how a step claim sees a host that does not act.
final class LocalSet {

    private final long[] moves;
    private final int hash;

    private LocalSet(long[] moves) {
        this.moves = moves;
        long sum = 0;
        for (long move : moves) {
            sum = (Long.rotateLeft(sum, 23) + move + 1) * 0x9E3779B97F4A7C15L;
        }
        hash = (int) (sum >>> Integer.SIZE);
    }

    static long move(int before, int after) {
        return (long) before << Integer.SIZE | after;
    }

    static int before(long move) {
        return (int) (move >>> Integer.SIZE);
    }

    static int after(long move) {
        return (int) move;
    }

    int size() {
        return moves.length;
    }

    long moveAt(int index) {
        return moves[index];
    }

    int stateAt(int index) {
        return before(moves[index]);
    }

    boolean containsState(int state) {
        return Arrays.binarySearch(moves, move(state, state)) >= 0;
    }

    boolean containsAll(LocalSet other) {
        if (other.moves.length >= moves.length) {
            return equals(other);
        }
        int index = 0;
        for (long move : other.moves) {
            while (index < moves.length && moves[index] < move) {
                index++;
            }
            if (index == moves.length || moves[index] != move) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LocalSet that
                && hash == that.hash
                && Arrays.equals(moves, that.moves);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /// Collects moves in any order, and with repetitions.
    static final class Builder {
        private long[] moves = new long[4];
        private int size;

        @CanIgnoreReturnValue
        Builder addMove(long move) {
            if (size == moves.length) {
                moves = Arrays.copyOf(moves, 2 * size);
            }
            moves[size++] = move;
            return this;
        }

        @CanIgnoreReturnValue
        Builder addState(int state) {
            return addMove(move(state, state));
        }

        @CanIgnoreReturnValue
        Builder addAll(LocalSet set) {
            for (long move : set.moves) {
                addMove(move);
            }
            return this;
        }

        LocalSet build() {
            Arrays.sort(moves, 0, size);
            int distinct = 0;
            for (int i = 0; i < size; i++) {
                if (distinct == 0 || moves[i] != moves[distinct - 1]) {
                    moves[distinct++] = moves[i];
                }
            }
            size = distinct;
            return new LocalSet(Arrays.copyOf(moves, size));
        }
    }
}
