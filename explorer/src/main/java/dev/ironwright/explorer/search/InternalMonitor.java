package dev.ironwright.explorer.search;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// A [Monitor] whose deprecated methods call their replacements, so that callers of either
/// name get the same result. Not part of the public API.
public interface InternalMonitor extends Monitor {

    @Override
    boolean allowsStuttering(int stepContextId, int[] state);

    @Override
    Optional<Function<LocalGraph, ClaimVisibility>> visibilityAnalysis();

    @Override
    void checkSymmetry();

    /// Does the divisible part of [#checkSymmetry] in advance.
    ///
    /// @param allThreads runs a task on every thread, and waits for them
    default void checkSymmetryInParallel(Consumer<Runnable> allThreads) {}

    @Override
    Optional<AbstractRun> specificationTrace(int claimIndex, List<int[]> traceStates);

    @Override
    @Deprecated
    default boolean rightAtRest(int stepContextId, int[] state) {
        return allowsStuttering(stepContextId, state);
    }

    @Override
    @Deprecated
    default Optional<Function<LocalGraph, ClaimVisibility>> sight() {
        return visibilityAnalysis();
    }

    @Override
    @Deprecated
    default void checkLikeness() {
        checkSymmetry();
    }

    @Override
    @Deprecated
    default Optional<AbstractRun> beside(int claimIndex, List<int[]> traceStates) {
        return specificationTrace(claimIndex, traceStates);
    }
}
