package dev.ironwright.invariants.induction.sample;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Varies the bounds of an instance. Lemmas that are learned from one small instance are often
/// accidents of its size.
///
/// Numbers are raised or lowered. Lists of distinct integers, such as the identifiers on a ring,
/// are extended and shuffled. Variations that the model rejects are omitted.
public record NearbyBounds(Instance baseInstance) {
    private static final int SHUFFLED_INSTANCE_COUNT = 36;

    /// The numbers of elements that shuffled lists gain. The short lists come first, because
    /// induction is checked on the first instances.
    private static final List<List<Integer>> LIST_SIZE_INCREMENTS =
            List.of(List.of(1, 2, 2), List.of(2, 3, 4));

    private static final int MAX_LARGER_INSTANCES = 5;

    /// Returns larger instances of the model, each with one size parameter increased by one.
    private List<Instance> largerInstances() {
        return instantiateAll(
                        adjustableBoundNames().stream()
                                .map(boundName -> adjustedSettings(Map.of(boundName, 1), 1)))
                .limit(MAX_LARGER_INSTANCES)
                .toList();
    }

    /// Returns the instances to learn from, in addition to the base.
    public List<Instance> trainingInstances() {
        var shuffledSettings =
                IntStream.range(0, SHUFFLED_INSTANCE_COUNT)
                        .mapToObj(i ->
                                adjustedSettings(
                                        listIncrements(
                                                LIST_SIZE_INCREMENTS
                                                        .get(
                                                                i < SHUFFLED_INSTANCE_COUNT / 3
                                                                        ? 0
                                                                        : 1)
                                                        .get(i % 3)),
                                        i + 2));
        return withDistinctBounds(
                        Stream.concat(largerInstances().stream(), instantiateAll(shuffledSettings)))
                .toList();
    }

    /// Returns instances that are not among the training instances, larger ones first.
    public List<Instance> validationInstances() {
        var incrementMaps = new ArrayList<Map<String, Integer>>();
        var raisableNames =
                adjustableBoundNames().stream()
                        .filter(name ->
                                instantiate(adjustedSettings(Map.of(name, 1), 0))
                                        .findAny()
                                        .isPresent())
                        .toList();
        incrementMaps.add(Maps.toMap(raisableNames, _ -> 1));
        for (int increment : new int[] {2, 3, -1, -2}) {
            adjustableBoundNames()
                    .forEach(boundName -> incrementMaps.add(Map.of(boundName, increment)));
        }
        var trainingBounds = trainingInstances().stream().map(Instance::bounds).toList();
        return instantiateAll(
                        incrementMaps.stream().map(increments -> adjustedSettings(increments, 0)))
                .filter(instance -> !trainingBounds.contains(instance.bounds()))
                .toList();
    }

    /// Returns how many of the first validation instances suffice to raise all bounds
    /// together, and each one separately.
    public int requiredValidationCount() {
        return 1 + adjustableBoundNames().size();
    }

    private Map<String, Object> boundValues() {
        return BoundsType.valuesOf(baseInstance.bounds());
    }

    private List<String> adjustableBoundNames() {
        return List.copyOf(
                Maps.filterValues(
                                boundValues(),
                                it -> it instanceof Number || isListOfDistinctNumbers(it))
                        .keySet());
    }

    private Map<String, Integer> listIncrements(int increment) {
        return Maps.toMap(
                Maps.filterValues(boundValues(), NearbyBounds::isListOfDistinctNumbers).keySet(),
                _ -> increment);
    }

    private static boolean isListOfDistinctNumbers(Object value) {
        return value instanceof List<?> list
                && !list.isEmpty()
                && list.getFirst() instanceof Number
                && Set.copyOf(list).size() == list.size();
    }

    private Map<String, String> adjustedSettings(Map<String, Integer> increments, int seed) {
        var settings = BoundsType.settingsOf(baseInstance.bounds());
        increments.forEach((name, increment) -> {
            var value = Objects.requireNonNull(boundValues().get(name));
            settings.put(name, BoundsType.setting(adjustedValue(value, increment, seed)));
        });
        return settings;
    }

    private static Object adjustedValue(Object value, int increment, int seed) {
        if (value instanceof List<?> list) {
            var numbers = BoundsType.resized(list, list.size() + Math.max(0L, increment));
            Collections.shuffle(numbers, new SplittableRandom(seed));
            return numbers.subList(0, Math.max(1, list.size() + increment));
        }
        long number = ((Number) value).longValue();
        return number + increment > 0 ? number + increment : number;
    }

    private Stream<Instance> instantiateAll(Stream<Map<String, String>> settings) {
        return withDistinctBounds(settings.flatMap(this::instantiate));
    }

    private Stream<Instance> withDistinctBounds(Stream<Instance> instances) {
        var seenBounds = new HashSet<>(Set.of(baseInstance.bounds()));
        return instances.filter(instance -> seenBounds.add(instance.bounds()));
    }

    private Stream<Instance> instantiate(Map<String, String> settings) {
        try {
            var adjustedInstance =
                    baseInstance
                            .model()
                            .within(settings, Optional.of(baseInstance.setup().network()));
            var setup =
                    baseInstance.setup().ghost().isPresent()
                            ? adjustedInstance.setup()
                            : adjustedInstance.setup().withoutGhost();
            var instance =
                    new Instance(
                            adjustedInstance.model(),
                            adjustedInstance.bounds(),
                            setup,
                            adjustedInstance.hosts(),
                            adjustedInstance.actions(),
                            adjustedInstance.domains());
            return new StateWalker(instance).initialStates().isEmpty()
                    ? Stream.empty()
                    : Stream.of(instance);
        } catch (RuntimeException _) {
            return Stream.empty(); // The model's own code rejects these bounds.
        }
    }
}
