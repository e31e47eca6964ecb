package dev.ironwright.explorer.store;

/// Encodes a state's predecessor link in one `long`: the predecessor's number and the index of
/// the transition taken. For an initial state, it holds a marker and the state's index.
public final class PredecessorLink {

    private static final int TRANSITION_BITS = 24;
    private static final long TRANSITION_MASK = (1L << TRANSITION_BITS) - 1;
    private static final long NO_PREDECESSOR = (1L << Long.SIZE - TRANSITION_BITS) - 1;

    private PredecessorLink() {}

    /// Returns the link for transition `transitionIndex` of the state numbered `predecessorId`.
    public static long encode(long predecessorId, int transitionIndex) {
        return predecessorId << TRANSITION_BITS | transitionIndex;
    }

    /// Returns the link for the initial state with the given index.
    public static long forInitialState(int initialStateIndex) {
        return encode(NO_PREDECESSOR, initialStateIndex);
    }

    public static boolean isInitial(long encodedLink) {
        return predecessorId(encodedLink) == NO_PREDECESSOR;
    }

    /// Returns the predecessor's state number.
    public static long predecessorId(long encodedLink) {
        return encodedLink >>> TRANSITION_BITS;
    }

    /// Returns the index of the transition or initial state.
    public static int transitionIndex(long encodedLink) {
        return (int) (encodedLink & TRANSITION_MASK);
    }
}
