package dev.ironwright.prover.validation;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Instantiates a model at several sizes. The maximum of a `@Range` is exceeded unless the proof
/// keeps it, because a proof covers those values too.
public final class ModelSizes {
    /// Tried in order, until the model accepts one.
    private static final List<Integer> LARGE_SIZES = List.of(21, 20, 12, 8);

    private static final int MAX_LARGE_INSTANCES = 4;
    private static final int MAX_ACTION_INSTANCES = 5000;
    private static final int MAX_INITIAL_STATES = 10_000;

    /// The greatest size that a bound is given to suit a change in another.
    private static final int MAX_ADJUSTED_SIZE = 25;

    /// The most bounds of which all pairs are adjusted.
    private static final int MAX_PAIRED_BOUNDS = 10;

    /// The explorer stores tables for each vector of readings, which a limit on states ignores.
    private static final int MAX_SEARCHED_CLOCKS = 6;

    /// An instance, with the arguments of the constructor of its bounds.
    public record SizedInstance(Instance instance, Map<String, Object> boundValues) {

        Map<String, String> settings() {
            return Maps.transformValues(boundValues, BoundsType::setting);
        }

        /// Returns the number of ways to choose a host and an action, which is at least 1.
        public long branching() {
            return (long) Math.max(1, instance.actions().size())
                    * Math.max(1, instance.hosts().size());
        }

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

    private ModelSizes(ModelSizes sizes, SizedInstance base) {
        model = sizes.model;
        fixedBoundNames = sizes.fixedBoundNames;
        networkOverride = sizes.networkOverride;
        this.base = base;
    }

    /// Returns the sizes around the nearby instance that enables the most of these claims.
    public ModelSizes enabling(List<ClaimType> claims) {
        if (base.instance.model().claims().containsAll(claims)) {
            return this;
        }
        Comparator<SizedInstance> byEnabled =
                Comparator.comparingLong(it ->
                        claims.stream().filter(it.instance.model().claims()::contains).count());
        return new ModelSizes(this, Collections.max(nearby(), byEnabled));
    }

    /// Returns the model without the maximums that are not kept.
    public Model model() {
        return model;
    }

    /// Returns the instance with the default bounds, apart from those that are set.
    public SizedInstance base() {
        return base;
    }

    /// Returns true if even a short search would be slow. The base size is always searched.
    public boolean hasTooManyClocks(SizedInstance size) {
        int limit = Math.max(MAX_SEARCHED_CLOCKS, base.instance.hosts().size());
        return size.instance.setup().faults().clocks().isPresent()
                && size.instance.hosts().size() > limit;
    }

    /// Returns true if some bound is larger than in the base instance.
    public boolean exceedsBase(SizedInstance sized) {
        return resizableNames().stream().anyMatch(name -> sizeOf(sized, name) > sizeOf(name));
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

    /// Returns instances in each of which one bound is as small as possible, and one in which all
    /// are. A bound without a minimum is not made negative.
    public List<SizedInstance> minimal() {
        var instances = new ArrayList<SizedInstance>();
        resizableNames().forEach(name -> instances.add(minimized(base, name)));
        instances.add(smallest());
        return distinct(instances.stream().filter(it -> !it.boundValues.equals(base.boundValues)));
    }

    /// Returns the instance in which all bounds are as small as possible.
    public SizedInstance smallest() {
        var least = base;
        // A later bound may keep an earlier one from shrinking, so there are two rounds.
        for (var name : Values.concat(resizableNames(), resizableNames())) {
            least = minimized(least, name);
        }
        return least;
    }

    private SizedInstance minimized(SizedInstance start, String boundName) {
        long minimum =
                model.bounds().bounds().stream()
                        .filter(it ->
                                it.name().equals(boundName)
                                        && !it.list()
                                        && it.min() > Integer.MIN_VALUE)
                        .mapToLong(BoundsType.Bound::min)
                        .findFirst()
                        .orElse(0);
        return LongStream.range(minimum, sizeOf(boundName))
                .limit(MAX_ADJUSTED_SIZE)
                .mapToObj(size -> merged(start.settings(), resized(boundName, size)))
                .flatMap(settings -> at(settings).stream())
                .findFirst()
                .orElse(start);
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
                                .takeWhile(it ->
                                        hasFewActions(it) && hasFewInitialStates(it.instance)))
                .toList();
    }

    /// A search builds all initial states before its limit applies.
    private static boolean hasFewInitialStates(Instance instance) {
        double count = 1;
        int index = 0;
        for (var role : instance.setup().roles()) {
            for (int i = 0; i < role.hosts(); i++) {
                count *= choiceCount(role, instance.local(index++));
            }
        }
        return count <= MAX_INITIAL_STATES;
    }

    private static int choiceCount(Setup.Role<?> role, Local at) {
        try {
            return role.start().apply(at) instanceof Outcome.OneOf<?>(var moves) ? moves.size() : 1;
        } catch (RuntimeException | AssertionError _) {
            return 1; // The search reports it.
        }
    }

