package dev.ironwright.explorer;

import java.time.Duration;

/// How to explore.
///
/// @param workers threads that expand states, at least 1
/// @param limits where to stop
/// @param deadlock true when a state without enabled actions that is not final is an error
/// @param reductions which states and steps may be left out
/// @param storage how and where what is found is kept
/// @param order which of the states found are expanded next
public record Plan(
        int workers,
        Limits limits,
        boolean deadlock,
        Reductions reductions,
        Storage storage,
        Order order) {

    /// Where to stop.
    ///
    /// @param depth levels to explore, the initial level being 1
    /// @param states distinct states after which to stop
    /// @param time time after which to stop
    /// @param step how long one step of the model may take before it counts as hanging
    /// @param atFirst true when the first violation or deadlock ends the search; else it keeps going
    ///     until every claim was found that can break
    public record Limits(int depth, long states, Duration time, Duration step, boolean atFirst) {

        /// None, but ten seconds for a step.
        public static final Limits NONE =
                new Limits(
                        Integer.MAX_VALUE,
                        Long.MAX_VALUE,
                        Duration.ofDays(36_500),
                        Duration.ofSeconds(10));

        public Limits {
            atLeastOne("max-depth", depth);
            atLeastOne("max-states", states);
            atLeastOne("max-time in milliseconds", time.toMillis());
            atLeastOne("step-time in milliseconds", step.toMillis());
        }

        /// Limits beside the first violation, which ends the search.
        public Limits(int depth, long states, Duration time, Duration step) {
            this(depth, states, time, step, true);
        }
    }

    /// Which states and steps may be left out.
    ///
    /// @param symmetry whether states that differ only by swapping interchangeable hosts or values count as one
    /// @param partialOrder whether partial-order reduction leaves out redundant orders of steps
    /// @param many how many states are many: from here on counts are not meant to be compared with
    ///     those of other tools
    /// @param optimizations whether caches and shortcuts are used; `OFF` disables both reductions
    public record Reductions(
            Symmetry symmetry, PartialOrder partialOrder, long many, Optimizations optimizations) {

        /// Both once there are many states.
        public static final Reductions AUTO =
                new Reductions(Symmetry.AUTO, PartialOrder.AUTO, 1 << 24);

        public Reductions {
            if (!optimizations.enabled()) {
                symmetry = Symmetry.OFF;
                partialOrder = PartialOrder.OFF;
            }
        }

        /// Creates reductions with the default optimizations.
        public Reductions(Symmetry symmetry, PartialOrder partialOrder, long many) {
            this(symmetry, partialOrder, many, Optimizations.ON);
        }
    }

    /// Whether partial-order reduction leaves out redundant orders of steps.
    public enum PartialOrder {
        /// Once there are many states, if that makes them clearly fewer.
        AUTO,
        /// From the start, where it is possible.
        ON,
        /// Never.
        OFF
    }

    /// Whether states that differ in the names of interchangeable hosts and values alone count as one.
    public enum Symmetry {
        /// Once there are many states, if the model says what is interchangeable and it is.
        AUTO,
        /// From the start; the search fails where something that is declared interchangeable is not.
        ON,
        /// Never.
        OFF
    }

    /// All processors, no limits, deadlocks reported, ten seconds for a step.
    public static final Plan DEFAULT =
            new Plan(
                    Runtime.getRuntime().availableProcessors(),
                    Limits.NONE,
                    true,
                    Reductions.AUTO,
                    Storage.DEFAULT,
                    Order.BREADTH_FIRST);

    public Plan {
        atLeastOne("workers", workers);
        atLeastOne("many", reductions.many);
        if (storage.identity() == Storage.Identity.EXACT) {
            requireExact(order);
        }
        if (!limits.atFirst && order != Order.BREADTH_FIRST) {
            throw new IllegalArgumentException(
                    "only a breadth-first search keeps going after a violation: order=" + order);
        }
    }

    private static void atLeastOne(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be >= 1: " + name + "=" + value);
        }
    }

    private static void requireExact(Order order) {
        if (order != Order.BREADTH_FIRST) {
            throw new IllegalArgumentException(
                    "only a breadth-first search is exact: order=" + order);
        }
    }

    public int maxDepth() {
        return limits.depth;
    }

    public long maxStates() {
        return limits.states;
    }

    public Duration maxTime() {
        return limits.time;
    }

    public Duration stepTime() {
        return limits.step;
    }

    /// True when a violation does not end the search.
    public boolean keepsGoing() {
        return !limits.atFirst;
    }

    public Symmetry symmetry() {
        return reductions.symmetry;
    }

    public PartialOrder partialOrder() {
        return reductions.partialOrder;
    }

    public Optimizations optimizations() {
        return reductions.optimizations;
    }

    public long many() {
        return reductions.many;
    }

    public Plan withWorkers(int count) {
        return new Plan(count, limits, deadlock, reductions, storage, order);
    }

    private Plan with(Limits other) {
        return new Plan(workers, other, deadlock, reductions, storage, order);
    }

    public Plan withMaxDepth(int depth) {
        return with(new Limits(depth, limits.states, limits.time, limits.step, limits.atFirst));
    }

    public Plan withMaxStates(long states) {
        return with(new Limits(limits.depth, states, limits.time, limits.step, limits.atFirst));
    }

    public Plan withMaxTime(Duration time) {
        return with(new Limits(limits.depth, limits.states, time, limits.step, limits.atFirst));
    }

    public Plan withStepTime(Duration time) {
        return with(new Limits(limits.depth, limits.states, limits.time, time, limits.atFirst));
    }

    /// The same, finding every claim that can break, or only the first.
    public Plan withKeepGoing(boolean further) {
        return with(new Limits(limits.depth, limits.states, limits.time, limits.step, !further));
    }

    public Plan withDeadlock(boolean check) {
        return new Plan(workers, limits, check, reductions, storage, order);
    }

    private Plan with(Reductions other) {
        return new Plan(workers, limits, deadlock, other, storage, order);
    }

    public Plan withSymmetry(Symmetry wanted) {
        return with(new Reductions(wanted, partialOrder(), many(), optimizations()));
    }

    public Plan withPartialOrder(PartialOrder wanted) {
        return with(new Reductions(symmetry(), wanted, many(), optimizations()));
    }

    /// The same where so many states are many.
    public Plan withMany(long states) {
        return with(new Reductions(symmetry(), partialOrder(), states, optimizations()));
    }

    /// Returns a plan that uses caches and shortcuts as specified.
    public Plan withOptimizations(Optimizations mode) {
        return with(new Reductions(symmetry(), partialOrder(), many(), mode));
    }

    public Plan withStorage(Storage other) {
        return new Plan(workers, limits, deadlock, reductions, other, order);
    }

    public Plan withOrder(Order next) {
        return new Plan(workers, limits, deadlock, reductions, storage, next);
    }
}
