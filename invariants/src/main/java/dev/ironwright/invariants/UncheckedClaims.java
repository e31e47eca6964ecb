package dev.ironwright.invariants;

import dev.ironwright.explorer.Doubt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/// Derives the doubt `unchecked-claim` for every command, as the requested claims minus those with
/// a result. A command that skips a new kind of claim therefore fails closed.
public final class UncheckedClaims {

    private static final int MAX_LISTED_CLAIMS = 3;

    private UncheckedClaims() {}

    /// Why a claim has no result.
    ///
    /// @param reason a phrase
    /// @param remedy a sentence without its full stop
    public record Cause(String reason, String remedy) {}

    /// Returns one doubt for each cause, if the command was otherwise successful.
    public static List<Doubt> doubts(
            Collection<String> requested,
            Collection<String> withResult,
            Function<String, Cause> causeOf) {
        var namesByCause = new LinkedHashMap<Cause, List<String>>();
        for (var name : requested) {
            if (!withResult.contains(name)) {
                namesByCause.computeIfAbsent(causeOf.apply(name), _ -> new ArrayList<>()).add(name);
            }
        }
        return namesByCause.entrySet().stream()
                .map(it -> doubt(it.getValue(), it.getKey()))
                .toList();
    }

    private static Doubt doubt(List<String> names, Cause cause) {
        var subject =
                names.size() > MAX_LISTED_CLAIMS
                        ? names.size() + " claims"
                        : String.join(", ", names);
        return new Doubt(
                Doubt.Kind.UNCHECKED_CLAIM,
                names,
                "%s %s not checked (%s). %s."
                        .formatted(
                                subject,
                                names.size() == 1 ? "was" : "were",
                                cause.reason,
                                cause.remedy));
    }
}
