package dev.ironwright.invariants.report;

import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The constraints, step constraints and last clock tick that bound the search of an instance.
public record ModelBounds(Instance instance) {

    private static final String LAST_TICK = ClaimResult.LAST_TICK;

    /// How a bound truncates the search.
    public enum Kind {
        CONSTRAINT,
        STEP_CONSTRAINT,
        LAST_TICK
    }

    /// A constraint, step constraint or clock limit that truncates the search.
    ///
    /// @param assumption the justification, if the model declares the bound as deliberate
    public record Bound(Kind kind, String name, Optional<String> assumption) {}

    /// Returns every bound in force.
    public List<Bound> all() {
        var bounds = new ArrayList<Bound>();
        instance.model().claims().stream()
                .filter(claim -> claim.is(Constraint.class))
                .forEach(claim -> bounds.add(bound(Kind.CONSTRAINT, claim.record())));
        instance.model()
                .limits()
                .forEach(limit -> bounds.add(bound(Kind.STEP_CONSTRAINT, limit.record())));
        if (instance.setup().faults().clocks().isPresent()) {
            bounds.add(
                    new Bound(
                            Kind.LAST_TICK,
                            LAST_TICK,
                            AssumedBound.reasonForLastTick(instance.setup())));
        }
        return bounds;
    }

    private Bound bound(Kind kind, Class<?> type) {
        return new Bound(
                kind, type.getSimpleName(), AssumedBound.reasonFor(instance.setup(), type));
    }

    /// Returns the sentences that follow the verdict of a search, each preceded by a space.
    /// Constraints are omitted, because a search reports them with the states that they prune.
    public String afterSearch() {
        return describeTruncations(List.of()) + assumptions();
    }

    /// Like [#afterSearch], with the constraints.
    public String sentences() {
        return describeTruncations(describeBoundsOfKind(Kind.CONSTRAINT, "constraint"))
                + assumptions();
    }

    /// Returns a sentence for each assumption, preceded by a space.
    public String assumptions() {
        var byReason = new LinkedHashMap<String, List<String>>();
        for (var bound : all()) {
            bound.assumption.ifPresent(reason ->
                    byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(bound.name));
        }
        var text = new StringBuilder();
        byReason.forEach((reason, names) ->
                text.append(" Assumed: %s (%s).".formatted(reason, String.join(", ", names))));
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
                            phrases.add(LAST_TICK + " of the clocks (" + clocks.last() + ")"));
        }
        return phrases.isEmpty() ? "" : " Bounded by " + String.join(", and by ", phrases) + ".";
    }

    private List<String> describeBoundsOfKind(Kind kind, String noun) {
        var names =
                all().stream()
                        .filter(bound -> bound.kind == kind && bound.assumption.isEmpty())
                        .map(Bound::name)
                        .toList();
        return names.isEmpty()
                ? List.of()
                : List.of("the " + noun + (names.size() == 1 ? " " : "s ") + Words.list(names));
    }
}
