package dev.ironwright.explorer.rows;

/// Some of the transitions that are enabled in a state, flattened for the inner loop of the
/// search. The *moves* are the transitions that may change the state.
public abstract sealed class Moves permits Bundle, UncachedTransitions {

    private static final int PACKET_NUMBER_SHIFT = 8;

    /// Two words for each move: its fingerprint delta and its [#encodeFlags].
    private final long[] deltasAndFlags;

    private final int transitionCount;
    private final boolean hasNonFaultTransition;

    Moves(long[] deltasAndFlags, int transitionCount, boolean hasNonFaultTransition) {
        this.deltasAndFlags = deltasAndFlags;
        this.transitionCount = transitionCount;
        this.hasNonFaultTransition = hasNonFaultTransition;
    }

    /// Encodes the values of [#isOpen], [#sleeps], [#onlyPacket] and [#event] for a move.
    ///
    /// @param hostIndex the index of the acting host, or -1
    static long encodeFlags(
            boolean hasStateDependentDelta, int hostIndex, int packetNumber, int eventId) {
        // No sleep set contains the last bit.
        int sleepSetBit = hostIndex < 0 || hostIndex >= Long.SIZE ? Long.SIZE - 1 : hostIndex;
        return (hasStateDependentDelta ? Long.MIN_VALUE : 0)
                | eventId + 1L << Integer.SIZE
                | (packetNumber < PacketNumbers.BITS ? packetNumber + 1 : 0) << PACKET_NUMBER_SHIFT
                | sleepSetBit;
    }

    /// Returns the number of the packet that a move sends, if it has a bit and nothing else
    /// makes the move open; otherwise -1.
    public final int onlyPacket(int transitionIndex) {
        return ((int) deltasAndFlags[2 * transitionIndex + 1] >>> PACKET_NUMBER_SHIFT) - 1;
    }

    /// Returns the total number of transitions.
    public final int size() {
        return transitionCount;
    }

    /// Returns the number of transitions that may change the state.
    public final int moves() {
        return deltasAndFlags.length >> 1;
    }

    /// Returns the state-independent part of a move's fingerprint delta.
    public final long change(int transitionIndex) {
        return deltasAndFlags[2 * transitionIndex];
    }

    /// Returns true if the delta also has a state-dependent part, from channels or ghost
    /// variables.
    public final boolean isOpen(int transitionIndex) {
        return deltasAndFlags[2 * transitionIndex + 1] < 0;
    }

    /// Returns true if the acting host is in the given sleep set.
    public final boolean sleeps(int transitionIndex, long sleepSet) {
        return (sleepSet >>> (int) deltasAndFlags[2 * transitionIndex + 1] & 1) != 0;
    }

    /// Returns true if some transition is not a fault.
    public final boolean progresses() {
        return hasNonFaultTransition;
    }

    /// Returns a move's index among these transitions.
    public abstract int ordinalAt(int transitionIndex);

    /// Returns the index in the model of a move's action, or -1 for an environment step.
    public abstract int action(int transitionIndex);

    /// Returns the id of a move's [Event], or -1 if it has none.
    public final int event(int transitionIndex) {
        return ((int) (deltasAndFlags[2 * transitionIndex + 1] >>> Integer.SIZE)
                        & Integer.MAX_VALUE)
                - 1;
    }
}
