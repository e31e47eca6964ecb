package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.invariants.Constrained;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.protocols.Claim;

import org.jspecify.annotations.Nullable;

/// The baseline for benchmarking incremental invariant checking: evaluates each invariant for
/// all argument tuples in every state.
record UncachedMonitor(Claims claims) implements Constrained {

    @Override
    public int violation(Arrival state) {
        return claims.uncachedStateViolation(state.state());
    }

    @Override
    public boolean isFinal(int[] state) {
        return claims.isFinal(state);
    }

    @Override
    public Claim failure(int claim, int @Nullable [] before, int[] after) {
        return claims.failure(claim, before, after);
    }
}
