package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.invariants.Constrained;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Claim;

import org.jspecify.annotations.Nullable;

/// The baseline for benchmarking incremental invariant checking: evaluates each invariant for
/// all argument tuples in every state.
record UncachedMonitor(ClaimMonitor claims) implements Constrained {

    @Override
    public int violation(Arrival state) {
        return claims.firstViolationUncached(state.state());
    }

    @Override
    public boolean isFinal(int[] state) {
        return claims.isFinal(state);
    }

    @Override
    public Claim failure(int claimIndex, int @Nullable [] stateBefore, int[] stateAfter) {
        return claims.failure(claimIndex, stateBefore, stateAfter);
    }
}
