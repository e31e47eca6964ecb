package dev.ironwright.operations.explore;

import dev.ironwright.operations.explore.SearchScope.Setting;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.StepLimit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The bounds of a search that a user can exceed by hand.
///
/// @param lifted the instance that a user explores beyond the checked bounds
record SearchBounds(Instance searched, Instance lifted) {

    /// Describes each bound. A model that marks none for lifting is limited by all of them.
    List<String> describe() {
        var bounds = new ArrayList<>(liftable().stream().map(Setting::text).toList());
        if (bounds.isEmpty()) {
            BoundsType.valuesOf(searched.bounds())
                    .forEach((name, value) ->
                            bounds.add(new Setting(name, BoundsType.setting(value), false).text()));
        }
        lastTick().ifPresent(it -> bounds.add("clocks ≤ " + it));
        var constraints = constraintNames();
        if (!constraints.isEmpty()) {
            bounds.add(
                    (constraints.size() == 1 ? "the constraint " : "the constraints ")
                            + String.join(", ", constraints));
        }
        return bounds;
    }

    boolean canBeExceeded() {
        return !liftable().isEmpty() || lastTick().isPresent() || !constraintNames().isEmpty();
    }

    private List<Setting> liftable() {
        var liftedValues = BoundsType.valuesOf(lifted.bounds());
        return BoundsType.valuesOf(searched.bounds()).entrySet().stream()
                .filter(it -> !it.getValue().equals(liftedValues.get(it.getKey())))
                .map(it ->
                        new Setting(
                                it.getKey(),
                                BoundsType.setting(it.getValue()),
                                it.getValue() instanceof Number))
                .toList();
    }

    private Optional<Integer> lastTick() {
        var clocks = searched.setup().faults().clocks();
        return clocks.filter(_ -> !clocks.equals(lifted.setup().faults().clocks()))
                .map(it -> it.last());
    }

    /// A user can step past every state constraint, and past the step constraints that are lifted.
    private List<String> constraintNames() {
        return Stream.concat(
                        searched.model().claims().stream()
                                .filter(it -> it.is(Constraint.class))
                                .map(ClaimType::name),
                        searched.model().limits().stream()
                                .filter(it -> !lifted.model().limits().contains(it))
                                .map(StepLimit::name))
                .toList();
    }

    /// Returns the next value of each bound: one more for a number, and otherwise its lifted value.
    List<Setting> raises() {
        return liftable().stream().map(this::raise).toList();
    }

    private Setting raise(Setting bound) {
        var liftedValue =
                Objects.requireNonNull(BoundsType.valuesOf(lifted.bounds()).get(bound.name()));
        var value =
                liftedValue instanceof Number maximum
                        ? Long.toString(
                                Math.min(maximum.longValue(), Long.parseLong(bound.value()) + 1))
                        : BoundsType.setting(liftedValue);
        return new Setting(bound.name(), value, bound.isMaximum());
    }

    /// Returns an instance with one bound changed, unless the model rejects the value or then
    /// has other claims.
    static Optional<Instance> with(Instance instance, Setting setting) {
        try {
            return Optional.of(
                            instance.with(setting.name(), setting.value())
                                    .joinedBy(instance.hosts()))
                    .filter(it -> it.hosts().equals(instance.hosts()))
                    .filter(it -> it.model().claims().size() == instance.model().claims().size());
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty();
        }
    }
}
