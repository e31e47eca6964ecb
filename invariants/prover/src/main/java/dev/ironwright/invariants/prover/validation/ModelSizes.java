package dev.ironwright.invariants.prover.validation;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Instantiates a model at several sizes. The maximum of a `@Range` is exceeded unless the proof
/// keeps it, because a proof covers those values too.
public final class ModelSizes {
    /// Tried in order, until the model accepts one.
    private static final List<Integer> LARGE_SIZES = List.of(21, 20, 12, 8);

    private static final int MAX_LARGE_INSTANCES = 4;
    private static final int MAX_ACTION_INSTANCES = 5000;

    /// An instance, with the arguments of the constructor of its bounds.
    public record SizedInstance(Instance instance, Map<String, Object> boundValues) {

        /// Returns the bounds in command-line syntax, such as `hosts=3 fair=false`.
        public String description() {
            return boundValues.entrySet().stream()
                    .map(bound -> bound.getKey() + "=" + BoundsType.setting(bound.getValue()))
                    .collect(Collectors.joining(" "));
        }
    }

    private final Model model;
    private final Set<String> fixedBoundNames;
    private final Optional<Network> networkOverride;
    private final SizedInstance base;

    /// Creates the sizes around the given settings.
    ///
    /// @throws IllegalArgumentException if a name or a setting is invalid
    public ModelSizes(
            Model declaredModel,
            List<String> keptMaximums,
            Map<String, String> baseSettings,
            Set<String> fixedBoundNames,
            Optional<Network> networkOverride) {
        model = withoutMaximums(declaredModel, keptMaximums);
        this.fixedBoundNames = fixedBoundNames;
        this.networkOverride = networkOverride;
        base = instantiate(baseSettings);
    }

    private static Model withoutMaximums(Model model, List<String> keptMaximums) {
        var bounds = model.bounds().bounds();
        var limitedNames =
                bounds.stream()
                        .filter(bound -> bound.max() < Integer.MAX_VALUE)
                        .map(BoundsType.Bound::name)
                        .toList();
        for (var name : keptMaximums) {
            if (!limitedNames.contains(name)) {
                throw new IllegalArgumentException(
                        "no bound with a @Range maximum has the name %s; choose one of %s"
                                .formatted(name, limitedNames));
            }
        }
        var widenedBounds =
                Values.map(
                        bounds,
                        bound ->
                                keptMaximums.contains(bound.name())
                                        ? bound
                                        : new BoundsType.Bound(
                                                bound.name(),
                                                bound.element(),
                                                bound.list(),
                                                bound.initial(),
                                                bound.running(),
                                                bound.min(),
                                                Math.max(bound.max(), Integer.MAX_VALUE)));
        return new Model(
                model.type(),
                new BoundsType(model.bounds().record(), widenedBounds),
                model.actions(),
                model.claims(),
                model.limits(),
                List.of(),
                model.protocol());
    }

    /// Returns the model without the maximums that are not kept.
    public Model model() {
        return model;
    }

    /// Returns the base instance, one that is larger by one in every bound, and one for each other
    /// value of a boolean or an enum.
    public List<SizedInstance> small() {
        var grownSettings = new HashMap<String, String>();
        resizableNames().forEach(name -> grownSettings.putAll(resized(name, sizeOf(name) + 1)));
        return distinct(
                Stream.concat(
                                Stream.of(Map.<String, String>of(), grownSettings),
                                alternativeSettings())
                        .flatMap(this::tryInstantiate));
    }

    /// Returns instances in each of which one bound is large.
    public List<SizedInstance> large() {
        return resizableNames().stream()
                .flatMap(name ->
                        LARGE_SIZES.stream()
                                .flatMap(size -> tryInstantiate(resized(name, size)))
                                .filter(ModelSizes::hasFewActions)
                                .limit(1))
                .limit(MAX_LARGE_INSTANCES)
                .toList();
    }

    /// Returns instances in which one bound takes each of the given sizes above its own, for as
    /// long as the instance has few actions.
    public List<SizedInstance> enlarged(List<Integer> ascendingSizes) {
        return resizableNames().stream()
                .flatMap(name ->
                        ascendingSizes.stream()
                                .filter(size -> size > sizeOf(name))
                                .flatMap(size -> tryInstantiate(resized(name, size)))
                                .takeWhile(ModelSizes::hasFewActions))
                .toList();
    }

