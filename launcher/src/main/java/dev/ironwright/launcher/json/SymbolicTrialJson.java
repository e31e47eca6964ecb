package dev.ironwright.launcher.json;

import dev.ironwright.invariants.estimate.SymbolicTrial;

import java.math.BigInteger;

/// The `symbolicTrial` entry: a trial that favours symbolic search.
record SymbolicTrialJson(BigInteger distinctStates, double seconds, boolean conclusive) {

    static SymbolicTrialJson of(SymbolicTrial trial) {
        return new SymbolicTrialJson(
                trial.statistics().states(),
                Json.toSeconds(trial.statistics().elapsed()),
                trial.isConclusive());
    }
}
