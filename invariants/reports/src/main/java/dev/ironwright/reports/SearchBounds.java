package dev.ironwright.reports;

import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The constraints, step constraints and last clock tick that bound the search of an instance.
public record SearchBounds(Instance instance) {

    private static final String LAST_TICK_NAME = LivenessClaimResult.CLOCK_BOUND_NAME;

    /// How a bound truncates the search.
    public enum Kind {
        CONSTRAINT,
        STEP_CONSTRAINT,
        LAST_TICK
    }

    /// A constraint, step constraint or clock limit that truncates the search.
    ///
    /// @param assumptionReason the justification, if the model declares the bound as deliberate
    public record Bound(Kind kind, String name, Optional<String> assumptionReason) {}

    /// Returns every bound in force.
    public List<Bound> activeBounds() {
        var bounds = new ArrayList<Bound>();
        instance.model().claims().stream()
                .filter(claim -> claim.is(Constraint.class))
                .forEach(claim -> bounds.add(toBound(Kind.CONSTRAINT, claim.record())));
        instance.model()
                .limits()
                .forEach(stepConstraint ->
                        bounds.add(toBound(Kind.STEP_CONSTRAINT, stepConstraint.record())));
        if (instance.setup().faults().clocks().isPresent()) {
            bounds.add(
                    new Bound(
                            Kind.LAST_TICK,
                            LAST_TICK_NAME,
                            AssumedBound.reasonForLastTick(instance.setup())));
        }
        return bounds;
    }

    private Bound toBound(Kind kind, Class<?> type) {
        return new Bound(
                kind, type.getSimpleName(), AssumedBound.reasonFor(instance.setup(), type));
    }

    /// Returns the sentences that follow the verdict of a search, each preceded by a space.
    /// Constraints are omitted, because a search reports them with the states that they prune.
    public String describeWithoutConstraints() {
        return describeTruncations(List.of()) + describeAssumptions();
    }

    /// Like [#describeWithoutConstraints], with the constraints.
    public String describeAllBounds() {
        return describeTruncations(describeBoundsOfKind(Kind.CONSTRAINT, "constraint"))
                + describeAssumptions();
    }

    /// Returns a sentence for each assumption, preceded by a space.
    public String describeAssumptions() {
        var boundNamesByReason = new LinkedHashMap<String, List<String>>();
        for (var bound : activeBounds()) {
            bound.assumptionReason.ifPresent(reason ->
                    boundNamesByReason
                            .computeIfAbsent(reason, _ -> new ArrayList<>())
                            .add(bound.name));
        }
        var text = new StringBuilder();
        boundNamesByReason.forEach((reason, boundNames) ->
                text.append(" Assumed: %s (%s).".formatted(reason, String.join(", ", boundNames))));
        return text.toString();
    }

    private String describeTruncations(List<String> leadingPhrases) {
        var phrases = new ArrayList<>(leadingPhrases);
        phrases.addAll(describeBoundsOfKind(Kind.STEP_CONSTRAINT, "step constraint"));
        if (AssumedBound.reasonForLastTick(instance.setup()).isEmpty()) {
            instance.setup()
                    .faults()
                    .clocks()
                    .ifPresent(clocks ->
                            phrases.add(LAST_TICK_NAME + " of the clocks (" + clocks.last() + ")"));
        }
        return phrases.isEmpty() ? "" : " Bounded by " + String.join(", and by ", phrases) + ".";
    }

    private List<String> describeBoundsOfKind(Kind kind, String kindName) {
        var boundNames =
                activeBounds().stream()
                        .filter(bound -> bound.kind == kind && bound.assumptionReason.isEmpty())
                        .map(Bound::name)
                        .toList();
        return boundNames.isEmpty()
                ? List.of()
                : List.of(
                        "the "
                                + kindName
                                + (boundNames.size() == 1 ? " " : "s ")
                                + TextFormat.joinWithAnd(boundNames));
    }
}
