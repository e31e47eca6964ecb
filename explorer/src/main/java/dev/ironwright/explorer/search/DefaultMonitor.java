package dev.ironwright.explorer.search;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.protocols.Claim;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// A [Monitor] whose default methods check nothing: they prune no state, report no violation
/// and allow termination in any state.
public interface DefaultMonitor extends Monitor {

    @Override
    default boolean admits(Arrival newState) {
        return true;
    }

    @Override
    default boolean constrains() {
        return false;
    }

    @Override
    default int violation(Arrival newState) {
        return NONE;
    }

    @Override
    default boolean watchesSteps() {
        return false;
    }

    @Override
    default int stepViolation(Arrival successor) {
        return NONE;
    }

    @Override
    default long goals(Arrival newState) {
        return 0;
    }

    @Override
    default List<String> goalNames() {
        return List.of();
    }

    @Override
    default boolean isFinal(int[] state) {
        return true;
    }

    @Override
    default Claim failure(int claimIndex, int @Nullable [] stateBefore, int[] stateAfter) {
        throw new IllegalStateException(
                "this monitor checks no claims, so it has no violation to describe");
    }

    @Override
    default Optional<AbstractRun> specificationTrace(int claimIndex, List<int[]> traceStates) {
        return Optional.empty();
    }

    @Override
    default long[] tuples() {
        return new long[0];
    }
}
