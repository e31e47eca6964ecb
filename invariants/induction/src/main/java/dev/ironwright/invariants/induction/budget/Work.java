package dev.ironwright.invariants.induction.budget;

import com.google.common.math.LongMath;

import java.time.Duration;

/// The operations that count against a work limit. Unlike time, their number does not depend
/// on the machine or its load.
///
/// Each has a fixed cost, which approximates its CPU time in nanoseconds, including that of
/// the surrounding code.
public enum Work {
    MODEL_CALL(150),
    /// A poll of the budget, which stands for the loops that count nothing else.
    POLL(100),
    SAMPLED_SUCCESSOR(800),
    SAMPLED_FACT(800),
    SAT_CLAUSE(2_000),
    SAT_PROPAGATION(300),
    SAT_INSPECTION(60),
    /// The evaluation of a solver query in one state.
    QUERY_EVALUATION(100_000),
    FORMULA_NODE(5_000),
    /// The evaluation of a lemma's literals for one binding.
    LEMMA_BINDING(100),

    ATOM_EVALUATION(25),
    VECTOR_COMPARISON(5);

    private static final long UNITS_PER_MILLISECOND = 1_000_000;

    private final int cost;

    Work(int cost) {
        this.cost = cost;
    }

    /// Returns the work that an idle core typically does in a given time.
    public static long of(Duration time) {
        return LongMath.saturatedMultiply(time.toMillis(), UNITS_PER_MILLISECOND);
    }

    public static long ofSeconds(long seconds) {
        return of(Duration.ofSeconds(seconds));
    }

    /// Charges operations to the budget of the current task, if any. The task is aborted only
    /// by its next [HangGuard#checkDeadline], so this is safe in the middle of an update.
    public void charge(long count) {
        HangGuard.charge(cost * count);
    }
}
