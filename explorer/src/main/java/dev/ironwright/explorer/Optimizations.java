package dev.ironwright.explorer;

/// Whether a search uses its caches and shortcuts. All modes must give the same verdict.
public enum Optimizations {
    /// Each optimization starts when the search is large enough to benefit from it.
    ON,

    /// Every step and every claim is evaluated in every state, and equal values that differ in
    /// any way are separate states. Use it to confirm a verdict.
    OFF,

    /// All thresholds are at their minimum, so that small models exercise the optimized
    /// paths. Steps are not evaluated directly.
    EAGER,
    /// Like `ON`, but never evaluates steps directly, for callers that read [Report#cells].
    TABLES,
    /// Like `EAGER`, and evaluates steps directly wherever that is possible.
    DIRECT,
    /// Like `EAGER`, and keeps switching between the tables and direct evaluation.
    SWITCHING,
    /// Like `OFF`, but merges the same equal values as `ON`, so the state counts must agree.
    UNCACHED;

    /// Returns true if the thresholds are at their minimum.
    public boolean isEager() {
        return this == EAGER || this == DIRECT || this == SWITCHING;
    }

    /// Returns true if cached results and shortcuts may be used.
    public boolean enabled() {
        return this != OFF && this != UNCACHED;
    }

    /// Returns the size at which an optimization starts in this mode.
    public int threshold(int defaultValue, int minimum) {
        return switch (this) {
            case ON, TABLES -> defaultValue;
            case OFF, UNCACHED -> Integer.MAX_VALUE;
            case EAGER, DIRECT, SWITCHING -> minimum;
        };
    }
}
