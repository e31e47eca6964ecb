package dev.ironwright.junit.hashing;

/// Application code that relies on wrap-around.
public final class Hashes {
    private Hashes() {}

    public static int bit(int value) {
        return (value * 0x7fffffff) & 1;
    }
}
