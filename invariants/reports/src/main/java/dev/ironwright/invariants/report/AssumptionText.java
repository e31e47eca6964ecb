package dev.ironwright.invariants.report;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Describes the [eventual assumptions][Assumed] of liveness claims.
public final class AssumptionText {
    private AssumptionText() {}

    /// Returns the names of a claim's assumptions, such as `Calm and Majority`.
    public static String namesOf(ClaimType claim) {
        return joinNames(claim.assumptions());
    }

    /// Returns the words of an assumption's annotation, without a full stop.
    public static String wordsOf(ClaimType assumption) {
        var annotation = Objects.requireNonNull(assumption.record().getAnnotation(Assumed.class));
        return annotation.value().strip().replaceFirst("\\.$", "");
    }

    /// Returns a sentence for each assumption of these claims, preceded by a space.
    public static String sentencesFor(List<ClaimType> claims) {
        return claims.stream()
                .flatMap(claim -> claim.assumptions().stream())
                .distinct()
                .sorted(Comparator.comparing(ClaimType::name))
                .map(assumption -> sentenceFor(assumption, claims))
                .collect(Collectors.joining());
    }

    private static String sentenceFor(ClaimType assumption, List<ClaimType> claims) {
        var dependents = Values.filter(claims, it -> it.assumptions().contains(assumption));
        return " Assumed for %s: %s (%s)."
                .formatted(joinNames(dependents), wordsOf(assumption), assumption.name());
    }

    private static String joinNames(List<ClaimType> types) {
        return TextFormat.joinWithAnd(Values.map(types, ClaimType::name));
    }
}
