package dev.ironwright.reports;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.options.OptionException;

import java.util.List;
import java.util.Optional;

/// The verdict that a check is expected to find.
///
/// @param verdictLabel such as `violated`
/// @param propertyName the claim that is expected to be violated, or the goal not to be reached
public record ExpectedVerdict(String verdictLabel, Optional<String> propertyName) {

    private static final List<String> VERDICT_LABELS =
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
    public static List<String> verdictLabels() {
        return VERDICT_LABELS;
    }

    /// Reads `violated` or `violated:MutualExclusion`.
    public static ExpectedVerdict of(String text) {
        var labelAndProperty = text.split(":", 2);
        var propertyName =
                labelAndProperty.length == 2
                        ? Optional.of(labelAndProperty[1])
                        : Optional.<String>empty();
        if (!VERDICT_LABELS.contains(labelAndProperty[0])
                || propertyName.isPresent()
                        && !LABELS_WITH_PROPERTY.contains(labelAndProperty[0])) {
            throw OptionException.invalidValue(
                    "--expect", text, String.join(", ", VERDICT_LABELS) + " or violated:NAME");
        }
        return new ExpectedVerdict(labelAndProperty[0], propertyName);
    }

    /// Returns the expectation that a variant declares, such as `violated Agreement 7`, if any.
    public static Optional<ExpectedVerdict> of(Variant variant) {
        return variant.expect()
                .map(text -> text.split(" "))
                .map(tokens ->
                        tokens.length > 1 && LABELS_WITH_PROPERTY.contains(tokens[0])
                                ? of(tokens[0] + ":" + tokens[1])
                                : of(tokens[0]));
    }

    /// Rejects a claim name that the model does not declare, since it could never match.
    public void requireDeclaredProperty(Model model) {
        var declaredProperties = ModelDescriptions.selectablePropertyNames(model);
        propertyName
                .filter(claimName -> !declaredProperties.contains(claimName))
                .ifPresent(claimName -> {
                    throw OptionException.invalidValue(
                            "--expect", this.toString(), "one of " + declaredProperties);
                });
    }

    /// Returns true if a violation, a deadlock or an error is expected.
    public boolean isSafetyFailure() {
        return List.of("violated", "deadlock", "error").contains(verdictLabel);
    }

    /// Returns true if a complete search may report this failure although the other one exists.
    public boolean mayPrecede(Verdict other) {
        return isSafetyFailure()
                || (other instanceof Verdict.NotLive
                        && LABELS_WITH_PROPERTY.contains(verdictLabel));
    }

    /// True when this is the verdict that was expected.
    public boolean isMetBy(Verdict verdict) {
        return verdictLabel.equals(verdict.label())
                && propertyName.map(claimName -> namesProperty(verdict, claimName)).orElse(true);
    }

    private static boolean namesProperty(Verdict verdict, String claimName) {
        return switch (verdict) {
            case Verdict.Violated(var propertyName, var _, var _, var _) ->
                    propertyName.equals(claimName);
            case Verdict.NotLive(var propertyName, var _, var _) -> propertyName.equals(claimName);
            case Verdict.BrokenLink(var propertyName, var _, var _, var _, var _) ->
                    propertyName.equals(claimName);
            case Verdict.Unreached(var unreachedGoals) -> unreachedGoals.contains(claimName);
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    false;
        };
    }

    /// Formats a verdict in the syntax of `--expect`.
    public static String formatVerdict(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated(var propertyName, var _, var _, var _) ->
                    "violated:" + propertyName;
            case Verdict.NotLive(var propertyName, var _, var _) -> "liveness:" + propertyName;
            case Verdict.BrokenLink(var propertyName, var _, var _, var _, var _) ->
                    "liveness:" + propertyName;
            case Verdict.Unreached(var unreachedGoals) ->
                    "unreached:" + String.join(",", unreachedGoals);
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ ->
                    verdict.label();
        };
    }

    @Override
    public String toString() {
        return propertyName.map(claimName -> verdictLabel + ":" + claimName).orElse(verdictLabel);
    }
}
