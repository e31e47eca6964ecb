package dev.ironwright.reports.advice;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;

import java.util.Map;
import java.util.Optional;

/// A change of bounds or reductions that is applied to a search without editing the model.
public sealed interface SearchOverride {

    /// Overrides the value of one of the model's bounds.
    record BoundOverride(String name, String value) implements SearchOverride {}

    /// Forces symmetry reduction on.
    ///
    /// @param assumedSymmetry a symmetry to assume in addition to those that the model declares
    record Symmetry(Optional<Setup.Symmetry> assumedSymmetry) implements SearchOverride {}

    /// Forces partial-order reduction on.
    record PartialOrder() implements SearchOverride {}

    /// The bounds to set on the command line.
    default Map<String, String> boundSettings() {
        return this instanceof BoundOverride(var name, var value) ? Map.of(name, value) : Map.of();
    }

    /// The options of a `check`, with their values.
    default Map<String, String> commandLineOptions() {
        return switch (this) {
            case BoundOverride _ -> Map.of();
            case Symmetry _ -> Map.of("--symmetry", "on");
            case PartialOrder _ -> Map.of("--por", "on");
        };
    }

    /// Returns the instance with this override applied.
    ///
    /// @throws IllegalArgumentException when the bound cannot have this value
    /// @throws dev.ironwright.protocols.model.MistakeException when the model has no hosts with it
    default Instance applyTo(Instance instance) {
        return switch (this) {
            case BoundOverride(var name, var value) -> instance.with(name, value);
            case Symmetry(var assumedSymmetry) ->
                    assumedSymmetry.map(it -> withSymmetry(instance, it)).orElse(instance);
            case PartialOrder _ -> instance;
        };
    }

    /// Returns the plan with this reduction enabled and all others disabled.
    default Plan applyTo(Plan plan) {
        return plan.withSymmetry(this instanceof Symmetry ? Plan.Symmetry.ON : Plan.Symmetry.OFF)
                .withPartialOrder(
                        this instanceof PartialOrder
                                ? Plan.PartialOrder.ON
                                : Plan.PartialOrder.OFF);
    }

    private static Instance withSymmetry(Instance instance, Setup.Symmetry symmetry) {
        var setup =
                switch (symmetry) {
                    case Setup.Symmetry.OfHosts(var hostStateType) ->
                            instance.setup().symmetric(hostStateType);
                    case Setup.Symmetry.OfValues(var symmetricValues) ->
                            instance.setup().symmetric(symmetricValues);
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
