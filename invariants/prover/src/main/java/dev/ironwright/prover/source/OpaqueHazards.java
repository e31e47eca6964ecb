package dev.ironwright.prover.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The source lines that may break what a proof assumes about opaque values.
///
/// @param nulls the lines that store or return null, or that expect it in a record
/// @param orders the lines that create a set or a map for an opaque record, with an order that
///     `equals` ignores. Equal records may then give different results.
public record OpaqueHazards(List<String> nulls, List<String> orders) {
    static final OpaqueHazards NONE = new OpaqueHazards(List.of(), List.of());

    public Optional<String> describeNulls() {
        return Optional.of(nulls)
                .filter(it -> !it.isEmpty())
                .map(it -> "an " + describe("null", it) + "; use an Optional");
    }

    /// Returns, for each kind of hazard that was found, its description and its remedy.
    public List<String> sentences() {
        var sentences = new ArrayList<String>();
        if (!nulls.isEmpty()) {
            sentences.add(
                    "An "
                            + describe("null", nulls)
                            + ", so the claims may be false. Use an Optional.");
        }
        if (!orders.isEmpty()) {
            sentences.add(
                    "An "
                            + describe(
                                    "a set or map with an insertion order or a custom order",
                                    orders)
                            + ", so the claims may be false. Use a List, Set.copyOf or"
                            + " Map.copyOf.");
        }
        return sentences;
    }

    private static String describe(String content, List<String> lines) {
        return "opaque value may contain %s (%s)".formatted(content, String.join(", ", lines));
    }
}
