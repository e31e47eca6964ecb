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
/// @param claims the monitor for the claims that are also checked
/// @param types the claims, by index
/// @param wanted the name of the target
/// @param reached the predicate
/// @param found called when the target is reached
record TargetMonitor(
        Monitor claims,
        List<ClaimType> types,
        String wanted,
        Predicate<Arrival> reached,
        Runnable found)
        implements Monitor {

    @Override
    public boolean admits(Arrival state) {
        return claims.admits(state);
    }

    @Override
    public boolean constrains() {
        return claims.constrains();
    }

    @Override
    public List<Integer> constraints() {
        return claims.constraints();
    }

    /// Ignores a refinement's initial condition, because the search may start in any state.
    @Override
    public int violation(Arrival state) {
        int claim = claims.violation(state);
        return claim != NONE && isRefinementAtStart(claim, state) ? NONE : claim;
    }

    @Override
    public boolean breaks(int claim, Arrival state) {
        return !isRefinementAtStart(claim, state) && claims.breaks(claim, state);
    }

    private boolean isRefinementAtStart(int claim, Arrival state) {
        return state.before() == null
                && Refinement.class.isAssignableFrom(types.get(claim).record());
    }

    @Override
    public boolean watchesSteps() {
        return claims.watchesSteps();
    }

    @Override
    public int stepViolation(Arrival step) {
        return claims.stepViolation(step);
    }

    @Override
    public long goals(Arrival state) {
        if (!reached.test(state)) {
            return 0;
        }
        found.run();
        return 1;
    }

    @Override
    public boolean meets(int goal, Arrival state) {
        return reached.test(state);
    }

    @Override
    public boolean showsGoals() {
        return true;
    }

    @Override
    public List<String> goalNames() {
        return List.of(wanted);
    }

    @Override
    public boolean isFinal(int[] state) {
        return claims.isFinal(state);
    }

    @Override
    public Claim failure(int claim, int @Nullable [] before, int[] after) {
        return claims.failure(claim, before, after);
    }

    @Override
    @Deprecated
    public Optional<AbstractRun> beside(int claim, List<int[]> states) {
        return claims.specificationRun(claim, states);
    }

    @Override
    public long[] tuples() {
        return claims.tuples();
    }
}
