package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tests the meaning of Java expressions over the unknown integers `a` and `b` and the list `xs`.
/// Each expression becomes a lemma, so that one proof decides and validates a whole table.
/// A line that ends with a semicolon is a method body instead of an expression.
@Tag("integration")
class JavaSubsetTest {
    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;

            public class Facts implements Protocol<Facts.Bounds> {
                record Bounds(@Default("3") int a, @Default("5") int b, @Default("1,2,3") List<Integer> xs) {}
                record Node() {}
                enum Colour { RED, GREEN; Colour opposite() { return this == RED ? GREEN : RED; } }
                sealed interface Figure {}
                record Square(int side) implements Figure {}
                record Circle(int radius) implements Figure {}
                record Framed(Figure figure, Optional<Integer> margin) {}
                record Doubled(int value) { public int value() { return 2 * value; } }
                record Pair(int first, long second) implements Copyable<Pair> {}
                record Clamped(int value) { Clamped { value = Math.max(0, value); } }
                record Loose(int value) {
                    public boolean equals(Object object) { return object instanceof Loose; }
                    public int hashCode() { return 0; }
                }
                static final Square UNIT = new Square(1);

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node())).mayStop();
                }
                record Idle() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return stay(); }
                }
                record Trivial() implements Invariant { public boolean holds() { return true; } }

                static boolean has(List<Integer> list, int wanted) {
                    for (int element : list) { if (element == wanted) return true; }
                    return false;
                }
                static boolean ascends(List<Integer> list) {
                    return IntStream.range(0, list.size()).allMatch(j -> IntStream.range(0, j).allMatch(i -> list.get(i) < list.get(j)));
                }
                static int sizeAfterAdding(List<Integer> list) {
                    var copy = new ArrayList<>(list);
                    copy.add(0);
                    return copy.size();
                }
                static int sizeOfAlias() {
                    var list = new ArrayList<Integer>();
                    var alias = list;
                    list.add(0);
                    return alias.size();
                }
                static boolean lambdaSeesLaterChange() {
                    var list = new ArrayList<Integer>();
                    BooleanSupplier isEmpty = () -> list.isEmpty();
                    list.add(0);
                    return !isEmpty.getAsBoolean();
                }
                static int sum(List<Integer> list) {
                    int total = 0;
                    for (int element : list) { total = total + element; }
                    return total;
                }
                static boolean halfIsWhole(int number) { double real = number; return real / 2 == number / 2; }
            }
            """;

    private static ProofReport proveAsLemmas(String members, List<String> expressions) {
        var lemmas = new StringBuilder(members);
        for (int i = 0; i < expressions.size(); i++) {
            lemmas.append(
                            "record Fact"
                                    + i
                                    + "(Bounds bounds) implements Invariant { public boolean"
                                    + " holds() {")
                    .append(" int a = bounds.a(); int b = bounds.b(); var xs = bounds.xs(); ")
                    .append(
                            expressions.get(i).endsWith(";")
                                    ? expressions.get(i)
                                    : "return " + expressions.get(i) + ";")
                    .append(" } }\n");
        }
        var report =
                TestModels.prove(
                        TestModels.withMembers(MODEL, lemmas.toString()),
                        ProofRequest.DEFAULT.withProperties(List.of("Trivial")));
        TestModels.assertProved(report);
        return report;
    }

    /// Asserts that the reason to omit each expression, or "proved", starts with the given text.
    static void assertResults(String expectedResult, String expressionLines) {
        assertResults(expectedResult, "", expressionLines);
    }

    /// Like the other overload, for expressions that use further members of the model.
    static void assertResults(String expectedResult, String members, String expressionLines) {
        var expressions = expressionLines.lines().toList();
        var report = proveAsLemmas(members, expressions);
        var unexpectedResults = new TreeMap<String, String>();
        for (int i = 0; i < expressions.size(); i++) {
            var result =
                    report.provedClaims().contains("Fact" + i)
                            ? "proved"
                            : report.omittedClaims().get("Fact" + i);
            if (!result.startsWith(expectedResult)) {
                unexpectedResults.put(expressions.get(i), result);
            }
        }
        assertEquals(Map.of(), unexpectedResults);
    }

    @Tag("extended")
    @Test
    void theoremsAreProved() {
        assertResults(
                "proved",
                """
                -a / 2 == -(a / 2) && Math.floorMod(a, 3) >= 0 && Math.abs(a) >= a
                Math.min(a, b) <= Math.max(a, b) && (Integer.compare(a, b) < 0) == (a < b)
                a >= 0 || b < 0 || Integer.compareUnsigned(a, b) > 0
                new Pair(a, b).with(Pair::first, b).equals(new Pair(b, b))
                new Pair(a, 0).with(Pair::second, b).second() == b
                new Clamped(a).value() >= 0
                (a < b ? Colour.RED : Colour.GREEN).opposite().ordinal() == (a < b ? 1 : 0)
                List.of(Colour.values()).size() == 2
                switch (a) { case 1, 2 -> a < 3; default -> a != 1; }
                ((Figure) (a < b ? new Square(a) : new Circle(a)) instanceof Square) == (a < b)
                Optional.of(a).filter(x -> x > b).map(x -> x - b).orElse(1) > 0
                Optional.of(a) == Optional.of(a + 0)
                has(xs, a) == xs.contains(a) && sizeAfterAdding(xs) == xs.size() + 1
                append(xs, a).getLast() == a && prepend(a, xs).getFirst() == a
                xs.size() < 2 || tail(xs).getFirst().equals(xs.get(1))
                xs.size() < 3 || removeAt(xs, 1).get(1).equals(xs.get(2))
                xs.isEmpty() || replace(xs, 0, a).getFirst() == a
                Collections.indexOfSubList(concat(xs, xs), xs) == 0
                filter(xs, x -> x > a).stream().allMatch(x -> x > a) && map(xs, x -> x + 1).size() == xs.size()
                plus(Set.copyOf(xs), a).contains(a) && !minus(Set.copyOf(xs), a).contains(a)
                union(Set.of(a), xs).containsAll(xs) && xs.containsAll(intersection(Set.of(a), xs))
                Collections.disjoint(difference(Set.of(a), xs), xs)
                var s = new HashSet<>(xs); s.removeIf(x -> x > a); return s.contains(b) == (b <= a && xs.contains(b));
                var s = new ArrayList<>(xs); s.removeAll(Set.of(a)); return s.contains(b) == (b != a && xs.contains(b));
                var s = new HashSet<>(xs); s.retainAll(List.of(a)); return s.isEmpty() != xs.contains(a);
                range(a, b).contains(a) == (a <= b)
                plus(Set.copyOf(xs), a).size() <= Set.copyOf(xs).size() + 1
                xs.contains(a) || plus(Set.copyOf(xs), a).size() > Set.copyOf(xs).size()
                only(List.<Figure>of(new Square(a), new Circle(b)), Circle.class).contains(new Circle(b))
                LongStream.rangeClosed(a, a).boxed().toList().contains((long) a)
                (HostId.of(Node.class, a).compareTo(HostId.of(Node.class, b)) < 0) == (a < b)
                """);
    }

    @Tag("extended")
    @Test
    void filteredListKeepsItsOrder() {
        assertResults(
                "proved",
                """
                var l = filter(xs, x -> x > a); return l.isEmpty() || l.getFirst() > a && xs.contains(l.getLast());
                xs.isEmpty() || xs.getFirst() <= a || xs.stream().filter(x -> x > a).findFirst().get().equals(xs.getFirst())
                xs.isEmpty() || xs.getLast() <= a || filter(xs, x -> x > a).getLast().equals(xs.getLast())
                b <= a || filter(append(xs, b), x -> x > a).getLast() == b
                var l = filter(xs, x -> x > a); return (l.indexOf(b) >= 0) == (b > a && xs.contains(b));
                !xs.stream().allMatch(x -> x > a) || filter(xs, x -> x > a).equals(xs)
                var l = filter(xs, x -> x != a); return !ascends(xs) || ascends(l);
                var l = filter(range(0, b), x -> x >= a); return a < 0 || l.size() < 3 || l.get(2) == a + 2;
                var l = filter(HostId.all(Node.class, 9), h -> h.index() != a); return l.size() < 2 || l.get(0).index() < l.get(1).index();
                var l = new ArrayList<Integer>(); for (int x : xs) { if (x > a) l.add(x + 1); } return l.isEmpty() || l.getLast() > a + 1;
                only(List.<Figure>of(new Circle(b), new Square(a), new Square(b)), Square.class).getFirst().side() == a
                """);
    }

    @Test
    void changesOfALocalCollectionHaveResults() {
        assertResults(
                "proved",
                """
                var l = new ArrayList<>(xs); if (l.removeIf(x -> x > a)) return !xs.isEmpty(); return l.contains(b) == xs.contains(b);
                var s = new HashSet<>(xs); if (a > 0 && !s.remove(a)) return !xs.contains(a); return s.contains(a) == (a <= 0 && xs.contains(a));
                var l = new ArrayList<>(xs); return l.remove((Integer) a) ? l.size() == xs.size() - 1 : !xs.contains(a);
                var l = new ArrayList<>(List.of(5, 0, 7)); int old = l.remove(0); return old == 5 && l.equals(List.of(0, 7));
                var l = new ArrayList<>(List.of(5, 0, 7)); Optional.of(0).ifPresent(l::remove); return l.equals(List.of(5, 7));
                var l = new ArrayList<>(xs); var o = Stream.of(a, b).filter(x -> !l.contains(x)).findFirst(); o.ifPresent(l::add); return l.contains(a);
                var l = new ArrayList<>(xs); var more = filter(List.of(a), l::contains); l.addAll(more); return l.contains(b) == xs.contains(b);
                var m = new HashMap<>(Map.of(a, 1)); if (m.remove(b) != null) return a == b; return a != b;
                var m = new TreeMap<>(Map.of(a, 1)); m.compute(b, (_, v) -> v == null ? 7 : v + 1); return m.get(b) == (a == b ? 2 : 7);
                var m = new HashMap<>(Map.of(a, 1)); m.computeIfPresent(b, (_, v) -> v == 1 ? null : v); return m.isEmpty() == (a == b);
                xs.lastIndexOf(a) >= xs.indexOf(a) && append(xs, a).lastIndexOf(a) == xs.size()
                """);
    }

    /// These hold in every sampled state.
    @Tag("long")
    @Test
    void falseStatementsAboutPositionsAndKeysAreNotProved() {
        assertResults(
                "not proved",
                """
                Stream.of(a, 1000).collect(Collectors.toMap(x -> x, x -> x)).containsKey(a)
                filter(xs, x -> x != 1000).equals(xs)
                xs.isEmpty() || filter(append(xs, 0), x -> x != 1000).getFirst().equals(xs.getFirst())
                """);
    }

    @Tag("long")
    @Test
    void sortedAndCollectedElementsAreKnown() {
        assertResults(
                "proved",
                """
                xs.stream().sorted().findFirst().map(m -> xs.stream().allMatch(x -> m <= x)).orElse(xs.isEmpty())
                var l = xs.stream().sorted().toList(); return l.size() < 2 || l.get(0) <= l.get(1) && xs.contains(l.get(1));
                ascends(Set.copyOf(xs).stream().filter(x -> x > a).sorted().toList())
                var l = xs.stream().map(Square::new).sorted(Comparator.comparing(Square::side).reversed()).toList(); return l.isEmpty() || l.getFirst().side() >= xs.getFirst();
                var s = new TreeSet<>(xs); s.add(a); return s.first() <= a && a <= s.last() && ascends(List.copyOf(s));
                var m = new TreeMap<>(Map.of(a, 1)); m.put(b, 2); return m.lastKey() == Math.max(a, b) && m.values().stream().toList().getFirst() == (a < b ? 1 : 2);
                !xs.contains(a) || Set.copyOf(xs).stream().collect(Collectors.toMap(x -> x, x -> x + 1)).get(a) == a + 1
                !xs.contains(a) || mapOf(xs, x -> b).entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, e -> new Square(e.getValue()))).get(a).side() == b
                """);
    }

    @Test
    void lambdaThatMayRunDuringOrAfterAChangeIsAnAlias() {
        assertResults(
                "not supported: a change to a collection that may have an alias",
                """
                var l = new ArrayList<>(xs); var s = Stream.of(a).filter(x -> l.contains(x)); l.add(a); return s.count() == 1;
                var l = new ArrayList<>(xs); var s = l.stream(); l.add(a); return s.count() > 0;
                var l = new ArrayList<>(xs); var p = Optional.<IntPredicate>of(x -> l.contains(x)); l.add(a); return p.get().test(a);
                var l = new ArrayList<>(xs); var c = Comparator.comparing((Integer x) -> l.contains(x)); l.add(a); return c.compare(a, a) == 0;
                var l = new ArrayList<>(xs); Predicate<Integer> p = l::contains; l.add(a); return p.test(a);
                var m = new HashMap<Integer, Integer>(); var keys = m.keySet(); m.put(a, b); return keys.contains(a);
                var m = new HashMap<Integer, Integer>(); m.compute(a, (_, _) -> m.size()); return true;
                var s = new HashSet<Integer>(); return xs.stream().allMatch(x -> { if (s.add(x)) return true; return true; });
                """);
    }

    /// These hold in every sampled state, so that only the solver can reject them.
    @Test
    void statementsThatFailOnlyForUnsampledValuesAreNotProved() {
        assertResults(
                "not proved",
                """
                a / 2 == Math.floorDiv(a, 2)
                a % 3 >= 0
                (Integer.compareUnsigned(a, 0) >= 0) == (a >= 0)
                new Clamped(a).value() == a
                xs.getFirst() == xs.get(0)
                Set.of(a, -1000).size() > 0
                Optional.of(a).filter(x -> x < 1000).get() == a
                xs.stream().map(x -> 1 % (x + 1000)).toList().size() >= 0
                !has(xs, 1000)
                plus(Set.copyOf(xs), 1000).size() > Set.copyOf(xs).size()
                var s = new HashSet<>(xs); s.removeIf(x -> 1 % (x + 1000) > 1); return true;
                var s = new HashSet<>(xs); s.removeAll(List.of(1000)); return s.containsAll(xs);
                ((Square) (Figure) (a < 1000 ? new Square(a) : new Circle(a))).side() == a
                Collections.nCopies(a, b).size() == a
                """);
    }

    @Test
    void firstMatchInAPredicateIsRejectedForItsOrder() {
        assertResults(
                "not supported: a value that depends on the order",
                "xs.stream().allMatch(y -> Set.copyOf(xs).stream().filter(x -> x >"
                        + " y).findFirst().orElse(y) >= y)");
    }

    /// Each is false for some bounds that no sample has, although the optional is always present.
    @Test
    void predicateIsNotMistakenForThePresenceOfItsFirstMatch() {
        assertResults(
                "not supported: a value that depends on the order",
                """
                xs.stream().allMatch(y -> Set.copyOf(xs).stream().filter(x -> x >= y).findFirst().orElse(0) != 555)
                xs.stream().allMatch(y -> Set.copyOf(xs).stream().filter(x -> x >= y).findFirst().map(x -> x != 555).orElse(true))
                """);
    }

    @Test
    void constructsWhoseMeaningIsNotModelledAreUnsupported() {
        assertResults(
                "not supported",
                """
                !Set.of(1).contains((Object) 1L)
                !Optional.<Object>of(a).equals(Optional.<Object>of((long) a))
                Stream.of(new Square(a), new Circle(a)).distinct().count() == 2
                new Loose(a).equals(new Loose(b))
                new Square(1) != UNIT
                sizeOfAlias() == 1
                lambdaSeesLaterChange()
                sum(xs) >= 0
                var s = new HashSet<>(xs); s.removeIf(x -> s.size() > 1000); return true;
                var s = new HashSet<>(xs); return s.retainAll(xs) == false;
                new ArrayList<Integer>(a).isEmpty()
                a++ < a
                halfIsWhole(a)
                (a & 1) >= 0
                a / b >= 0
                ("n" + a).equals("n" + b)
                List.copyOf(Set.copyOf(xs)).getFirst() > 0
                for (int y : xs) { if (filter(Set.copyOf(xs), x -> x >= y).stream().findFirst().get() > y) return true; } return false;
                new Square(a).hashCode() == a
                """);
    }
}
