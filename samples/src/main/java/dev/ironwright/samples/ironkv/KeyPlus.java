package dev.ironwright.samples.ironkv;

/// A bound of a key range: a key, or a sentinel below or above all keys.
public sealed interface KeyPlus extends Comparable<KeyPlus> {

    /// The range bound below all keys.
    record KeyZero() implements KeyPlus {
        @Override
        public int rank() {
            return Integer.MIN_VALUE;
        }

        @Override
        public String toString() {
            return "zero";
        }
    }

    /// A range bound at a specific key.
    record Key(int rank) implements KeyPlus {
        @Override
        public String toString() {
            return Integer.toString(rank);
        }
    }

    /// The range bound above all keys.
    record KeyInf() implements KeyPlus {
        @Override
        public int rank() {
            return Integer.MAX_VALUE;
        }

        @Override
        public String toString() {
            return "inf";
        }
    }

    /// Returns the value by which bounds are ordered.
    int rank();

    @Override
    default int compareTo(KeyPlus other) {
        return Integer.compare(rank(), other.rank());
    }
}
