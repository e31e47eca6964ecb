package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A search monitor that stops the search at the first state that satisfies a predicate. The
/// search may start in any state.
///
/// @param claimMonitor the monitor for the claims that are also checked
/// @param claimTypes the claims, by index
/// @param targetName the name of the target
/// @param isTarget the predicate
/// @param onTargetReached called when the target is reached
record TargetMonitor(
        Monitor claimMonitor,
        List<ClaimType> claimTypes,
        String targetName,
        Predicate<Arrival> isTarget,
        Runnable onTargetReached)
        implements Monitor {

    @Override
    public boolean admits(Arrival state) {
        return claimMonitor.admits(state);
    }

    @Override
    public boolean constrains() {
        return claimMonitor.constrains();
    }

    @Override
    public List<Integer> constraints() {
        return claimMonitor.constraints();
    }

    /// Ignores a refinement's initial condition, because the search may start in any state.
    @Override
    public int violation(Arrival state) {
        int claimIndex = claimMonitor.violation(state);
        return claimIndex != NONE && isRefinementAtStart(claimIndex, state) ? NONE : claimIndex;
    }

    @Override
    public boolean breaks(int claimIndex, Arrival state) {
        return !isRefinementAtStart(claimIndex, state) && claimMonitor.breaks(claimIndex, state);
    }

    private boolean isRefinementAtStart(int claimIndex, Arrival state) {
        return state.before() == null
                && Refinement.class.isAssignableFrom(claimTypes.get(claimIndex).record());
    }

    @Override
    public boolean watchesSteps() {
        return claimMonitor.watchesSteps();
    }

    @Override
    public int stepViolation(Arrival step) {
        return claimMonitor.stepViolation(step);
    }

    @Override
    public long goals(Arrival state) {
        if (!isTarget.test(state)) {
            return 0;
        }
        onTargetReached.run();
        return 1;
    }

    @Override
    public boolean meets(int goalIndex, Arrival state) {
        return isTarget.test(state);
    }

    @Override
    public boolean showsGoals() {
        return true;
    }

    @Override
    public List<String> goalNames() {
        return List.of(targetName);
    }

    @Override
    public boolean isFinal(int[] state) {
        return claimMonitor.isFinal(state);
    }

    @Override
    public Claim failure(int claimIndex, int @Nullable [] stateBefore, int[] stateAfter) {
        return claimMonitor.failure(claimIndex, stateBefore, stateAfter);
    }

    @Override
    public Optional<AbstractRun> specificationTrace(int claimIndex, List<int[]> states) {
        return claimMonitor.specificationTrace(claimIndex, states);
    }

    @Override
    public long[] tuples() {
        return claimMonitor.tuples();
    }
}
