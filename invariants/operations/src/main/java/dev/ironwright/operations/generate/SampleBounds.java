package dev.ironwright.operations.generate;

import dev.ironwright.invariants.scenario.BoundLifter;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Chooses the bounds at which generated code is sampled. Numbers grow gradually, because an
/// instance lists all values of its actions' parameters before its size is known.
final class SampleBounds {
    private static final List<Integer> SIZES = List.of(2, 3, 4, 5, 7, 10, 13, 17, 21);
    private static final List<Integer> SERVER_VALUE_CAPS = List.of(4, 8, 12, 16, 64, 256, 4096);
    private static final int MAX_HOSTS = 24;
    private static final int MAX_ACTIONS = 200;
    private static final int MAX_SERVER_ACTIONS = 2000;

    private final Instance checked;
    private final List<BoundsType.Bound> bounds;

    SampleBounds(Instance checked) {
        this.checked = checked;
        bounds = checked.model().bounds().bounds();
    }

    /// Returns the checked instance with its `@Exploring` values, if they are valid.
    Instance exploring() {
        try {
            return changed(
                    checked, BoundsType.settingsOf(BoundLifter.liftBounds(checked).bounds()));
        } catch (IllegalArgumentException | MistakeException _) {
            return checked;
        }
    }

    /// Drops the step constraints that only keep a search finite. The clocks keep their last
    /// tick, because each tick needs a table of its own.
    static Instance withoutConstraints(Instance instance) {
        return new Instance(
                BoundLifter.withoutConstraints(instance).model(),
                instance.bounds(),
                instance.setup(),
                instance.hosts(),
                instance.actions(),
                instance.domains());
    }

    /// Applies the servers' settings.
    ///
    /// @throws IllegalArgumentException if they are invalid, or the instance is too large
    Instance withServerSettings(Instance start, Map<String, String> settings) {
        var values = BoundsType.valuesOf(checked.model().bounds().read(merged(start, settings)));
        for (int cap : SERVER_VALUE_CAPS) {
            var capped = new HashMap<String, String>();
            for (var bound : bounds) {
                long limit = Math.max(cap, sizeOf(start, bound));
                if (values.get(bound.name()) instanceof Number number
                        && number.longValue() > limit) {
                    capped.put(bound.name(), Long.toString(limit));
                }
            }
            if (!capped.isEmpty()) {
                settings.forEach(capped::putIfAbsent);
                tryChange(start, capped).ifPresent(this::requireSmall);
            }
        }
        var instance = changed(start, settings);
        requireSmall(instance);
        return instance;
    }

    private void requireSmall(Instance instance) {
        if (!isSmall(instance, MAX_SERVER_ACTIONS)) {
            throw new IllegalArgumentException(
                    "there are too many hosts, or values of the actions' parameters");
        }
    }

    private boolean isSmall(Instance instance, int maxActions) {
        return instance.hosts().size() <= Math.max(MAX_HOSTS, checked.hosts().size())
                && instance.actions().size() <= Math.max(maxActions, 2 * checked.actions().size());
    }

    /// Raises numbers and lengthens lists of numbers towards a size, as far as their ranges and
    /// the model allow, and the instance stays small.
    Instance enlarged(Instance start, int targetSize) {
        var instance = start;
        int maxActions = Math.max(MAX_ACTIONS, start.actions().size());
        var growing = new ArrayList<>(bounds);
        for (int size : Values.filter(SIZES, it -> it <= targetSize)) {
            var changes = new LinkedHashMap<String, String>();
            for (var bound : growing) {
                resized(instance, bound, size).ifPresent(it -> changes.put(bound.name(), it));
            }
            var together = tryChange(instance, changes).filter(it -> isSmall(it, maxActions));
            if (together.isPresent()) {
                instance = together.get();
                continue;
            }
            for (var change : changes.entrySet()) {
                var alone = tryChange(instance, Map.ofEntries(change)).orElse(instance);
                if (isSmall(alone, maxActions)) {
                    instance = alone;
                } else {
                    growing.removeIf(it -> it.name().equals(change.getKey()));
                }
            }
        }
        return instance;
    }

    /// Returns the numbers and lists that are below a size, and that no sample has enlarged.
    List<String> notEnlarged(List<Instance> samples, int targetSize) {
        return bounds.stream()
                .filter(bound -> sizeOf(checked, bound) >= 0 && sizeOf(checked, bound) < targetSize)
                .filter(bound ->
                        samples.stream()
                                .allMatch(it -> sizeOf(it, bound) <= sizeOf(checked, bound)))
                .map(BoundsType.Bound::name)
                .toList();
    }

    private static Optional<String> resized(Instance instance, BoundsType.Bound bound, int size) {
        long current = sizeOf(instance, bound);
        if (!(BoundsType.valuesOf(instance.bounds()).get(bound.name()) instanceof List<?> list)) {
            long next = Math.min(size, bound.max());
            return Optional.of(Long.toString(next)).filter(_ -> current >= 0 && current < next);
        }
        if (list.isEmpty() || current >= size || !(list.getFirst() instanceof Number)) {
            return Optional.empty();
        }
        var numbers = Values.filter(BoundsType.resized(list, size), it -> it <= bound.max());
        return Optional.of(BoundsType.setting(numbers));
    }

    /// Returns a negative number for a bound that is not a size.
    private static long sizeOf(Instance instance, BoundsType.Bound bound) {
        return switch (BoundsType.valuesOf(instance.bounds()).get(bound.name())) {
            case Number number -> number.longValue();
            case List<?> list -> list.size();
            case null, default -> -1;
        };
    }

    private Optional<Instance> tryChange(Instance start, Map<String, String> changes) {
        try {
            return Optional.of(changes.isEmpty() ? start : changed(start, changes));
        } catch (RuntimeException _) {
            return Optional.empty(); // The model's own code rejects these bounds.
        }
    }

    private Instance changed(Instance start, Map<String, String> changes) {
        return checked.model()
                .within(merged(start, changes), Optional.of(checked.setup().network()));
    }

    private static Map<String, String> merged(Instance start, Map<String, String> changes) {
        var settings = BoundsType.settingsOf(start.bounds());
        settings.putAll(changes);
        return settings;
    }
}
