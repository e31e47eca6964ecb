package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.tables.Tables;

import java.util.Optional;
import java.util.function.Supplier;

/// Enforces cancellation and the state, time and memory limits during liveness checking.
final class LivenessLimits {

    private final Plan plan;
    private final Control control;
    private final MemoryLimit memory;
    private final long startNanos = System.nanoTime();

    LivenessLimits(Plan plan, Control control) {
        this.plan = plan;
        this.control = control;
        memory = new MemoryLimit(plan.storage().memory());
    }

    /// Thrown to abort liveness checking when a limit is reached.
    static final class LimitReached extends RuntimeException {

        private static final long serialVersionUID = 1;
        private final Limit limit;

        LimitReached(Limit limit) {
            super(limit.toString(), null, false, false);
            this.limit = limit;
        }

        Limit limit() {
            return limit;
        }
    }

    Plan plan() {
        return plan;
    }

    /// Returns the limit that has been reached, if any.
    ///
    /// @param states the number of states found so far
    Optional<Limit> exceeded(long states) {
        if (!control.proceed()) {
            return Optional.of(Limit.CANCELLED);
        }
        if (states >= plan.maxStates()) {
            return Optional.of(Limit.STATES);
        }
        if (isOutOfTime()) {
            return Optional.of(Limit.TIME);
        }
        return memory.exceeded(0) ? Optional.of(Limit.MEMORY) : Optional.empty();
    }

    private boolean isOutOfTime() {
        return System.nanoTime() - startNanos > plan.maxTime().toNanos();
    }

    /// Runs work that checks the time limit and cancellation before each call into model code.
    ///
    /// @throws LimitReached if that ends the work
    <T> T enforceDuring(Tables tables, Supplier<T> work) {
        return tables.invoker()
                .runUnless(() -> control.stopped() || isOutOfTime(), work)
                .orElseThrow(
                        () -> new LimitReached(control.stopped() ? Limit.CANCELLED : Limit.TIME));
    }

    /// Aborts the current computation if a limit has been reached.
    ///
    /// @throws LimitReached if a limit has been reached
    void throwIfExceeded() {
        exceeded(0)
                .ifPresent(limit -> {
                    throw new LimitReached(limit);
                });
    }
}
