package dev.ironwright.explorer.hostsets;

import com.google.common.primitives.ImmutableIntArray;

import java.util.Arrays;

/// An immutable state vector without its trailing zeros, so that new channels do not change it.
final class IdVector {

    private final int[] ids;
    private final int hash;

    IdVector(int[] state) {
        int length = state.length;
        while (length > 0 && state[length - 1] == 0) {
            length--;
        }
        ids = Arrays.copyOf(state, length);
        long sum = 0;
        for (int id : ids) {
            // The usual polynomial hash often collides for small ids.
            sum = (Long.rotateLeft(sum, 23) + id + 1) * 0x9E3779B97F4A7C15L;
        }
        hash = (int) (sum >>> Integer.SIZE);
    }

    int get(int slot) {
        return slot < ids.length ? ids[slot] : 0;
    }

    int length() {
        return ids.length;
    }

    /// Returns a new array of the given length, padded with zeros.
    int[] toArray(int length) {
        return Arrays.copyOf(ids, length);
    }

    /// Overwrites all slots of a state.
    void copyTo(int[] state) {
        System.arraycopy(ids, 0, state, 0, ids.length);
        Arrays.fill(state, ids.length, state.length, 0);
    }

    /// Returns the vector after some writes, given as pairs of a slot and an id.
    IdVector with(ImmutableIntArray writes) {
        int length = ids.length;
        for (int i = 0; i < writes.length(); i += 2) {
            length = Math.max(length, writes.get(i) + 1);
        }
        var state = toArray(length);
        for (int i = 0; i < writes.length(); i += 2) {
            state[writes.get(i)] = writes.get(i + 1);
        }
        return new IdVector(state);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IdVector that && hash == that.hash && Arrays.equals(ids, that.ids);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
