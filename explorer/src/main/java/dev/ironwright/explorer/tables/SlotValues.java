package dev.ironwright.explorer.tables;

/// Decodes the ids in a state vector. [Tables] decodes interned ids. During direct evaluation,
/// some slots hold temporary ids instead, which must not be used as cache keys.
public interface SlotValues {

    /// Returns the value of a host, the shared or ghost variables, or the environment.
    Object value(int slot, int valueId);

    /// Returns true if the slot holds temporary ids.
    default boolean isDirect(int slot) {
        return false;
    }
}
