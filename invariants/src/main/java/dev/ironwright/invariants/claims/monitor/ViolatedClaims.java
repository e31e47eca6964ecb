package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.cache.CachedClaimChecker;

import java.util.Arrays;
import java.util.function.IntPredicate;

/// Finds the violated claim after the conjunction of several claims has failed.
final class ViolatedClaims {

    private ViolatedClaims() {}

    /// Returns the index of the first claim that does not hold. The caller has already found
    /// that one of the claims fails, so if all hold now, a nondeterministic claim is reported.
    static int firstAmong(
            CachedClaimChecker[] claimTables, int[] claimIndices, IntPredicate claimHolds) {
        return Arrays.stream(claimIndices)
                .filter(claimIndex -> !claimHolds.test(claimIndex))
                .findFirst()
                .orElseThrow(() ->
                        firstEvaluatorWithFailure(claimTables, claimIndices).nondeterminismError());
    }

    private static ClaimEvaluator firstEvaluatorWithFailure(
            CachedClaimChecker[] claimTables, int[] claimIndices) {
        return Arrays.stream(claimIndices)
                .mapToObj(claimIndex -> claimTables[claimIndex])
                .filter(CachedClaimChecker::hasAnyFailure)
                .findFirst()
                .orElseThrow()
                .firstClaim()
                .evaluator();
    }
}
