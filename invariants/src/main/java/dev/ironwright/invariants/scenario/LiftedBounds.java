package dev.ironwright.invariants.scenario;

import com.google.common.base.Preconditions;

import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Exploring;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.stream.Stream;

/// Removes the bounds of an instance that exist only to keep a search finite:
///
/// - Bounds that are marked [Exploring] get that value.
/// - Step constraints are dropped, except those that read the bounds of a model with such marks.
/// - Clocks run for longer.
///
/// Bounds that the setup assumes stay, and so do fault budgets, because safety can depend on them.
public final class LiftedBounds {
    private static final int EXTRA_TICKS = 50;

    private LiftedBounds() {}

    /// Returns the instance without those bounds, or the argument itself if it has none.
    ///
    /// @throws IllegalArgumentException if the model rejects an [Exploring] value
    public static Instance of(Instance boundedInstance) {
        var relaxedInstance = withExploringValues(boundedInstance);
        var setup = relaxedInstance.setup();
        var clocks =
                setup.faults()
                        .clocks()
                        .filter(_ -> AssumedBound.reasonForLastTick(setup).isEmpty());
        return withoutConstraints(
                clocks.map(it -> relaxedInstance.withClocksTo(it.last() + EXTRA_TICKS))
                        .orElse(relaxedInstance));
    }

    private static Instance withExploringValues(Instance boundedInstance) {
        var type = boundedInstance.model().bounds();
        var values = type.values(boundedInstance.bounds());
        var settings = new LinkedHashMap<String, String>();
        values.forEach((name, value) -> settings.put(name, BoundsType.setting(value)));
        for (var bound : type.bounds()) {
            var component = component(type, bound.name());
            var exploring = component.getAnnotation(Exploring.class);
            if (exploring != null) {
                var value = values.get(bound.name());
                boolean exceedsExploringValue =
                        value instanceof Number current
                                && bound.parse(exploring.value()) instanceof Number exploringValue
                                && current.longValue() > exploringValue.longValue();
                // A protocol parameter that the user has set is deliberate.
                boolean isSetByUser =
                        component.getDeclaringRecord() != type.record()
                                && !bound.parse(bound.initial()).equals(value);
                if (!exceedsExploringValue && !isSetByUser) {
                    settings.put(bound.name(), exploring.value());
                }
            }
        }
        try {
            if (type.read(settings).equals(boundedInstance.bounds())) {
                return boundedInstance;
            }
            var relaxedInstance =
                    boundedInstance
                            .model()
                            .within(settings, Optional.of(boundedInstance.setup().network()))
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

    private static RecordComponent component(BoundsType type, String name) {
        return Stream.concat(Stream.of(type.record()), type.parameters().stream())
                .flatMap(record -> Records.components(record).stream())
                .filter(it -> it.getName().equals(name) && !it.getType().isRecord())
                .findFirst()
                .orElseThrow();
    }

    private static Instance withoutConstraints(Instance instance) {
        var model = instance.model();
        var type = model.bounds();
        boolean hasExploringBounds =
                type.bounds().stream()
                        .anyMatch(it ->
                                component(type, it.name()).isAnnotationPresent(Exploring.class));
        var keptConstraints =
                model.limits().stream()
                        .filter(limit ->
                                AssumedBound.reasonFor(instance.setup(), limit.record()).isPresent()
                                        || hasExploringBounds
                                                && Records.components(limit.record()).stream()
                                                        .anyMatch(it ->
                                                                it.getType() == type.record()))
                        .toList();
        if (keptConstraints.equals(model.limits())) {
            return instance;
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
                instance.bounds(),
                instance.setup(),
                instance.hosts(),
                instance.actions(),
                instance.domains());
    }
}
