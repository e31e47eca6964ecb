package dev.ironwright.launcher.json;

import dev.ironwright.invariants.estimate.SymbolicTrial;

import java.math.BigInteger;

/// A trial that recommends symbolic search.
///
/// @param distinctStates The trial found this number of distinct states, which can exceed 64
///     bits.
/// @param seconds The trial took this number of seconds.
/// @param conclusive This is true if the trial reached a verdict.
record SymbolicTrialJson(BigInteger distinctStates, double seconds, boolean conclusive) {

    static SymbolicTrialJson of(SymbolicTrial trial) {
        return new SymbolicTrialJson(
                trial.statistics().states(),
                Json.toSeconds(trial.statistics().elapsed()),
                trial.isConclusive());
    }
}
