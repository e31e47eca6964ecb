package dev.ironwright.runtime.internal.session;

import java.util.concurrent.ThreadLocalRandom;

/// Chooses the indexes of new clients. The highest are reserved for the clients that only start
/// elections, so that an upgrade can tell their requests from commands.
public final class ClientIndexes {

    private static final int FIRST_RESERVED = Integer.MAX_VALUE - (1 << 20);

    private ClientIndexes() {}

    /// Returns the first of some consecutive indexes.
    public static int random(int count, boolean startsElections) {
        var random = ThreadLocalRandom.current();
        return startsElections
                ? random.nextInt(FIRST_RESERVED, Integer.MAX_VALUE - count)
                : random.nextInt(FIRST_RESERVED - count);
    }

    public static boolean startsElections(int index) {
        return index >= FIRST_RESERVED;
    }
}
