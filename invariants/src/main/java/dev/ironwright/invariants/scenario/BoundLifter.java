package dev.ironwright.invariants.scenario;

import com.google.common.base.Preconditions;

import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Exploring;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;

/// Removes the bounds of an instance that exist only to keep a search finite:
///
/// - Bounds that are marked [Exploring] get that value.
/// - Step constraints are dropped, except those that read the bounds of a model with such marks.
/// - Clocks run for longer.
///
/// Bounds that the setup assumes stay, and so do fault budgets, because safety can depend on them.
public final class BoundLifter {
    private static final int EXTRA_TICKS = 50;

    private BoundLifter() {}

    /// Returns the instance without those bounds, or the argument itself if it has none.
    ///
    /// @throws IllegalArgumentException if the model rejects an [Exploring] value
    public static Instance liftBounds(Instance boundedInstance) {
        return withoutConstraints(withExploringValues(boundedInstance));
    }

    /// Like [#liftBounds], but keeps the values of the bounds.
    public static Instance withoutConstraints(Instance relaxedInstance) {
        var setup = relaxedInstance.setup();
        var clockSettings =
                setup.faults()
                        .clocks()
                        .filter(_ -> AssumedBound.reasonForLastTick(setup).isEmpty());
        return withoutStepConstraints(
                clockSettings
                        .map(it -> relaxedInstance.withClocksTo(it.last() + EXTRA_TICKS))
                        .orElse(relaxedInstance));
    }

    private static Instance withExploringValues(Instance boundedInstance) {
        var boundsType = boundedInstance.model().bounds();
        var boundValues = boundsType.values(boundedInstance.bounds());
        var boundSettings = BoundsType.settingsOf(boundedInstance.bounds());
        for (var bound : boundsType.bounds()) {
            var component = boundComponent(boundsType, bound.name());
            var exploringAnnotation = component.getAnnotation(Exploring.class);
            if (exploringAnnotation != null) {
                var boundValue = boundValues.get(bound.name());
                boolean exceedsExploringValue =
                        boundValue instanceof Number currentValue
                                && bound.parse(exploringAnnotation.value())
                                        instanceof Number exploringValue
                                && currentValue.longValue() > exploringValue.longValue();
                // A protocol parameter that the user has set is deliberate.
                boolean isSetByUser =
                        component.getDeclaringRecord() != boundsType.record()
                                && !bound.parse(bound.initial()).equals(boundValue);
                if (!exceedsExploringValue && !isSetByUser) {
                    boundSettings.put(bound.name(), exploringAnnotation.value());
                }
            }
        }
        try {
            if (boundsType.read(boundSettings).equals(boundedInstance.bounds())) {
                return boundedInstance;
            }
            var relaxedInstance =
                    boundedInstance
                            .model()
                            .within(boundSettings, Optional.of(boundedInstance.setup().network()))
                            .joinedBy(boundedInstance.hosts());
            Preconditions.checkArgument(
                    relaxedInstance.hosts().equals(boundedInstance.hosts()),
                    "they change the hosts");
            return relaxedInstance;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the @Exploring values of the bounds are invalid: " + e.getMessage(), e);
        }
    }

    private static RecordComponent boundComponent(BoundsType boundsType, String boundName) {
        return Stream.concat(Stream.of(boundsType.record()), boundsType.parameters().stream())
                .flatMap(recordClass -> Records.components(recordClass).stream())
                .filter(it -> it.getName().equals(boundName) && !it.getType().isRecord())
                .findFirst()
                .orElseThrow();
    }

    private static Instance withoutStepConstraints(Instance modelInstance) {
        var model = modelInstance.model();
        var boundsType = model.bounds();
        boolean hasExploringBounds =
                boundsType.bounds().stream()
                        .anyMatch(it ->
                                boundComponent(boundsType, it.name())
                                        .isAnnotationPresent(Exploring.class));
        var keptConstraints =
                model.limits().stream()
                        .filter(stepConstraint ->
                                AssumedBound.reasonFor(
                                                        modelInstance.setup(),
                                                        stepConstraint.record())
                                                .isPresent()
                                        || hasExploringBounds
                                                && Records.components(stepConstraint.record())
                                                        .stream()
                                                        .anyMatch(it ->
                                                                it.getType()
                                                                        == boundsType.record()))
                        .toList();
        if (keptConstraints.equals(model.limits())) {
            return modelInstance;
        }
        return new Instance(
                new Model(
                        model.type(),
                        model.bounds(),
                        model.actions(),
                        model.claims(),
                        keptConstraints,
                        model.pictures(),
                        model.protocol()),
                modelInstance.bounds(),
                modelInstance.setup(),
                modelInstance.hosts(),
                modelInstance.actions(),
                modelInstance.domains());
    }
}
