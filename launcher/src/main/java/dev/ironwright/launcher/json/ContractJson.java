package dev.ironwright.launcher.json;

import dev.ironwright.prover.ContractUse;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A contract that a proof uses.
///
/// @param name This is the name of the contract.
/// @param status The contract is `proved` from its code, or only `tested`.
/// @param tests This number of different tests satisfied the contract's precondition.
/// @param whyNotProved If the contract is only tested, this is the reason.
/// @param claims These claims and lemmas rest on the contract.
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
