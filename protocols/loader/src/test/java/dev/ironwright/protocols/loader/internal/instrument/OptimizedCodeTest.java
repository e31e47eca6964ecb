package dev.ironwright.protocols.loader.internal.instrument;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.internal.bytecode.StoredHashFields;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares a model's classes with and without the rewritings that must affect only speed.
@Tag("integration")
class OptimizedCodeTest {
    private static final int PIPELINES = 200;

    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;
            public class Code implements Specification<Code.Bounds> {
              record Bounds() {}
              record State(int n) {}
              public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
              record Wait() implements SharedAction<State> {
                public Outcome<State> step(State s) { return stay(); }
              }
              public record Mixed(int i, long l, boolean z, char c, byte b, String s) {}
              record Bag(Collection<Integer> all) {
                Stream<Integer> above(long min, int unused) { return all.stream().filter(x -> x > min); }
              }
              static IntStream upTo(int n) { return IntStream.rangeClosed(0, n); }
              public interface Pipelines {
                METHODS
              }
            }
            """;

    private static ClassLoader optimized;
    private static ClassLoader plain;
    private static final List<String> EXPRESSIONS = new ArrayList<>();

    @BeforeAll
    static void compile() {
        var random = Seeds.random(1);
        var methods = new StringBuilder();
        for (int i = 0; i < PIPELINES; i++) {
            EXPRESSIONS.add(pipeline(random));
            methods.append(
                    "static Object run%d(Collection<Integer> c, Hosts<Integer> hosts, int n,"
                            .formatted(i));
            methods.append(
                    " UnaryOperator<Integer> f) { return %s; }%n".formatted(EXPRESSIONS.getLast()));
        }
        optimized =
                Loader.compile(
                                List.of(
                                        new SourceFile(
                                                "Code.java", SOURCE.replace("METHODS", methods))))
                        .model()
                        .type()
                        .getClassLoader();
        plain =
                new ClassLoader(optimized.getParent()) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        try (var in = optimized.getResourceAsStream(name + ".rewritten")) {
                            var bytes = in.readAllBytes();
                            return defineClass(name, bytes, 0, bytes.length);
                        } catch (IOException e) {
                            throw new ClassNotFoundException(name, e);
                        }
                    }
                };
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String pipeline(Random random) {
        boolean ofInts = random.nextInt(3) == 0;
        var text =
                new StringBuilder(
                        ofInts
                                ? pick(
                                        random,
                                        "IntStream.range(1, n)",
                                        "upTo(n)",
                                        "IntStream.rangeClosed(Integer.MAX_VALUE - n,"
                                                + " Integer.MAX_VALUE)",
                                        "IntStream.range(0, (int)"
                                                + " c.stream().filter(Objects::nonNull).count())")
                                : pick(
                                        random,
                                        "c.stream()",
                                        "c.stream()",
                                        "hosts.states()",
                                        "new Bag(c).above(n, 0)",
                                        "(n == 2 ? null : new Bag(c)).above(0, n)"));
        for (int stages = random.nextInt(4); stages > 0; stages--) {
            if (random.nextInt(3) == 0) {
                text.append(
                        ofInts
                                ? pick(random, ".boxed()", ".mapToObj(f::apply)")
                                : ".mapToInt(f::apply)");
                ofInts = !ofInts;
            } else {
                text.append(
                        pick(
                                random,
                                ".filter(x -> f.apply(x) != 2)",
                                ".filter(x -> c.stream().anyMatch(y -> y > x))",
                                ".map(f::apply)",
                                ".map(x -> 6 / f.apply(x))",
                                ".filter(n > 2 ? x -> true : x -> x > 1)",
                                ".sorted()"));
            }
        }
        var test = pick(random, "(x -> f.apply(x) > n)", "(x -> f.apply(x) < 4)");
        var order = ofInts ? "()" : "((x, y) -> f.apply(x) % 2 - f.apply(y) % 2)";
        var gather = ofInts ? ".sum()" : ".toList()";
        return text
                + pick(
                        random,
                        ".anyMatch" + test,
                        ".allMatch" + test,
                        ".noneMatch" + test,
                        ".findFirst()",
                        ".findAny()",
                        ".count()",
                        gather,
                        gather,
                        ".min" + order,
                        ".max" + order);
    }

    /// Returns the calls of the function, followed by the result and its class, or the exception's.
    private static List<Object> run(
            ClassLoader loader, int index, Collection<Integer> source, int n, List<Integer> lines)
            throws ReflectiveOperationException {
        var log = new ArrayList<Object>();
        UnaryOperator<Integer> function =
                x -> {
                    log.add(x);
                    return x;
                };
        var hosts =
                new Hosts<>(
                        IntStream.range(0, n)
                                .mapToObj(i -> new At<>(new HostId("host", i), i))
                                .toList());
        var method =
                loader.loadClass("Code$Pipelines")
                        .getMethod(
                                "run" + index,
                                Collection.class,
                                Hosts.class,
                                int.class,
                                UnaryOperator.class);
        try {
            var result = method.invoke(null, source, hosts, n, function);
            log.addAll(
                    List.of(
                            result,
                            result.getClass(),
                            result instanceof List<?> list && list.contains(null)));
        } catch (InvocationTargetException e) {
            log.add(e.getCause().getClass());
            var frames = Stream.of(e.getCause().getStackTrace());
            frames.filter(it -> it.getClassName().startsWith("Code"))
                    .findFirst()
                    .ifPresent(frame -> lines.add(frame.getLineNumber()));
        }
        return log;
    }

    @Test
    void loopsCallTheSameFunctionsAndGiveTheSameResultsAsPipelines()
            throws ReflectiveOperationException {
        var random = Seeds.random(2);
        for (int i = 0; i < 8 * PIPELINES; i++) {
            var values = random.ints(random.nextInt(6), 0, 7).boxed().toList();
            var withNull = values.stream().map(x -> x == 3 ? null : x).toList();
            for (var source :
                    Arrays.asList(
                            List.copyOf(values),
                            StableSet.copyOf(values),
                            new TreeSet<>(values),
                            withNull,
                            null)) {
                int n = random.nextInt(5);
                var lines = new ArrayList<Integer>();
                var description = EXPRESSIONS.get(i % PIPELINES) + " of " + source;
                assertEquals(
                        run(plain, i % PIPELINES, source, n, lines),
                        run(optimized, i % PIPELINES, source, n, lines),
                        description);
                assertTrue(
                        Set.copyOf(lines).size() <= 1,
                        description + " throws in the lines " + lines);
            }
        }
        assertEquals(0, loopCount(plain));
        assertTrue(loopCount(optimized) > PIPELINES / 2);
    }

    private static long loopCount(ClassLoader loader) throws ClassNotFoundException {
        return Stream.of(loader.loadClass("Code$Pipelines").getDeclaredMethods())
                .map(Method::getName)
                .filter(it -> it.contains("stream-loop"))
                .count();
    }

    private static Object mixed(ClassLoader loader, int bits) throws ClassNotFoundException {
        var text = Arrays.asList(null, "a" + bits / 128, "b", "c").get(bits >> 5);
        return Records.construct(
                loader.loadClass("Code$Mixed"),
                -(bits & 1),
                (bits & 2L) << 40,
                (bits & 4) != 0,
                (char) -(bits & 8),
                (byte) -(bits & 16),
                text);
    }

    @Test
    void recordsKeepTheirEqualityAndHashCodes() throws ClassNotFoundException {
        for (int one = 0; one < 96; one++) {
            var value = mixed(optimized, one);
            assertEquals(mixed(plain, one).hashCode(), value.hashCode());
            assertNotEquals(value, mixed(plain, one));
            for (int other = 0; other < 96; other++) {
                assertEquals(one == other, value.equals(mixed(optimized, other)));
            }
        }
        assertTrue(
                Stream.of(optimized.loadClass("Code$Mixed").getDeclaredFields())
                        .anyMatch(StoredHashFields::includes));
    }
}
