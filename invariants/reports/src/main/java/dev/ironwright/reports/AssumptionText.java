package dev.ironwright.reports;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /// Returns a sentence on the methods that stand for any value, of which a check covers only
    /// one, if the assumptions of these claims may call any. It is preceded by a space.
    static String sentenceOnExamples(Model model, List<ClaimType> claims) {
        var roots =
                claims.stream()
                        .flatMap(it -> it.assumptions().stream())
                        .map(it -> it.record().getName().replace('.', '/'))
                        .toList();
        if (roots.isEmpty()) {
            return "";
        }
        var index = new ModelClassIndex(model.type());
        var names =
                index.reachableFrom(roots).stream()
                        .flatMap(it -> index.load(it.thisClass().asInternalName()).stream())
                        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                        .filter(it ->
                                Stream.ofNullable(it.getAnnotation(Opaque.class))
                                        .anyMatch(Opaque::arbitrary))
                        .map(it -> it.getName() + "()")
                        .distinct()
                        .sorted()
                        .toList();
        return names.isEmpty()
                ? ""
                : " The check used the body of %s. Only a proof covers other results."
                        .formatted(TextFormat.joinWithAnd(names));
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
