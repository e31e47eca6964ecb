package dev.ironwright.invariants.claims;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Inspects and corrupts the caches of a monitor through reflection, so that the caches need
/// no methods for tests.
final class CacheInternals {

    /// Wrong entries are planted for all ids below this one.
    private static final int PLANTED_IDS = 64;

    /// The value that the caches store for a passing result.
    private static final int HOLDS = 0;

    private final List<Object> objects = new ArrayList<>();

    /// Collects the objects that the monitor can reach at this moment.
    CacheInternals(ClaimMonitor claims) {
        var visited = Sets.newIdentityHashSet();
        var pending = new ArrayDeque<Object>(List.of(claims));
        while (!pending.isEmpty()) {
            var next = pending.remove();
            objects.add(next);
            referencesOf(next).filter(Objects::nonNull).filter(visited::add).forEach(pending::add);
        }
    }

    private static Stream<?> referencesOf(Object object) {
        return switch (object) {
            case Object[] array -> Stream.of(array);
            case Collection<?> collection -> collection.stream();
            case Map<?, ?> map -> map.values().stream();
            case Supplier<?> lazy when lazy.toString().contains("PassingInputsCache") ->
                    Stream.of(lazy.get());
            case ClaimEvaluator _ -> Stream.empty();
            default ->
                    object instanceof AppendOnlyArray<?>
                                    || object.getClass()
                                            .getName()
                                            .startsWith(ClaimCache.class.getPackageName())
                            ? fieldsOf(object).map(field -> read(field, object))
                            : Stream.empty();
        };
    }

    private static Stream<Field> fieldsOf(Object object) {
        return Stream.<Class<?>>iterate(
                        object.getClass(),
                        type -> !type.getModule().isNamed(),
                        Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private static Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }

    private Stream<Object> instancesOf(String className) {
        return objects.stream().filter(it -> it.getClass().getName().endsWith("." + className));
    }

    /// Returns the value of the named field in each object of the named class within the
    /// inspected caches.
    private <T> Stream<T> valuesOf(String className, String fieldName, Class<T> type) {
        return instancesOf(className)
                .map(owner -> {
                    var field = fieldsOf(owner).filter(it -> it.getName().equals(fieldName));
                    return type.cast(read(field.findFirst().orElseThrow(), owner));
                });
    }

    private Stream<BitMatrix> bitMatrices(ClaimCache cache) {
        return switch (cache) {
            case PASSING_PAIRS ->
                    valuesOf("PassingValuePairCache", "passingPairs", BitMatrix.class);

            case PACKET_MASKS -> valuesOf("PerPacketClaimCheck", "passingPairs", BitMatrix.class);
            case STEPS ->
                    valuesOf("StepClaimCache$CacheGeneration", "passingEvents", BitMatrix.class);
            default -> throw new IllegalArgumentException(cache + " has no bit matrix");
        };
    }

    private Stream<PairMap> resultMaps(ClaimCache cache) {
        return cache == ClaimCache.REFINEMENTS
                ? valuesOf("RefinementChecker", "stepResults", PairMap.class)
                : valuesOf("ClaimGroupResultCache", "resultsByStatePart", Object.class)
                        .flatMap(maps -> ((List<?>) maps).stream())
                        .map(PairMap.class::cast);
    }

    private Stream<Object[][]> cachedGroupLists() {
        return valuesOf("HostClaimGroups$GroupsByEvent", "groupLists", Object[][].class);
    }

    /// Returns true if a cache contains at least one entry.
    boolean hasEntries(ClaimCache cache) {
        return switch (cache) {
            case PASSING_PAIRS, PACKET_MASKS, STEPS ->
                    bitMatrices(cache)
                            .anyMatch(
                                    bits -> ids().anyMatch(row -> bits.wordsOfRow(row).length > 0));
            case GROUP_RESULTS, REFINEMENTS -> resultMaps(cache).anyMatch(map -> map.size() > 0);
            case HOST_GROUPS -> cachedGroupLists().anyMatch(lists -> lists[0] != null);
            case PASSING_INPUTS -> instancesOf("PassingInputsCache").findAny().isPresent();
            case DIRECT_INPUTS -> throw new IllegalArgumentException("each worker has its own");
            case READ_TRACKING -> instancesOf("SlotProjection").findAny().isPresent();
            case PACKET_SEARCHES ->
                    instancesOf("PacketQueryCache$CachedResult").findAny().isPresent();
        };
    }

    /// Adds entries that make a cache report that claims hold, whether or not they do.
    void plantWrongEntries(ClaimCache cache) {
        switch (cache) {
            case PASSING_PAIRS, PACKET_MASKS, STEPS ->
                    bitMatrices(cache)
                            .forEach(bits ->
                                    ids().forEach(row -> ids().forEach(bit -> bits.set(row, bit))));
            case GROUP_RESULTS, REFINEMENTS ->
                    resultMaps(cache).forEach(CacheInternals::fillWithPasses);
            case HOST_GROUPS ->
                    cachedGroupLists()
                            .forEach(lists ->
                                    Arrays.setAll(
                                            lists,
                                            i ->
                                                    lists[i] == null
                                                            ? null
                                                            : Arrays.copyOf(lists[i], 0)));
            // With all parts replaced by one, different inputs get the same key.
            case PASSING_INPUTS ->
                    valuesOf("PassingInputsCache", "parts", Object[].class)
                            .forEach(parts -> Arrays.fill(parts, parts[0]));
            case DIRECT_INPUTS -> throw new IllegalArgumentException("each worker has its own");
            case READ_TRACKING ->
                    valuesOf("SlotProjection", "projectionIdByValueId", int[].class)
                            .forEach(projections -> Arrays.fill(projections, 1));
            case PACKET_SEARCHES ->
                    instancesOf("PacketQueryCache")
                            .forEach(CacheInternals::putPassesWithoutSearches);
        }
    }

    private static IntStream ids() {
        return IntStream.range(0, PLANTED_IDS);
    }

    private static void fillWithPasses(PairMap results) {
        ids().forEach(first ->
                ids().filter(second -> results.get(first, second) == PairMap.ABSENT)
                        .forEach(second -> results.put(first, second, HOLDS)));
    }

    /// Corrupts the cache with false entries, which state that the claim holds regardless of
    /// the packets in flight. Adds only 12 entries, to stay below the size of 32 at which the
    /// cache may be cleared.
    private static void putPassesWithoutSearches(Object cache) {
        try {
            var put =
                    cache.getClass()
                            .getDeclaredMethod(
                                    "put", int.class, int.class, Optional.class, int.class);
            put.setAccessible(true);
            for (int hostState = 0; hostState < 12; hostState++) {
                put.invoke(cache, hostState, 0, Optional.of(List.of()), HOLDS);
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("PacketQueryCache.put", e);
        }
    }
}
