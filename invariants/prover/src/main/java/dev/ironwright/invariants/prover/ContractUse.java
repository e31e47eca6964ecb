package dev.ironwright.invariants.prover;

import java.util.List;
import java.util.Optional;

/// A contract on which a proof rests.
///
/// @param testCount the number of different tests that satisfied its precondition
/// @param whyNotProved the reason why it is only tested, or empty if it is proved from the code
/// @param claims the proved claims and lemmas that rest on it, directly or indirectly
public record ContractUse(
        Class<?> type, int testCount, Optional<String> whyNotProved, List<String> claims) {

    public String name() {
        return type.getSimpleName();
    }

    public boolean isProved() {
        return whyNotProved.isEmpty();
    }

    ContractUse withClaims(List<String> names) {
        return new ContractUse(type, testCount, whyNotProved, names);
    }
}