    static boolean hasFewActions(SizedInstance sized) {
        return sized.branching() <= MAX_ACTION_INSTANCES;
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

    /// Keeps the first instance for each value of the bounds.
    public static List<SizedInstance> distinct(Stream<SizedInstance> instances) {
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
        return sizeOf(base, boundName);
    }

    private static long sizeOf(SizedInstance sized, String boundName) {
        var value = Objects.requireNonNull(sized.boundValues.get(boundName));
        return value instanceof List<?> list ? list.size() : ((Number) value).longValue();
    }

    /// Returns the setting of a number to `size`, or of a list to that many shuffled numbers.
    private Map<String, String> resized(String boundName, long size) {
        if (!(baseValueOf(boundName) instanceof List<?> list)) {
            return Map.of(boundName, Long.toString(size));
        }
        var numbers = BoundsType.resized(list, size);
        Collections.shuffle(numbers, new Random(size));
        return Map.of(boundName, BoundsType.setting(numbers));
    }

    /// Applies changes to the base instance. If the constructor of the bounds rejects them, as one
    /// that requires `nodes > 3 * faulty` may, up to two other bounds change with them.
    private Stream<SizedInstance> tryInstantiate(Map<String, String> changes) {
        if (changes.isEmpty()) {
            return Stream.of(base);
        }
        var otherNames = Values.filter(resizableNames(), name -> !changes.containsKey(name));
        var settings = merged(base.settings(), changes);
        if (!areInRange(settings)) {
            return Stream.empty();
        }
        return IntStream.rangeClosed(0, otherNames.size() > MAX_PAIRED_BOUNDS ? 1 : 2)
                .mapToObj(count -> adjusted(settings, otherNames, count))
                .flatMap(Optional::stream)
                .findFirst()
                .flatMap(this::at)
                .stream();
    }

    /// Returns settings that the constructor accepts, in which `count` of the bounds are resized.
    private Optional<Map<String, String>> adjusted(
            Map<String, String> settings, List<String> names, int count) {
        if (count == 0) {
            return Optional.of(settings).filter(it -> succeeds(() -> model.bounds().read(it)));
        }
        for (int i = 0; i < names.size(); i++) {
            var laterNames = names.subList(i + 1, names.size());
            for (long size : sizesNear(sizeOf(names.get(i)))) {
                var result =
                        adjusted(
                                merged(settings, resized(names.get(i), size)),
                                laterNames,
                                count - 1);
                if (result.isPresent()) {
                    return result;
                }
            }
        }
        return Optional.empty();
    }

    private static List<Long> sizesNear(long size) {
        return LongStream.rangeClosed(0, MAX_ADJUSTED_SIZE)
                .boxed()
                .sorted(Comparator.comparingLong(it -> Math.abs(it - size)))
                .toList();
    }

    private boolean areInRange(Map<String, String> settings) {
        return succeeds(() -> parse(settings));
    }

    private static boolean succeeds(Runnable validation) {
        try {
            validation.run();
            return true;
        } catch (IllegalArgumentException | MistakeException _) {
            return false;
        }
    }

    private static Map<String, String> merged(
            Map<String, String> settings, Map<String, String> changes) {
        var result = new HashMap<>(settings);
        result.putAll(changes);
        return result;
    }

    /// Changes the bounds that are not fixed. Returns empty if the result is invalid or large.
    public Optional<SizedInstance> changed(
            SizedInstance start, BiFunction<String, Object, Object> change) {
        var settings = new HashMap<String, String>();
        start.boundValues.forEach((name, value) ->
                settings.put(
                        name,
                        BoundsType.setting(
                                fixedBoundNames.contains(name)
                                        ? value
                                        : change.apply(name, value))));
        return at(settings).filter(ModelSizes::hasFewActions);
    }

    /// Applies settings to the base instance, except for fixed bounds. Returns empty if it is invalid.
    public Optional<SizedInstance> with(Map<String, String> settings) {
        var changes = Maps.filterKeys(settings, it -> !fixedBoundNames.contains(it));
        return at(merged(base.settings(), changes));
    }

    /// Returns the instance with exactly these settings, unless it is invalid or empty.
    Optional<SizedInstance> at(Map<String, String> settings) {
        try {
            return Optional.of(instantiate(settings))
                    .filter(sized ->
                            !sized.instance.hosts().isEmpty()
                                    || !sized.instance.setup().shared().isEmpty());
        } catch (RuntimeException _) {
            return Optional.empty(); // The model's own code rejects these bounds.
        }
    }

    private SizedInstance instantiate(Map<String, String> settings) {
        return new SizedInstance(model.within(settings, networkOverride), parse(settings));
    }

    private Map<String, Object> parse(Map<String, String> settings) {
        var boundValues = new LinkedHashMap<String, Object>();
        model.bounds()
                .bounds()
                .forEach(bound ->
                        boundValues.put(
                                bound.name(),
                                bound.parse(settings.getOrDefault(bound.name(), bound.initial()))));
        return boundValues;
    }
}
