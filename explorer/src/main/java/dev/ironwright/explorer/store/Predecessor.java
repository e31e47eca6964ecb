package dev.ironwright.explorer.store;

/// Encodes a state's predecessor link in one `long`: the predecessor's number and the index of
/// the transition taken. For an initial state, it holds a marker and the state's index.
public final class Predecessor {

    private static final int ORDINAL_BITS = 24;
    private static final long ORDINAL_MASK = (1L << ORDINAL_BITS) - 1;
    private static final long INITIAL = (1L << Long.SIZE - ORDINAL_BITS) - 1;

    private Predecessor() {}

    /// Returns the link for transition `ordinal` of the state numbered `from`.
    public static long of(long from, int ordinal) {
        return from << ORDINAL_BITS | ordinal;
    }

    /// Returns the link for the initial state with the given index.
    public static long initial(int ordinal) {
        return of(INITIAL, ordinal);
    }

    public static boolean isInitial(long link) {
        return from(link) == INITIAL;
    }

    /// Returns the predecessor's state number.
    public static long from(long link) {
        return link >>> ORDINAL_BITS;
    }

    /// Returns the index of the transition or initial state.
    public static int ordinal(long link) {
        return (int) (link & ORDINAL_MASK);
    }
}
