package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict.Limit;

import java.util.Optional;
import java.util.function.LongSupplier;

/// Enforces cancellation and the depth, state, time and memory limits of a search, and records
/// which limit was reached.
final class Limits {

    private final Plan plan;
    private final Control control;
    private final LongSupplier distinct;
    private final LongSupplier outside;
    private final MemoryLimit memory;
    private final long began = System.nanoTime();
    private volatile Optional<Limit> met = Optional.empty();

    /// @param distinct supplies the number of states found
    /// @param outside supplies the off-heap memory in use, in bytes
    Limits(Plan plan, Control control, LongSupplier distinct, LongSupplier outside) {
        this.plan = plan;
        this.control = control;
        this.distinct = distinct;
        this.outside = outside;
        memory = new MemoryLimit(plan.storage().memory());
    }

    /// Returns the limit that stopped the search, if any.
    Optional<Limit> met() {
        return met;
    }

    void meet(Limit limit) {
        met = Optional.of(limit);
    }

    /// Clears a limit that did not prevent the current level from being completed.
    void forget() {
        met = Optional.empty();
    }

    /// Returns true if a limit prevents the level at this depth from being expanded.
    boolean stopBefore(int depth) {
        if (depth >= plan.maxDepth()) {
            meet(Limit.DEPTH);
        } else {
            look();
        }
        return met.isPresent();
    }

    /// Records the first limit that is exceeded.
    void look() {
        if (met.isEmpty()) {
            exceeded().ifPresent(this::meet);
        }
    }

    private Optional<Limit> exceeded() {
        if (control.stopped()) {
            return Optional.of(Limit.CANCELLED);
        }
        if (distinct.getAsLong() >= plan.maxStates()) {
            return Optional.of(Limit.STATES);
        }
        if (System.nanoTime() - began > plan.maxTime().toNanos()) {
            return Optional.of(Limit.TIME);
        }
        return memory.exceeded(outside.getAsLong()) ? Optional.of(Limit.MEMORY) : Optional.empty();
    }
}
