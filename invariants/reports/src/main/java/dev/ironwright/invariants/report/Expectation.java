package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Optional;

/// The verdict that a check is expected to find.
///
/// @param label such as `violated`
/// @param property the claim that is expected to be violated, or the goal not to be reached
public record Expectation(String label, Optional<String> property) {

    private static final List<String> LABELS =
            List.of(
                    "holds",
                    "holds-within",
                    "violated",
                    "liveness",
                    "deadlock",
                    "unreached",
                    "error");
    private static final List<String> LABELS_WITH_PROPERTY =
            List.of("violated", "liveness", "unreached");

    /// Returns the verdict names that `--expect` accepts.
    public static List<String> labels() {
        return LABELS;
    }

    /// Reads `violated` or `violated:MutualExclusion`.
    public static Expectation of(String text) {
        var parts = text.split(":", 2);
        var property = parts.length == 2 ? Optional.of(parts[1]) : Optional.<String>empty();
        if (!LABELS.contains(parts[0])
                || property.isPresent() && !LABELS_WITH_PROPERTY.contains(parts[0])) {
            throw OptionException.noSuchValue(
                    "--expect", text, String.join(", ", LABELS) + " or violated:NAME");
        }
        return new Expectation(parts[0], property);
    }

    /// Returns the expectation that a variant declares, such as `violated Agreement 7`, if any.
    public static Optional<Expectation> of(Variant variant) {
        return variant.expect()
                .map(text -> text.split(" "))
                .map(words ->
                        words.length > 1 && LABELS_WITH_PROPERTY.contains(words[0])
                                ? of(words[0] + ":" + words[1])
                                : of(words[0]));
    }

    /// Rejects a claim name that the model does not declare, since it could never match.
    public void checkAgainst(Model model) {
        var declaredProperties = ModelWords.properties(model);
        property.filter(name -> !declaredProperties.contains(name))
                .ifPresent(name -> {
                    throw OptionException.noSuchValue(
                            "--expect", this.toString(), "one of " + declaredProperties);
                });
    }

    /// True when this is the verdict that was expected.
    public boolean isMetBy(Verdict verdict) {
        return label.equals(verdict.label())
                && property.map(name -> namesProperty(verdict, name)).orElse(true);
    }

    private static boolean namesProperty(Verdict verdict, String name) {
        return switch (verdict) {
            case Verdict.Violated(var property, var _, var _, var _) -> property.equals(name);
            case Verdict.NotLive(var property, var _, var _) -> property.equals(name);
            case Verdict.BrokenLink(var property, var _, var _, var _, var _) ->
                    property.equals(name);
            case Verdict.Unreached(var goals) -> goals.contains(name);
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    false;
        };
    }

    /// Formats a verdict in the syntax of `--expect`.
    public static String found(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated(var property, var _, var _, var _) -> "violated:" + property;
            case Verdict.NotLive(var property, var _, var _) -> "liveness:" + property;
            case Verdict.BrokenLink(var property, var _, var _, var _, var _) ->
                    "liveness:" + property;
            case Verdict.Unreached(var goals) -> "unreached:" + String.join(",", goals);
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    verdict.label();
        };
    }

    @Override
    public String toString() {
        return property.map(name -> label + ":" + name).orElse(label);
    }
}
