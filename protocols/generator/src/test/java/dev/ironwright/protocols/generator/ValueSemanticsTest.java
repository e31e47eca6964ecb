package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.generator.compile.ExactText;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Comparisons and hash codes have the same, fixed result in a model and in its generated code.
class ValueSemanticsTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import com.google.common.collect.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;
            import static java.util.Objects.hash;

            public final class Values implements Protocol<Values.Bounds> {
                public record Bounds() {}
                public record Node(String text) {}
                public enum E { A, B {} }
                public record Key(E e, int n) {
                    static final Key NONE = new Key(E.A, 0);
                    int shard() { return hashCode(); }
                }
                public record Own(E e) {
                    public final int hashCode() { return e.hashCode() + 1; }
                    public boolean equals(Object o) { return this == o || o instanceof Own it && it.e == e; }
                }
                public record Indirect(String text) {
                    public int hashCode() { return Objects.hash(text); }
                    public boolean equals(Object o) { return Cases.same(this, o) || o instanceof Indirect it && it.text == text; }
                }
                public record Cases() {
                    static <T> boolean same(T a, T b) { return a == b; }
                    static Key key() { return new Key(E.A, 1); }
                    static int get(IntSupplier supplier) { return supplier.getAsInt(); }
                    public static List<Object> results() {
                        Long big = 1000L;
                        return List.of($EXPRESSIONS);
                    }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, at -> Outcome.to(new Node("")));
                }
                public record Run() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return to(new Node(Cases.results().toString()));
                    }
                }
            }
            """;

    /// Expected results, each followed by the expressions that have it. "A" hashes to 65.
    private static final String CASES =
            """
            = true
            key() == key()
            same(key(), key())
            (Object) key() == key() == (key() != null)
            Optional.of(key()) == Optional.of(key())
            Set.of(1, 2) == Set.of(2, 1)
            Set.copyOf(List.of(1, 2)) == Set.copyOf(List.of(2, 1))
            big == Long.valueOf(big + 0)
            "a" + big == "a1000"
            new HostId("node", 0) == new HostId("node", 0)
            new Own(E.A) == new Own(E.A)
            new Indirect("" + big) == new Indirect("" + big)
            List.of(Key.NONE).get(0) == Key.NONE
            = false
            key() != key()
            key() == Key.NONE
            same(key(), null)
            same(E.A, E.B)
            same(new Object(), new Object())
            new int[0] == new int[0]
            new Indirect("a") == new Indirect("b")
            = 65
            E.A.hashCode()
            ((Comparable<E>) E.A).hashCode()
            Objects.hashCode(E.A)
            Optional.of(E.A).hashCode()
            Set.of(E.A).hashCode()
            Map.of(E.A, 0).hashCode()
            Map.entry(0, E.A).hashCode()
            get(E.A::hashCode)
            Stream.of(E.A).mapToInt(Object::hashCode).sum()
            Stream.of(E.A).mapToInt(Enum::hashCode).sum()
            Stream.of(E.A).mapToInt(Objects::hashCode).sum()
            ImmutableSetMultimap.of(E.A, 0).hashCode()
            = 66
            E.B.hashCode()
            new Own(E.A).hashCode()
            Optional.of(new Own(E.A)).hashCode()
            E.A.hashCode() + 1
            = 96
            List.of(E.A).hashCode()
            Objects.hash(E.A)
            hash(E.A)
            Arrays.hashCode(new E[] {E.A})
            Stream.of(E.A).mapToInt(Objects::hash).sum()
            com.google.common.base.Objects.hashCode(E.A)
            Arrays.hashCode(new int[] {65})
            = 131
            Set.of(E.A, E.B).hashCode()
            EnumSet.allOf(E.class).hashCode()
            ImmutableMultiset.of(E.A, E.B).hashCode()
            = 127
            Arrays.deepHashCode(new E[][] {{E.A}})
            Arrays.deepHashCode(new int[][] {{65}})
            = 2016
            key().hashCode()
            key().shard()
            get(key()::hashCode)
            Stream.of(key(), Key.NONE).min(Comparator.comparing(Key::hashCode).reversed()).get().hashCode()
            = 94368
            ImmutableTable.of(E.A, E.B, E.B).hashCode()
            """;

    @Tag("integration")
    @Test
    void modelAndGeneratedCodeAgreeOnEveryEighthCase() throws ReflectiveOperationException {
        assertAgreement(8);
    }

    @Tag("extended")
    @Test
    void modelAndGeneratedCodeAgreeOnComparisonsAndHashCodes() throws ReflectiveOperationException {
        assertAgreement(1);
    }

    /// @param period 1 for all cases, or else the distance between those that are compared
    private void assertAgreement(int period) throws ReflectiveOperationException {
        int index = 0;
        var expected = new LinkedHashMap<String, String>();
        var result = "";
        for (var line : CASES.lines().toList()) {
            if (line.startsWith("= ")) {
                result = line.substring(2);
            } else if (index++ % period == 0) {
                expected.put(line, result);
            }
        }
        var loaded =
                Models.of(
                        "Values.java",
                        MODEL.replace("$EXPRESSIONS", String.join(",\n", expected.keySet())));
        var compilation = InMemory.compile(Generator.generate(loaded).sources());
        assertEquals(List.of(), compilation.errors());
        var generated = new MemoryLoader(compilation.classes(), getClass().getClassLoader());
        for (var type :
                List.of(
                        loaded.model().type().getClassLoader().loadClass("Values$Cases"),
                        generated.loadClass("values.Cases"))) {
            var actual = ((List<?>) type.getMethod("results").invoke(null)).iterator();
            expected.forEach((expression, value) ->
                    assertEquals(value, actual.next().toString(), type + ": " + expression));
        }
    }

    @Test
    void comparisonsThatCannotDependOnObjectIdentityAreNotRewritten() {
        var text =
                """
                import java.util.*;
                record A(String name, List<A> children) {
                    enum E { X }
                    static boolean test(A a, E e, Map<A, E> map, Long count) {
                        return a.hashCode() == Objects.hash(1, a.name, a.children)
                                || a == null || e == E.X || map.get(a) == map.get(null) || count == 1;
                    }
                }
                """;
        assertEquals(text, ExactText.of(Map.of("A.java", text), "Exact").get("A.java"));
    }
}
