package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.runtime.StateChange;
import dev.ironwright.runtime.internal.machine.ReadOnlyStates;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Compares a generated project's `Values`, which shares structure, with the checker's, which copies.
@Tag("integration")
class ServerValuesTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public final class Large implements Protocol<Large.Bounds> {
                record Bounds() {}
                record Node(List<Integer> log) {}
                record Data(List<Integer> list, Set<Integer> set, Map<Integer, List<Integer>> map)
                        implements Message {
                    Data {
                        list = List.copyOf(list);
                        set = Set.copyOf(set);
                        map = Map.copyOf(map);
                    }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(List.of())));
                }
                record Run() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return to(new Node(Values.append(self.log, 1)))
                                .send(at.self(), new Data(self.log, Set.of(), Map.of()));
                    }
                }
            }
            """;

    private static final int STEPS = 1500;
    private static final int LARGE = 50_000;

    private static Class<?> serverValues;
    private static Class<?> codec;
    private static Class<?> dataType;
    private static int comparisonCount;

    /// Its equality ignores the component that is sorted first, and its hash codes collide.
    record Labelled(int label, int id) {
        @Override
        public boolean equals(Object other) {
            comparisonCount++;
            return other instanceof Labelled it && id == it.id;
        }

        @Override
        public int hashCode() {
            return id / 3;
        }
    }

    record Holder(Object value) {}

    /// One collection, as the checker and a server have built it.
    private static final class Pair {
        Object copied;
        Object shared;
        int conversionCount;

        Pair(Object empty) {
            copied = empty;
            shared = empty;
        }

        /// Calls an operation, with the collection in place of each argument that is this pair.
        void apply(String name, Object... arguments) {
            update(
                    call(Values.class, name, with(copied, arguments)),
                    call(serverValues, name, with(shared, arguments)));
        }

        private Object[] with(Object collection, Object[] arguments) {
            return Stream.of(arguments).map(it -> it instanceof Pair ? collection : it).toArray();
        }

        void update(Object expected, Object actual) {
            assertEquals(expected.toString(), actual.toString());
            if (!(expected instanceof Throwable)) {
                assertTrue(expected.equals(actual) && actual.equals(expected));
                assertEquals(expected.hashCode(), actual.hashCode());
                assertEquals(copied.equals(expected), shared.equals(actual));
                assertEquals(copied, shared, "the earlier version is unchanged");
                assertFalse(isPersistent(expected));
                conversionCount += isPersistent(shared) == isPersistent(actual) ? 0 : 1;
                copied = expected;
                shared = actual;
            }
        }

        void assertSameResult(Function<Object, Object> query) {
            assertEquals(resultOf(query, copied), resultOf(query, shared));
        }

        void assertCrossedTheThreshold() {
            assertTrue(conversionCount >= 4, conversionCount + " conversions");
        }
    }

    @BeforeAll
    static void compile() throws ClassNotFoundException {
        var project = Generator.generate(Models.of("Large.java", MODEL));
        var compiled = InMemory.compile(project.sources());
        assertEquals(List.of(), compiled.errors());
        assertEquals(List.of(), compiled.warnings());
        var loader = new MemoryLoader(compiled.classes(), ServerValuesTest.class.getClassLoader());
        loader.setDefaultAssertionStatus(true);
        serverValues = loader.loadClass("large.runtime.Values");
        codec = loader.loadClass("large.LargeCodec");
        dataType = loader.loadClass(project.types().get("Large$Data"));
    }

    /// Returns the result of a static method, or its exception.
    private static Object call(Class<?> owner, String name, Object... arguments) {
        var method =
                Stream.of(owner.getMethods())
                        .filter(it -> it.getName().equals(name))
                        .filter(it -> it.getParameterTypes()[0].isInstance(arguments[0]))
                        .findFirst()
                        .orElseThrow();
        try {
            return method.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            return e.getCause();
        } catch (IllegalAccessException e) {
            throw new LinkageError(name, e);
        }
    }

    private static Object resultOf(Function<Object, Object> query, Object collection) {
        try {
            return query.apply(collection);
        } catch (RuntimeException e) {
            return e instanceof IndexOutOfBoundsException ? "out of bounds" : e.getClass();
        }
    }

    private static boolean isPersistent(Object collection) {
        return collection.getClass().getSimpleName().startsWith("Persistent");
    }

    private static Object key(RandomGenerator random) {
        int id = random.nextInt(-200, 200);
        return switch (random.nextInt(3)) {
            case 0 -> id;
            case 1 -> "key" + id;
            default -> new Labelled(random.nextInt(3), id);
        };
    }

    private static List<Object> keys(RandomGenerator random) {
        return Stream.generate(() -> key(random)).limit(1L << random.nextInt(11)).toList();
    }

    private static Predicate<Object> dropping(int oneIn) {
        return it -> it.hashCode() % oneIn != 0;
    }

    @Test
    void listsAgree() {
        var random = Seeds.random(1);
        var pair = new Pair(List.of());
        for (int step = 0; step < STEPS; step++) {
            int size = ((List<?>) pair.copied).size();
            int index = random.nextInt(-2, size + 2);
            var element = step % 50 == 0 ? null : key(random);
            switch (random.nextInt(16)) {
                case 0 -> pair.apply("concat", pair, keys(random));
                case 1 -> pair.apply("concat", keys(random), pair);
                case 2, 3 -> pair.apply("prepend", key(random), pair);
                case 4, 5 -> pair.apply("replace", pair, index, element);
                case 6, 7, 8 -> pair.apply("removeAt", pair, index);
                case 9, 10 -> pair.apply("tail", pair);
                case 11 -> {
                    int from = random.nextInt(size / 2 + 1);
                    int to = random.nextInt(from, size + 1);
                    pair.update(
                            ((List<?>) pair.copied).subList(from, to),
                            ((List<?>) pair.shared).subList(from, to));
                }
                default -> pair.apply("append", pair, element);
            }
            pair.assertSameResult(it -> ((List<?>) it).get(index));
            pair.assertSameResult(it -> ((List<?>) it).indexOf(element));
            pair.assertSameResult(it -> ((List<?>) it).contains(element));
            pair.assertSameResult(it -> ((List<?>) it).remove(element));
            pair.assertSameResult(it -> ((List<?>) it).subList(index, size - 3).reversed());
        }
        pair.assertCrossedTheThreshold();
    }

    @Test
    void setsAgree() {
        var random = Seeds.random(2);
        var pair = new Pair(Set.of());
        for (int step = 0; step < STEPS; step++) {
            var element = step % 50 == 0 ? null : key(random);
            switch (random.nextInt(20)) {
                case 0 -> pair.apply("union", pair, keys(random));
                case 1 -> pair.apply("union", Set.copyOf(keys(random)), pair);
                case 2 -> pair.apply("intersection", pair, keys(random));
                case 3 -> pair.apply("difference", pair, keys(random));
                case 4 -> pair.apply("filter", pair, dropping(random.nextInt(2, 60)));
                default -> pair.apply(random.nextBoolean() ? "plus" : "minus", pair, element);
            }
            pair.assertSameResult(it -> ((Set<?>) it).contains(element));
            pair.assertSameResult(it -> ((Set<?>) it).remove(element));
        }
        pair.assertCrossedTheThreshold();
    }

    @Test
    void mapsAgree() {
        var random = Seeds.random(3);
        var pair = new Pair(Map.of());
        for (int step = 1; step < STEPS; step++) {
            var key = step % 49 == 0 ? null : key(random);
            if (step % 100 == 0) {
                pair.apply("restrict", pair, dropping(step % 500 == 0 ? 1 : random.nextInt(8, 60)));
            } else if (random.nextInt(4) == 0) {
                pair.apply("remove", pair, key);
            } else {
                pair.apply("put", pair, key, List.of(random.nextInt(2)));
            }
            pair.assertSameResult(it -> ((Map<?, ?>) it).get(key));
            pair.assertSameResult(it -> List.copyOf(((Map<?, ?>) it).keySet()));
            pair.assertSameResult(it -> List.copyOf(((Map<?, ?>) it).values()));
        }
        pair.assertCrossedTheThreshold();
    }

    private static Record data(Object... components) {
        return (Record) Records.construct(dataType, components);
    }

    private static Object[] componentsOf(Object data) {
        return Records.components(dataType).stream().map(it -> Records.get(it, data)).toArray();
    }

    private static Record largeData() {
        var numbers = Values.range(-10, LARGE);
        return data(numbers, new HashSet<>(numbers), Values.mapOf(numbers, List::of));
    }

    @Test
    void encodingDoesNotDependOnTheRepresentation() {
        var copied = largeData();
        var bytes = (byte[]) call(codec, "encode", copied);
        var decoded = call(codec, "decode", bytes);
        assertTrue(Stream.of(componentsOf(copied)).noneMatch(ServerValuesTest::isPersistent));
        assertTrue(Stream.of(componentsOf(decoded)).allMatch(ServerValuesTest::isPersistent));
        assertEquals(copied.toString(), decoded.toString());
        assertArrayEquals(bytes, (byte[]) call(codec, "encode", decoded));
    }

    @Test
    void stringsAreEncodedAcrossBuffers() throws Exception {
        var random = Seeds.random(4);
        var writerType = codec.getClassLoader().loadClass("large.runtime.ByteWriter");
        var writer = writerType.getConstructor().newInstance();
        var expected = new ByteArrayOutputStream();
        for (int i = 0; i < 1000; i++) {
            var text = "a".repeat(random.nextInt(1 << random.nextInt(17))) + "é".repeat(i % 2);
            writerType.getMethod("string", String.class).invoke(writer, text);
            new DataOutputStream(expected).writeInt(text.getBytes(UTF_8).length);
            expected.writeBytes(text.getBytes(UTF_8));
        }
        assertArrayEquals(
                expected.toByteArray(), (byte[]) writerType.getMethod("bytes").invoke(writer));
    }

    @Test
    void updatingAndPublishingDecodedCollectionsCopiesNone() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var states = new ReadOnlyStates<Record>();
        var state = states.of((Record) call(codec, "decode", call(codec, "encode", largeData())));
        int rounds = 1000;
        long start = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < rounds; i++) {
            var old = componentsOf(state);
            state =
                    data(
                            call(serverValues, "append", call(serverValues, "tail", old[0]), i),
                            call(serverValues, "plus", call(serverValues, "minus", old[1], i), -i),
                            call(serverValues, "put", old[2], 7 * i, List.of()));
            assertSame(state, states.of(state));
        }
        long bytesPerRound = (threads.getCurrentThreadAllocatedBytes() - start) / rounds;
        assertTrue(bytesPerRound < 2 * LARGE, bytesPerRound + " bytes");

        var map = call(serverValues, "put", componentsOf(state)[2], 1, new ArrayList<>(List.of(1)));
        var published = (Map<?, ?>) componentsOf(states.of(data(List.of(), Set.of(), map)))[2];
        assertThrows(UnsupportedOperationException.class, ((List<?>) published.get(1))::clear);
    }

    @Test
    void changeDetectionComparesOnlyWhatChanged() {
        var keys = Values.map(Values.range(0, LARGE), id -> new Labelled(0, id));
        var initial = call(serverValues, "mapOf", keys, Function.identity());
        var map = call(serverValues, "put", initial, keys.getFirst(), 1);
        var last = keys.getLast();
        var shifted = call(serverValues, "put", call(serverValues, "remove", map, last), -1, 1);
        var changed = call(serverValues, "put", map, last, 1);
        var restored = call(serverValues, "put", changed, last, new Labelled(1, LARGE));
        comparisonCount = 0;
        assertTrue(StateChange.isBetween(new Holder(map), new Holder(shifted)));
        assertTrue(StateChange.isBetween(new Holder(map), new Holder(changed)));
        assertFalse(StateChange.isBetween(new Holder(map), new Holder(restored)));
        assertTrue(comparisonCount < 50, comparisonCount + " comparisons");
    }
}