    private static boolean hasFewActions(SizedInstance sized) {
        return (long) sized.instance.actions().size() * Math.max(1, sized.instance.hosts().size())
                <= MAX_ACTION_INSTANCES;
    }

    /// Returns the base instance, followed by those that differ a little in one bound.
    public List<SizedInstance> nearby() {
        var resizedSettings =
                Stream.of(-1, 1, -2, 2)
                        .flatMap(change ->
                                resizableNames().stream()
                                        .map(name -> resized(name, sizeOf(name) + change)));
        return distinct(
                Stream.of(
                                Stream.of(Map.<String, String>of()),
                                resizedSettings,
                                alternativeSettings())
                        .flatMap(settings -> settings)
                        .flatMap(this::tryInstantiate));
    }

    private static List<SizedInstance> distinct(Stream<SizedInstance> instances) {
        var instancesByBounds = new LinkedHashMap<Map<String, Object>, SizedInstance>();
        instances.forEachOrdered(sized -> instancesByBounds.putIfAbsent(sized.boundValues, sized));
        return List.copyOf(instancesByBounds.values());
    }

    private Stream<Map<String, String>> alternativeSettings() {
        return base.boundValues.entrySet().stream()
                .filter(bound -> !fixedBoundNames.contains(bound.getKey()))
                .flatMap(bound -> {
                    var alternatives =
                            switch (bound.getValue()) {
                                case Boolean flag -> List.of(!flag);
                                case Enum<?> constant ->
                                        List.of(constant.getDeclaringClass().getEnumConstants());
                                case List<?> list when !list.isEmpty() ->
                                        List.of(
                                                list.reversed(),
                                                Stream.concat(
                                                                list.stream(),
                                                                Stream.of(list.getLast()))
                                                        .toList());
                                default -> List.of();
                            };
                    return alternatives.stream()
                            .map(value -> Map.of(bound.getKey(), BoundsType.setting(value)));
                });
    }

    private List<String> resizableNames() {
        return model.bounds().bounds().stream()
                .filter(bound ->
                        Set.of(int.class, long.class, Integer.class, Long.class)
                                .contains(bound.element()))
                .map(BoundsType.Bound::name)
                .filter(name -> !fixedBoundNames.contains(name))
                .toList();
    }

    private Object baseValueOf(String boundName) {
        return Objects.requireNonNull(base.boundValues.get(boundName));
    }

    private long sizeOf(String boundName) {
        return baseValueOf(boundName) instanceof List<?> list
                ? list.size()
                : ((Number) baseValueOf(boundName)).longValue();
    }

    /// Returns the setting of a number to `size`, or of a list to that many shuffled numbers.
    private Map<String, String> resized(String boundName, long size) {
        if (!(baseValueOf(boundName) instanceof List<?> list)) {
            return Map.of(boundName, Long.toString(size));
        }
        var numbers =
                new ArrayList<Long>(
                        list.stream()
                                .map(element -> ((Number) element).longValue())
                                .limit(Math.max(0, size))
                                .toList());
        while (numbers.size() < size) {
            numbers.add(numbers.isEmpty() ? 1 : Collections.max(numbers) + 1);
        }
        Collections.shuffle(numbers, new Random(size));
        return Map.of(boundName, BoundsType.setting(numbers));
    }

    private Stream<SizedInstance> tryInstantiate(Map<String, String> changedSettings) {
        var settings = new HashMap<String, String>();
        base.boundValues.forEach((name, value) -> settings.put(name, BoundsType.setting(value)));
        settings.putAll(changedSettings);
        try {
            return changedSettings.isEmpty()
                    ? Stream.of(base)
                    : Stream.of(instantiate(settings))
                            .filter(sized ->
                                    !sized.instance.hosts().isEmpty()
                                            || !sized.instance.setup().shared().isEmpty());
        } catch (RuntimeException _) {
            return Stream.empty(); // The model's own code rejects these bounds.
        }
    }

    private SizedInstance instantiate(Map<String, String> settings) {
        var instance = model.within(settings, networkOverride);
        var boundValues = new LinkedHashMap<String, Object>();
        model.bounds()
                .bounds()
                .forEach(bound ->
                        boundValues.put(
                                bound.name(),
                                bound.parse(settings.getOrDefault(bound.name(), bound.initial()))));
        return new SizedInstance(instance, boundValues);
    }
}
