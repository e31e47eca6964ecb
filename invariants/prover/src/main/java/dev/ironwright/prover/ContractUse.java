package dev.ironwright.prover;

import com.google.common.collect.Maps;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A contract on which a proof rests.
///
/// @param testCount the number of different tests that satisfied its precondition
/// @param whyNotProved the reason why it is only tested, or empty if it is proved from the code
/// @param claims the proved claims and lemmas that rest on it, directly or indirectly
/// @param unvalidatedCode the methods that its proof unfolds, and that no test has compared with
///     the compiled code
public record ContractUse(
        Class<?> type,
        int testCount,
        Optional<String> whyNotProved,
        List<String> claims,
        List<String> unvalidatedCode) {

    public String name() {
        return type.getSimpleName();
    }

    public boolean isProved() {
        return whyNotProved.isEmpty();
    }

    /// Returns this contract with the claims that use it, directly or as a lemma.
    ContractUse withClaims(Map<String, Set<Class<?>>> contractsByClaim) {
        var users = Maps.filterValues(contractsByClaim, it -> it.contains(type)).keySet();
        return new ContractUse(type, testCount, whyNotProved, List.copyOf(users), unvalidatedCode);
    }

    /// Returns the objection to the unvalidated code of the used contracts, if there is any.
    static List<String> objectionsTo(List<ContractUse> contracts) {
        var names =
                contracts.stream()
                        .filter(it -> !it.claims.isEmpty())
                        .flatMap(it -> it.unvalidatedCode.stream())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
        var sentence =
                "The translation of "
                        + names
                        + " was not validated against the compiled code, because no test completed"
                        + " a call. Add examples() to a contract.";
        return names.isEmpty() ? List.of() : List.of(sentence);
    }
}
