package dev.ironwright.explorer;

import java.time.Duration;

/// The immutable options of an exhaustive search. Derive a plan from [#DEFAULT]:
///
/// ```java
/// var plan = Plan.DEFAULT.withWorkers(4).withMaxTime(Duration.ofMinutes(5));
/// ```
///
/// @param workers the number of threads that expand states, at least 1
/// @param limits the conditions that stop the search
/// @param deadlock whether to report non-final states without enabled actions
/// @param reductions the state-space reductions to apply
/// @param storage the memory and checkpoint options
/// @param order the search order
/// @param randomSearch whether the `check` command and the window share the time of a long search
///   with a random search; a program that calls the checker always gets the pure search
public record Plan(
        int workers,
        Limits limits,
        boolean deadlock,
        Reductions reductions,
        Storage storage,
        Order order,
        boolean randomSearch) {

    /// The conditions that stop a search early.
    ///
    /// @param depth the maximum number of levels; initial states are at level 1
    /// @param states the number of distinct states after which to stop
    /// @param time the maximum duration of the search
    /// @param step the timeout for one evaluation of model code
    /// @param atFirst whether to stop at the first violation or deadlock, instead of finding
    ///   every violated claim
    public record Limits(int depth, long states, Duration time, Duration step, boolean atFirst) {

        /// No limits, except for a step timeout of ten seconds.
        public static final Limits NONE =
                new Limits(
                        Integer.MAX_VALUE,
                        Long.MAX_VALUE,
                        Duration.ofDays(36_500),
                        Duration.ofSeconds(10),
                        true);

        public Limits {
            requireAtLeastOne("max-depth", depth);
            requireAtLeastOne("max-states", states);
            requireAtLeastOne("max-time in milliseconds", time.toMillis());
            requireAtLeastOne("step-time in milliseconds", step.toMillis());
        }
    }

    /// The state-space reductions that a search may apply.
    ///
    /// @param symmetry when to use symmetry reduction
    /// @param partialOrder when to use partial-order reduction
    /// @param many the number of states at which `AUTO` reductions start; smaller searches stay
    ///   unreduced, so their counts are comparable with those of other tools
    /// @param optimizations whether caches and shortcuts are used; `OFF` disables both
    ///   reductions
    /// @param selectsSets whether a large breadth-first search gives way to host sets or symbolic
    ///   search where they are faster
    public record Reductions(
            Symmetry symmetry,
            PartialOrder partialOrder,
            long many,
            Optimizations optimizations,
            boolean selectsSets) {

        /// Considers both reductions once a search reaches 2^24 states.
        public static final Reductions AUTO =
                new Reductions(Symmetry.AUTO, PartialOrder.AUTO, 1 << 24, Optimizations.ON, false);

        public Reductions {
            if (!optimizations.enabled()) {
                symmetry = Symmetry.OFF;
                partialOrder = PartialOrder.OFF;
            }
        }
    }

    /// Specifies when partial-order reduction prunes redundant interleavings.
    public enum PartialOrder {
        /// In large searches, if a trial shows that it at least halves the number of states.
        AUTO,
        /// From the start, if the model and the other options support it.
        ON,
        /// Never.
        OFF
    }

    /// Specifies when symmetry reduction merges states that differ only by a permutation of
    /// interchangeable hosts or values.
    public enum Symmetry {
        /// In large searches, if the model declares a valid symmetry.
        AUTO,
        /// From the start. The search fails if the declared symmetry is invalid.
        ON,
        /// Never.
        OFF
    }

    /// Breadth-first search on all processors, with deadlock detection and [Limits#NONE].
    public static final Plan DEFAULT =
            new Plan(
                    Runtime.getRuntime().availableProcessors(),
                    Limits.NONE,
                    true,
                    Reductions.AUTO,
                    Storage.DEFAULT,
                    Order.BREADTH_FIRST,
                    true);

    public Plan {
        requireAtLeastOne("workers", workers);
        requireAtLeastOne("many", reductions.many);
        if (storage.identity() == Storage.Identity.EXACT) {
            requireExactModeSupport(order);
        }
        if (!limits.atFirst && order != Order.BREADTH_FIRST) {
            throw new IllegalArgumentException(
                    "--keep-going requires breadth-first search, but the search order is "
                            + order.label());
        }
    }

    private static void requireAtLeastOne(String optionName, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(optionName + " must be at least 1, but is " + value);
        }
    }

    private static void requireExactModeSupport(Order order) {
        if (order == Order.DEPTH_FIRST || order == Order.ITERATIVE_DEEPENING) {
            throw new IllegalArgumentException(
                    "--exact requires breadth-first search, but the search order is "
                            + order.label());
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

    /// Returns true if the search continues after a violation.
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

    public boolean selectsSets() {
        return reductions.selectsSets;
    }

    /// Returns false if an option needs every state of a breadth-first search, or a reduction that
    /// host sets lack.
    public boolean allowsSets() {
        return limits.atFirst
                && maxDepth() == Integer.MAX_VALUE
                && storage.checkpoints().isEmpty()
                && symmetry() != Symmetry.ON
                && partialOrder() != PartialOrder.ON
                && (order == Order.HOST_SETS || optimizations().enabled());
    }

    public Plan withWorkers(int workerCount) {
        return new Plan(workerCount, limits, deadlock, reductions, storage, order, randomSearch);
    }

    private Plan withLimits(Limits newLimits) {
        return new Plan(workers, newLimits, deadlock, reductions, storage, order, randomSearch);
    }

    public Plan withMaxDepth(int maxDepth) {
        return withLimits(
                new Limits(maxDepth, limits.states, limits.time, limits.step, limits.atFirst));
    }

    public Plan withMaxStates(long maxStates) {
        return withLimits(
                new Limits(limits.depth, maxStates, limits.time, limits.step, limits.atFirst));
    }

    public Plan withMaxTime(Duration maxTime) {
        return withLimits(
                new Limits(limits.depth, limits.states, maxTime, limits.step, limits.atFirst));
    }

    public Plan withStepTime(Duration stepTimeout) {
        return withLimits(
                new Limits(limits.depth, limits.states, limits.time, stepTimeout, limits.atFirst));
    }

    /// Returns a plan that finds every violated claim (true) or stops at the first (false).
    public Plan withKeepGoing(boolean keepGoing) {
        return withLimits(
                new Limits(limits.depth, limits.states, limits.time, limits.step, !keepGoing));
    }

    public Plan withDeadlock(boolean checkDeadlock) {
        return new Plan(workers, limits, checkDeadlock, reductions, storage, order, randomSearch);
    }

    private Plan withReductions(Reductions newReductions) {
        return new Plan(workers, limits, deadlock, newReductions, storage, order, randomSearch);
    }

    /// Returns a plan whose time limit is reduced by the time spent, to at least a millisecond.
    public Plan withTimeSpent(Duration timeSpent) {
        var remainingTime = maxTime().minus(timeSpent);
        return withMaxTime(remainingTime.toMillis() < 1 ? Duration.ofMillis(1) : remainingTime);
    }

    public Plan withSymmetry(Symmetry mode) {
        return withReductions(
                new Reductions(mode, partialOrder(), many(), optimizations(), selectsSets()));
    }

    public Plan withPartialOrder(PartialOrder mode) {
        return withReductions(
                new Reductions(symmetry(), mode, many(), optimizations(), selectsSets()));
    }

    /// Returns a plan whose `AUTO` reductions start at the given number of states.
    public Plan withMany(long autoStateThreshold) {
        return withReductions(
                new Reductions(
                        symmetry(),
                        partialOrder(),
                        autoStateThreshold,
                        optimizations(),
                        selectsSets()));
    }

    /// Returns a plan that uses caches and shortcuts as specified.
    public Plan withOptimizations(Optimizations mode) {
        return withReductions(
                new Reductions(symmetry(), partialOrder(), many(), mode, selectsSets()));
    }

    /// Returns a plan whose breadth-first search may give way to a search over sets of states, as
    /// that of the `check` command does.
    public Plan withSelectedSets(boolean isAllowed) {
        return withReductions(
                new Reductions(symmetry(), partialOrder(), many(), optimizations(), isAllowed));
    }

    /// Returns a plan that caches every step, so that reading [Report#cells] does not have to
    /// repeat the search.
    public Plan withAllCells() {
        return optimizations() == Optimizations.ON ? withOptimizations(Optimizations.TABLES) : this;
    }

    public Plan withStorage(Storage newStorage) {
        return new Plan(workers, limits, deadlock, reductions, newStorage, order, randomSearch);
    }

    public Plan withRandomSearch(boolean isAllowed) {
        return new Plan(workers, limits, deadlock, reductions, storage, order, isAllowed);
    }

    public Plan withOrder(Order newOrder) {
        return new Plan(workers, limits, deadlock, reductions, storage, newOrder, randomSearch);
    }
}
