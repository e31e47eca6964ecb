package dev.ironwright.prover;

import static dev.ironwright.prover.JavaSubsetTest.assertResults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests comparators, optionals, arrays of constants, accumulating loops and the sizes of ranges.
@Tag("integration")
class LibraryProofsTest {
    @Test
    void theoremsAreProved() {
        assertResults(
                "proved",
                """
                xs.stream().max(Comparator.naturalOrder()).orElse(a) >= (xs.contains(a) ? a : xs.isEmpty() ? a : xs.getFirst())
                var least = xs.stream().map(Square::new).max(Comparator.comparingInt(Square::side).reversed()); return xs.stream().allMatch(x -> least.get().side() <= x);
                xs.isEmpty() || Collections.min(xs, (x, y) -> y - x) >= xs.getLast()
                xs.isEmpty() || xs.stream().min(Integer::compare).get() <= xs.getLast()
                Stream.of(new Pair(a, 1), new Pair(a, 2)).max(Comparator.comparing(Pair::first).thenComparingLong(Pair::second)).get().second() == 2
                Comparator.comparing(Pair::first).thenComparing((p, q) -> 7).compare(new Pair(a, 1), new Pair(a, 2)) == 7
                Collections.max(List.of(Colour.GREEN, Colour.RED)) == Colour.GREEN
                var x = filter(xs, y -> y > a).stream().findFirst().orElse(b); return x - x == 0 && (x > a || x == b);
                xs.size() < 2 || xs.stream().skip(1).findFirst().get().equals(xs.get(1))
                xs.stream().limit(1).count() == Math.min(1, xs.size()) && (xs.isEmpty() || xs.reversed().getFirst().equals(xs.getLast()))
                Colour.values()[Math.floorMod(a, Colour.values().length)].ordinal() == Math.floorMod(a, 2)
                Optional.of(a).filter(x -> x > b).or(() -> Optional.of(b)).orElseGet(() -> xs.getFirst()) == Math.max(a, b)
                var x = Optional.of(a).filter(y -> y > b).orElse(null); return (x == null) == (a <= b);
                var s = new HashSet<Integer>(); Optional.of(a).filter(x -> x > b).ifPresentOrElse(x -> s.add(x), () -> s.add(b)); return s.equals(Set.of(Math.max(a, b)));
                var s = Set.of(a); for (int x : xs) { if (x > a) s = plus(s, x); } return s.contains(b) == (b == a || b > a && xs.contains(b));
                var m = Map.of(a, 0); for (var e : mapOf(xs, x -> x + 1).entrySet()) m = put(m, e.getKey(), e.getValue()); return m.get(a) == (xs.contains(a) ? a + 1 : 0);
                var m = new HashMap<>(Map.of(a, b)); mapOf(xs, x -> 4).forEach((k, v) -> m.merge(k, v, Math::max)); return m.get(a) == (xs.contains(a) ? Math.max(b, 4) : b);
                int high = a; for (int x : xs) high = Math.max(high, x); return high >= a && (!xs.contains(b) || high >= b);
                xs.stream().flatMap(x -> Optional.of(x).filter(y -> y > a).stream()).count() == filter(xs, x -> x > a).size()
                a < 0 || a > b || IntStream.range(0, b).filter(i -> i < a).count() == a
                b < 1 || Math.floorMod(a + b, b) == Math.floorMod(a, b)
                """);
    }

    /// These hold in every sampled state, so that only the solver can reject them.
    @Tag("long")
    @Test
    void statementsThatFailOnlyForUnsampledValuesAreNotProved() {
        assertResults(
                "not proved",
                """
                xs.stream().max(Comparator.naturalOrder()).orElse(0) < 1000
                Stream.of(new Pair(a, 1), new Pair(1000, 2)).min(Comparator.comparingInt(Pair::first)).get().second() == 1
                a != 1000 || Stream.of(0, 1, 2).max((x, y) -> (x + 1) % 3 == y ? -1 : 1).get() > 2
                a != 1000 || Stream.of(0, 1).max((x, y) -> -1).get() > 1
                var none = Outcome.<Node>oneOf(List.of()); return a != 1000;
                Colour.values()[a < 1000 ? 0 : 2] != Colour.GREEN
                Optional.of(a).filter(x -> x < 1000).orElseThrow(IllegalStateException::new) == a
                var m = new HashMap<>(Map.of(1000, 0)); mapOf(xs, x -> 1).forEach((k, v) -> m.merge(k, v, (x, y) -> y % x)); return true;
                int low = 0; for (int x : xs) low = Math.min(low, x); return low > -1000;
                a != 1000 || xs.stream().flatMap(x -> Stream.of(x, x)).count() == xs.size()
                a != 1000 || IntStream.range(0, a).filter(i -> i != 5).count() == a
                """);
    }

    @Test
    void mergingARepeatedKeyIsUnsupported() {
        assertResults(
                "not supported",
                """
                var m = new HashMap<Integer, Integer>(); for (int x : xs) m.merge(x, 1, Integer::sum); return !m.containsValue(2);
                """);
    }

    @Test
    void sumsSubsetsAndClassesAreTranslated() {
        assertResults(
                "proved",
                """
                IntStream.of(a, b, a).sum() == 2 * a + b
                xs.isEmpty() || xs.stream().mapToInt(Math::abs).sum() >= xs.getFirst()
                xs.stream().filter(x -> x < 0).mapToLong(x -> x).sum() <= 0
                xs.size() > 4 || subsets(xs).stream().allMatch(xs::containsAll)
                Stream.<Figure>of(new Square(a), new Circle(b)).filter(Circle.class::isInstance).map(Circle.class::cast).allMatch(c -> c.radius() == b)
                var rest = xs.stream().dropWhile(x -> x < a).toList(); return rest.isEmpty() || rest.getFirst() >= a;
                """);
        assertResults(
                "not proved",
                """
                xs.stream().mapToInt(x -> x).sum() != 100_000
                a != 1000 || subsets(range(0, a)).stream().allMatch(s -> true)
                xs.size() > 4 || subsets(xs).stream().noneMatch(s -> s.contains(1000))
                Figure f = a == 1000 ? new Square(a) : new Circle(a); return Circle.class.cast(f).radius() == a;
                """);
        // Validation compares these with Java in samples that repeat an element.
        assertResults(
                "false",
                """
                xs.stream().filter(x -> x > 1).mapToInt(x -> x).sum() != 8
                xs.stream().mapToInt(x -> -x).sum() != -9
                """);
    }
}
