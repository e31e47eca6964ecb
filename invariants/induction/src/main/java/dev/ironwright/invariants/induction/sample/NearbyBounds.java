package dev.ironwright.invariants.induction.sample;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
public record NearbyBounds(Instance base) {
    private static final int SHUFFLES = 36;

    /// The numbers of elements that shuffled lists gain. The short lists come first, because
    /// induction is checked on the first instances.
    private static final List<List<Integer>> GROWTH = List.of(List.of(1, 2, 2), List.of(2, 3, 4));

    private static final int MAX_RAISED = 5;

    /// Returns the instances in which one bound is raised by one.
    private List<Instance> larger() {
        return instances(names().stream().map(name -> changed(Map.of(name, 1), 1)))
                .limit(MAX_RAISED)
                .toList();
    }

    /// Returns the instances to learn from, in addition to the base.
    public List<Instance> training() {
        var shuffled =
                IntStream.range(0, SHUFFLES)
                        .mapToObj(i ->
                                changed(
                                        lists(GROWTH.get(i < SHUFFLES / 3 ? 0 : 1).get(i % 3)),
                                        i + 2));
        return distinct(Stream.concat(larger().stream(), instances(shuffled))).toList();
    }

    /// Returns instances that are not among the training instances, larger ones first.
    public List<Instance> validation() {
        var changes = new ArrayList<Map<String, Integer>>();
        changes.add(Maps.toMap(names(), _ -> 1));
        for (int step : new int[] {2, 3, -1, -2}) {
            names().forEach(name -> changes.add(Map.of(name, step)));
        }
        var trainingBounds = training().stream().map(Instance::bounds).toList();
        return instances(changes.stream().map(change -> changed(change, 0)))
                .filter(instance -> !trainingBounds.contains(instance.bounds()))
                .toList();
    }

    private Map<String, Object> values() {
        return BoundsType.valuesOf(base.bounds());
    }

    private List<String> names() {
        return List.copyOf(
                Maps.filterValues(values(), it -> it instanceof Number || isIdentifiers(it))
                        .keySet());
    }

    private Map<String, Integer> lists(int step) {
        return Maps.toMap(
                Maps.filterValues(values(), NearbyBounds::isIdentifiers).keySet(), _ -> step);
    }

    private static boolean isIdentifiers(Object value) {
        return value instanceof List<?> list
                && !list.isEmpty()
                && list.getFirst() instanceof Number
                && Set.copyOf(list).size() == list.size();
    }

    private Map<String, String> changed(Map<String, Integer> steps, int seed) {
        var settings = new LinkedHashMap<String, String>();
        values().forEach((name, value) -> {
            var step = steps.get(name);
            settings.put(
                    name, BoundsType.setting(step == null ? value : adjusted(value, step, seed)));
        });
        return settings;
    }

    private static Object adjusted(Object value, int step, int seed) {
        if (value instanceof List<?> list) {
            var numbers = new ArrayList<Long>();
            list.forEach(each -> numbers.add(((Number) each).longValue()));
            while (numbers.size() < list.size() + step) {
                numbers.add(Collections.max(numbers) + 1);
            }
            Collections.shuffle(numbers, new SplittableRandom(seed));
            return numbers.subList(0, Math.max(1, list.size() + step));
        }
        long number = ((Number) value).longValue();
        return number + step > 0 ? number + step : number;
    }

    private Stream<Instance> instances(Stream<Map<String, String>> settings) {
        return distinct(settings.flatMap(this::instantiate));
    }

    private Stream<Instance> distinct(Stream<Instance> instances) {
        var seen = new HashSet<>(Set.of(base.bounds()));
        return instances.filter(instance -> seen.add(instance.bounds()));
    }

    private Stream<Instance> instantiate(Map<String, String> settings) {
        try {
            var other = base.model().within(settings, Optional.of(base.setup().network()));
            var setup =
                    base.setup().ghost().isPresent() ? other.setup() : other.setup().withoutGhost();
            var instance =
                    new Instance(
                            other.model(),
                            other.bounds(),
                            setup,
                            other.hosts(),
                            other.actions(),
                            other.domains());
            return new Walker(instance).initial().isEmpty() ? Stream.empty() : Stream.of(instance);
        } catch (RuntimeException _) {
            return Stream.empty(); // The model's own code rejects these bounds.
        }
    }
}
