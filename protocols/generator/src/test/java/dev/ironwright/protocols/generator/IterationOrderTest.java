package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Collections2;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.internal.collect.StableHashMap;
import dev.ironwright.protocols.internal.collect.StableHashSet;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Expressions have the same, fixed result in a loaded model and in its generated code.
class IterationOrderTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import com.google.common.collect.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;
            import static java.util.stream.Collectors.*;

            public final class Orders implements Protocol<Orders.Bounds> {
                public record Bounds() {}
                public record Node(String text) {}
                public record Note(Set<String> words) implements Message {}
                public enum E { A, B, C, D, F }
                public record Key(E e) {}
                public static final class Own extends HashSet<E> {}
                public record Cases() {
                    static List<E> all() { return List.of(E.D, E.B, E.F, E.A, E.C); }
                    static Map<E, E> map() { return Maps.toMap(all(), e -> e); }
                    static <T> T with(T it, BiConsumer<T, E> add) {
                        all().forEach(e -> add.accept(it, e));
                        return it;
                    }
                    static String of(Supplier<Object> value) {
                        try {
                            return value.get().toString();
                        } catch (ArithmeticException e) {
                            return "overflow";
                        }
                    }
                    public static List<String> results() {
                        Long big = 0x1_0000_0005L;
                        return List.of(%s);
                    }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, at -> Outcome.to(new Node("")));
                }
                public record Run() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return to(new Node(Cases.results().toString()))
                                .send(at.self(), new Note(Set.of()));
                    }
                }
            }
            """;

    /// Expected results, each followed by the expressions that have it.
    private static final String CASES =
            """
            = [A, B, C, D, F]
            Set.of(E.D, E.B, E.F, E.A, E.C)
            Set.of(E.values())
            Set.<E>copyOf(all())
            Map.of(E.D, 1, E.B, 1, E.F, 1, E.A, 1, E.C, all().size() + 1).keySet()
            Map.copyOf(map()).values()
            new HashSet<>(all())
            new ArrayList<>(new HashSet<E>(all()))
            new HashMap<>(map()).values()
            new HashSet<E>() {{ addAll(all()); }}
            with(new Own(), Set::add)
            with(HashSet.<E>newHashSet(3), Set::add)
            Collections.unmodifiableSet(new HashSet<>(all()))
            Collections.unmodifiableMap(new HashMap<>(map())).keySet()
            all().stream().collect(toSet())
            all().stream().collect(Collectors.toUnmodifiableSet())
            all().stream().collect(toCollection(HashSet::new))
            all().stream().collect(collectingAndThen(toList(), Set::copyOf))
            all().stream().collect(toMap(e -> e, e -> e)).keySet()
            all().stream().collect(toUnmodifiableMap(e -> e, e -> e, (a, b) -> a)).values()
            all().stream().collect(groupingBy(e -> e, counting())).keySet()
            all().stream().map(Key::new).collect(toSet()).stream().map(Key::e).toList()
            Sets.newHashSet(all())
            Maps.newHashMap(map()).keySet()
            ImmutableSet.copyOf(Set.copyOf(all()))
            = [D, B, F, A, C]
            new LinkedHashSet<>(all())
            ImmutableSet.copyOf(all())
            HashMultiset.create(all())
            with(HashMultimap.<E, E>create(), (m, e) -> m.put(e, e)).keySet()
            with(ArrayListMultimap.<E, E>create(2, 2), (m, e) -> m.put(e, e)).keySet()
            with(MultimapBuilder.hashKeys().hashSetValues().build(), (m, e) -> m.put(1, e)).get(1)
            = [[1, 2], [1, 3], [2]]
            Set.of(Set.of(2), Set.of(3, 1), Set.of(2, 1))
            = overflow
            big.intValue()
            ((Number) big).intValue() + 1
            Stream.of(big).mapToInt(Long::intValue).max()
            Integer.valueOf(128).byteValue()
            Double.valueOf(1e30).longValue()
            java.math.BigInteger.valueOf(big).shortValue()
            = 5
            big.intValue() & 0xff
            Double.valueOf(5.9).intValue()
            Long.valueOf(big % 8).intValue()
            """;

    @Tag("integration")
    @Test
    void modelAndGeneratedCodeAgreeOnIterationOrderAndOverflow()
            throws ReflectiveOperationException {
        var expected = new LinkedHashMap<String, String>();
        var result = "";
        for (var line : CASES.lines().toList()) {
            if (line.startsWith("= ")) {
                result = line.substring(2);
            } else {
                expected.put("of(() -> " + line + ")", result);
            }
        }
        var loaded =
                Models.of(
                        "Orders.java", MODEL.replace("%s", String.join(",\n", expected.keySet())));
        var generated = compile(Generator.generate(loaded).sources());
        for (var type :
                List.of(
                        loaded.model().type().getClassLoader().loadClass("Orders$Cases"),
                        generated.loadClass("orders.Cases"))) {
            var actual = ((List<?>) type.getMethod("results").invoke(null)).iterator();
            expected.forEach((expression, value) ->
                    assertEquals(value, actual.next(), type + ": " + expression));
        }
    }

    @Test
    void decodedCollectionsIterateLikeTheEncodedOnes() throws ReflectiveOperationException {
        var sources =
                new HashMap<>(
                        Generator.generate(Models.of("Orders.java", MODEL.replace("%s", "")))
                                .sources());
        sources.put(
                "Trip.java",
                """
                import java.util.*;
                import orders.runtime.*;
                public class Trip {
                    public static String of(Map<String, String> map) throws Exception {
                        var out = new ByteWriter();
                        out.set(map.keySet(), ByteWriter::string);
                        out.map(map, ByteWriter::string, ByteWriter::string);
                        var in = new ByteReader(out.bytes());
                        return in.set(4, ByteReader::string)
                                + "" + in.map(8, ByteReader::string, ByteReader::string);
                    }
                }
                """);
        var trip = compile(sources).loadClass("Trip").getMethod("of", Map.class);
        for (var keys : Collections2.permutations(List.of("b", "aa", "c"))) {
            var linked = Maps.toMap(keys, key -> key);
            for (var map : List.of(linked, StableMap.copyOf(linked))) {
                assertEquals(map.keySet() + "" + map, trip.invoke(null, map));
            }
        }
    }

    @Tag("integration")
    @Test
    void stableHashMapMatchesTreeMapUnderRandomOperations() {
        var random = Seeds.random(1);
        var expected = new TreeMap<Integer, Integer>();
        var actual = new StableHashMap<Integer, Integer>();
        for (int i = 0; i < 2000; i++) {
            int key = random.nextInt(-99, 99);
            int operation = random.nextInt(12);
            for (var map : List.of(expected, actual)) {
                switch (operation) {
                    case 0 -> map.keySet().remove(key);
                    case 1 -> map.values().removeIf(value -> value % 9 == key % 9);
                    case 2 -> map.keySet().removeIf(other -> other % 17 == key % 17);
                    case 3 -> map.replaceAll(Integer::sum);
                    default -> map.merge(key, i, Integer::sum);
                }
            }
            for (var map :
                    List.of(actual, StableMap.copyOf(actual), StableMap.unmodifiableMap(actual))) {
                assertEquals(expected.toString(), map.toString());
                assertEquals(List.copyOf(expected.values()), List.copyOf(map.values()));
                assertEquals(
                        List.copyOf(expected.keySet()),
                        List.copyOf(new StableHashSet<>(map.keySet())));
                assertTrue(map.equals(expected) && expected.equals(map));
                assertEquals(expected.hashCode(), map.hashCode());
            }
        }
    }

    private static ClassLoader compile(Map<String, String> sources) {
        var compiled = InMemory.compile(sources);
        assertEquals(List.of(), compiled.errors());
        return new MemoryLoader(compiled.classes(), IterationOrderTest.class.getClassLoader());
    }
}
