package dev.ironwright.launcher.json;

import dev.ironwright.prover.ContractUse;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A contract of a proof.
///
/// @param status `proved` or `tested`
/// @param claims the claims and lemmas that rest on it
record ContractJson(
        String name, String status, int tests, @Nullable String whyNotProved, List<String> claims) {
    static ContractJson of(ContractUse contract) {
        return new ContractJson(
                contract.name(),
                contract.isProved() ? "proved" : "tested",
                contract.testCount(),
                contract.whyNotProved().orElse(null),
                contract.claims());
    }
}
