package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Ordering;
import com.google.common.collect.Range;
import com.google.common.collect.TreeMultiset;
import com.google.common.primitives.Primitives;

import org.pcollections.ConsPStack;
import org.pcollections.HashTreePBag;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Creates arguments for library methods, and describes the contents of their values.
final class LibrarySamples {

    /// Some streams and iterables are infinite.
    private static final int MAX_ELEMENTS = 12;

    private static final List<Integer> NUMBERS = List.of(2, 0, 1);
    private static final Map<Integer, Integer> PAIRS = ImmutableBiMap.of(2, 1, 1, 0);

    /// Each call returns new instances of the mutable values.
    private static final List<Supplier<Object>> VALUES =
            Stream.concat(mutableValues(), immutableValues().<Supplier<Object>>map(it -> () -> it))
                    .toList();

    private static final ClassValue<List<Supplier<Object>>> BY_TYPE =
            new ClassValue<>() {
                @Override
                protected List<Supplier<Object>> computeValue(Class<?> type) {
                    return find(type);
                }
            };

    private LibrarySamples() {}

    @SuppressWarnings({"JdkObsolete", "UnnecessaryStringBuilder"}) // These classes are under test.
    private static Stream<Supplier<Object>> mutableValues() {
        return Stream.of(
                () -> new ArrayList<>(NUMBERS),
                () -> new LinkedList<>(NUMBERS),
                () -> new ArrayDeque<>(NUMBERS),
                () -> new PriorityQueue<>(NUMBERS),
                () -> new LinkedHashSet<>(NUMBERS),
                () -> new TreeSet<>(NUMBERS),
                () -> new LinkedHashMap<>(PAIRS),
                () -> new TreeMap<>(PAIRS),
                () -> TreeMultiset.create(NUMBERS),
                () -> ArrayListMultimap.create(ImmutableListMultimap.of(1, 2)),
                () -> HashBasedTable.create(ImmutableTable.of(1, 2, 0)),
                () -> BitSet.valueOf(new long[] {5}),
                () -> new StringBuilder("Iab"),
                () -> new StringJoiner(",").add("I"),
                () -> new AtomicInteger(1),
                () -> new AtomicLong(1),
                () -> new AtomicReference<>(1),
                () -> new Random(1),
                () -> new ArrayList<>(NUMBERS).listIterator(),
                () -> matcherAtFirstMatch(),
                () -> new int[] {2, 0, 1},
                () -> new long[] {2, 0, 1},
                () -> new byte[] {2, 0, 1},
                () -> new char[] {'b', 'I', 'a'},
                () -> new double[] {2, 0, 1},
                () -> new Object[] {7, 8, 9},
                () -> NUMBERS.stream(),
                () -> IntStream.of(2, 0, 1),
                () -> LongStream.of(2, 0, 1),
                () -> DoubleStream.of(2, 0, 1));
    }

    private static Object matcherAtFirstMatch() {
        var matcher = Pattern.compile("I").matcher("aIb");
        return matcher.find() ? matcher : "";
    }

    private static Stream<Object> immutableValues() {
        return Stream.concat(simpleValues(), immutableCollections());
    }

    private static Stream<Object> simpleValues() {
        return Stream.of(
                0,
                1,
                2,
                0L,
                2L,
                1.5,
                1.5f,
                (short) 1,
                (byte) 1,
                'I',
                true,
                false,
                "Ii",
                "12",
                "UTF-8",
                Optional.of(1),
                OptionalInt.of(1),
                OptionalLong.of(1),
                OptionalDouble.of(1),
                BigInteger.TEN,
                BigDecimal.TWO,
                MathContext.DECIMAL32,
                RoundingMode.UP,
                Duration.ofHours(1),
                Instant.EPOCH,
                LocalDate.EPOCH,
                Period.ofDays(1),
                ZoneOffset.UTC,
                ChronoUnit.DAYS,
                new UUID(1, 2),
                Locale.ROOT,
                StandardCharsets.UTF_8,
                Pattern.compile("I"),
                Map.entry(1, 2),
                Ordering.natural(),
                Range.closed(0, 1),
                Joiner.on(','),
                Splitter.on('I'),
                Collectors.toList(),
                RoundingMode.class);
    }

    private static Stream<Object> immutableCollections() {
        return Stream.of(
                ImmutableList.copyOf(NUMBERS),
                ImmutableSet.copyOf(NUMBERS),
                ImmutableSortedSet.copyOf(NUMBERS),
                PAIRS,
                ImmutableSortedMap.copyOf(PAIRS),
                ImmutableSortedMultiset.copyOf(NUMBERS),
                ImmutableListMultimap.of(1, 2),
                ImmutableSetMultimap.of(1, 2),
                ImmutableTable.of(1, 2, 0),
                TreePVector.from(NUMBERS),
                ConsPStack.from(NUMBERS),
                HashTreePSet.from(NUMBERS),
                OrderedPSet.from(NUMBERS),
                TreePSet.from(NUMBERS),
                HashTreePBag.from(NUMBERS),
                HashTreePMap.from(PAIRS),
                OrderedPMap.from(PAIRS),
                TreePMap.from(PAIRS));
    }

    /// Returns the sources of values of a type.
    static List<Supplier<Object>> of(Class<?> type) {
        return BY_TYPE.get(type);
    }

    private static List<Supplier<Object>> find(Class<?> type) {
        if (type == Object.class || type == Comparable.class) {
            return List.of(() -> 1, () -> 2, () -> "Ii");
        }
        if (type.getPackageName().equals("java.util.function")) {
            return List.of(() -> constantFunction(type));
        }
        var boxed = Primitives.wrap(type);
        return VALUES.stream().filter(it -> boxed.isInstance(it.get())).toList();
    }

    private static Object constantFunction(Class<?> type) {
        return Proxy.newProxyInstance(
                LibrarySamples.class.getClassLoader(),
                new Class<?>[] {type},
                (_, method, _) ->
                        method.getReturnType() == void.class
                                ? null
                                : of(method.getReturnType()).stream()
                                        .findFirst()
                                        .orElseThrow()
                                        .get());
    }

    /// Describes a value. It consumes streams, iterators and random numbers.
    static String describe(Object value) {
        return switch (value) {
            case null -> "null";
            case Proxy _ -> "a function";
            case Iterable<?> it -> describe(it.iterator());
            case BaseStream<?, ?> it -> describe(it.iterator());
            case Iterator<?> it -> {
                var elements = new ArrayList<String>();
                while (elements.size() < MAX_ELEMENTS && it.hasNext()) {
                    elements.add(describe(it.next()));
                }
                yield elements.toString();
            }
            // The text of these depends on the locale, and the table does not list `toString`.
            case IntSummaryStatistics it -> String.valueOf(it.getAverage());
            case LongSummaryStatistics it -> String.valueOf(it.getAverage());
            case DoubleSummaryStatistics it -> String.valueOf(it.getAverage());
            case Random it -> String.valueOf(it.nextLong());
            case Object it when it.getClass().isArray() ->
                    describe(
                            IntStream.range(0, Array.getLength(it))
                                    .mapToObj(i -> Array.get(it, i)));
            // Some objects show only their identity.
            default -> value.toString().replaceAll("@\\p{XDigit}+", "");
        };
    }
}
