package dev.ironwright.invariants.prover.source;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The source lines that may break what a proof assumes about opaque values.
///
/// @param nulls the lines that store or return null, or that expect it in a record
/// @param orders the lines that create a set or a map for an opaque record, with an order that
///     `equals` ignores. Equal records may then give different results.
public record OpaqueHazards(List<String> nulls, List<String> orders) {
    static final OpaqueHazards NONE = new OpaqueHazards(List.of(), List.of());

    public Optional<String> describeNulls() {
        return describe("null", nulls, "use an Optional");
    }

    /// Returns a clause for each kind of hazard that was found.
    public List<String> descriptions() {
        var order =
                describe(
                        "a set or map with an insertion order or a custom order",
                        orders,
                        "use a List, Set.copyOf or Map.copyOf");
        return Stream.concat(describeNulls().stream(), order.stream()).toList();
    }

    private static Optional<String> describe(String content, List<String> lines, String remedy) {
        var text =
                "an opaque value may contain %s (%s); %s"
                        .formatted(content, String.join(", ", lines), remedy);
        return lines.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
