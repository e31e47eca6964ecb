package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.Inbox;

import java.util.Arrays;
import java.util.SplittableRandom;

/// Deterministic pseudo-random choices: the same seed and key always give the same result.
record Dice(long seed) {

    /// Returns a generator seeded with the string form of the key. The names of records and
    /// their components are thus part of a key: renaming them changes the random models.
    SplittableRandom randomFor(Object... key) {
        return new SplittableRandom(31 * seed + Arrays.toString(key).hashCode());
    }

    /// Returns a key for the contents of an inbox, which includes their order only if
    /// `ordered`.
    static Object contents(Inbox<?> inbox, boolean ordered) {
        return ordered
                ? inbox
                : inbox.host() + ": " + inbox.stream().map(Object::toString).sorted().toList();
    }
}
