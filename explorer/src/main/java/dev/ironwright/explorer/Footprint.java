package dev.ironwright.explorer;

/// The memory and disk usage of a search, in bytes.
///
/// @param set off-heap memory of the visited set
/// @param tree heap memory of the compressed states in an exact search
/// @param queue heap memory of unexpanded states and predecessor links
/// @param heap total heap usage, including uncollected garbage
/// @param disk disk space of spilled states and checkpoints
public record Footprint(long set, long tree, long queue, long heap, long disk) {

    /// Zero usage.
    public static final Footprint NONE = new Footprint(0, 0, 0, 0, 0);

    /// Returns the sum of heap and off-heap memory.
    public long memory() {
        return set + heap;
    }
}
