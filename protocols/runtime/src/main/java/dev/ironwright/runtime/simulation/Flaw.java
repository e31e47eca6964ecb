package dev.ironwright.runtime.simulation;

/// A deliberate durability bug, injected to test that the simulation detects it.
public enum Flaw {
    /// No bug.
    NONE,
    /// Fsync returns without making the data durable.
    DISKS_THAT_LIE,
    /// Messages and acknowledgements are sent before their journal records are durable.
    LATE_WRITES
}
