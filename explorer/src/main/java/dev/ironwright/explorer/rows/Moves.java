package dev.ironwright.explorer.rows;

/// Some of the transitions that are enabled in a state, flattened for the inner loop of the
/// search. The *moves* are the transitions that may change the state.
public abstract sealed class Moves permits Bundle, DirectMoves {

    private static final int PACKET_SHIFT = 8;

    /// Two words for each move: its fingerprint delta and its [#flags].
    private final long[] words;

    private final int size;
    private final boolean progresses;

    Moves(long[] words, int size, boolean progresses) {
        this.words = words;
        this.size = size;
        this.progresses = progresses;
    }

    /// Encodes the values of [#isOpen], [#sleeps], [#onlyPacket] and [#event] for a move.
    ///
    /// @param host the index of the acting host, or -1
    static long flags(boolean open, int host, int packet, int event) {
        // No sleep set contains the last bit.
        int bit = host < 0 || host >= Long.SIZE ? Long.SIZE - 1 : host;
        return (open ? Long.MIN_VALUE : 0)
                | event + 1L << Integer.SIZE
                | (packet < PacketNumbers.BITS ? packet + 1 : 0) << PACKET_SHIFT
                | bit;
    }

    /// Returns the number of the packet that a move sends, if it has a bit and nothing else
    /// makes the move open; otherwise -1.
    public final int onlyPacket(int move) {
        return ((int) words[2 * move + 1] >>> PACKET_SHIFT) - 1;
    }

    /// Returns the total number of transitions.
    public final int size() {
        return size;
    }

    /// Returns the number of transitions that may change the state.
    public final int moves() {
        return words.length >> 1;
    }

    /// Returns the state-independent part of a move's fingerprint delta.
    public final long change(int move) {
        return words[2 * move];
    }

    /// Returns true if the delta also has a state-dependent part, from channels or ghost
    /// variables.
    public final boolean isOpen(int move) {
        return words[2 * move + 1] < 0;
    }

    /// Returns true if the acting host is in the given sleep set.
    public final boolean sleeps(int move, long sleepSet) {
        return (sleepSet >>> (int) words[2 * move + 1] & 1) != 0;
    }

    /// Returns true if some transition is not a fault.
    public final boolean progresses() {
        return progresses;
    }

    /// Returns a move's index among these transitions.
    public abstract int ordinalAt(int move);

    /// Returns the index in the model of a move's action, or -1 for an environment step.
    public abstract int action(int move);

    /// Returns the id of a move's [Event], or -1 if it has none.
    public final int event(int move) {
        return ((int) (words[2 * move + 1] >>> Integer.SIZE) & Integer.MAX_VALUE) - 1;
    }
}
