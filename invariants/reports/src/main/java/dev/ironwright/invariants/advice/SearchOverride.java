package dev.ironwright.invariants.advice;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;

import java.util.Map;
import java.util.Optional;

/// A change of bounds or reductions that is applied to a search without editing the model.
public sealed interface SearchOverride {

    /// Overrides the value of one of the model's bounds.
    record Bound(String name, String value) implements SearchOverride {}

    /// Forces symmetry reduction on.
    ///
    /// @param declared a symmetry to assume in addition to those that the model declares
    record Symmetry(Optional<Setup.Symmetry> declared) implements SearchOverride {}

    /// Forces partial-order reduction on.
    record PartialOrder() implements SearchOverride {}

    /// The bounds to set on the command line.
    default Map<String, String> settings() {
        return this instanceof Bound(var name, var value) ? Map.of(name, value) : Map.of();
    }

    /// The options of a `check`, with their values.
    default Map<String, String> options() {
        return switch (this) {
            case Bound _ -> Map.of();
            case Symmetry _ -> Map.of("--symmetry", "on");
            case PartialOrder _ -> Map.of("--por", "on");
        };
    }

    /// Returns the instance with this override applied.
    ///
    /// @throws IllegalArgumentException when the bound cannot have this value
    /// @throws dev.ironwright.protocols.model.MistakeException when the model has no hosts with it
    default Instance of(Instance instance) {
        return switch (this) {
            case Bound(var name, var value) -> instance.with(name, value);
            case Symmetry(var declared) ->
                    declared.map(it -> withSymmetry(instance, it)).orElse(instance);
            case PartialOrder _ -> instance;
        };
    }

    /// Returns the plan with this reduction enabled and all others disabled.
    default Plan of(Plan plan) {
        return plan.withSymmetry(this instanceof Symmetry ? Plan.Symmetry.ON : Plan.Symmetry.OFF)
                .withPartialOrder(
                        this instanceof PartialOrder
                                ? Plan.PartialOrder.ON
                                : Plan.PartialOrder.OFF);
    }

    private static Instance withSymmetry(Instance instance, Setup.Symmetry symmetry) {
        var setup =
                switch (symmetry) {
                    case Setup.Symmetry.OfHosts(var state) -> instance.setup().symmetric(state);
                    case Setup.Symmetry.OfValues(var values) -> instance.setup().symmetric(values);
                };
        return new Instance(
                instance.model(),
                instance.bounds(),
                setup,
                instance.hosts(),
                instance.actions(),
                instance.domains());
    }
}
