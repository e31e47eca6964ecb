package dev.ironwright.prover;

import static dev.ironwright.prover.JavaSubsetTest.assertResults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests loops whose length is unknown, and the short ones that are unrolled.
@Tag("integration")
class LoopProofsTest {
    @Tag("extended")
    @Test
    void theoremsAboutLoopsAreProved() {
        assertResults(
                "proved",
                """
                for (int i = a; i < b; i++) { if (i == 4) return a <= 4 && 4 < b; } return a > 4 || b <= 4;
                for (int i = 0; i < xs.size(); i++) { if (xs.get(i) == a) return i == xs.indexOf(a); } return !xs.contains(a);
                for (int i = b; i >= a; i--) { if (i < 5) return i == Math.min(b, 4); } return a > Math.min(b, 4);
                for (long i = b; i > a; i -= 1) { return a < i && i <= b; } return a >= b;
                int found = b + 1; for (int i = a; i <= b; i = i + 1) { if (i < 4) continue; found = i; break; } return found == Math.min(b + 1, Math.max(a, 4));
                int first = 0; for (int x : xs) { if (x > a) { first = x; break; } } return first == 0 || first > a;
                boolean isFound = false; for (int x : Set.copyOf(xs)) { if (x == a) { isFound = true; break; } } return isFound == xs.contains(a);
                int n = 0; for (int i = 0, size = xs.size(); i < size; i++) { if (xs.get(i) > a) n++; } return n == filter(xs, x -> x > a).size();
                long n = 0; for (int x : xs) { n -= x == a ? 1 : 0; } return (n < 0) == xs.contains(a);
                boolean all = true; boolean any = false; for (int x : xs) { all &= x > a; if (x <= a) any = true; } return all != any;
                var large = new HashSet<Integer>(); for (int x : xs) { if (x > a) large.add(x); } return large.contains(b) == (b > a && xs.contains(b));
                var next = new ArrayList<Integer>(); for (int x : xs) next.add(x + 1); return next.equals(map(xs, x -> x + 1));
                var m = new HashMap<>(Map.of(a, 0)); xs.forEach(x -> m.put(x, x + 1)); return m.get(a) == (xs.contains(a) ? a + 1 : 0);
                var keys = new HashSet<Integer>(); mapOf(xs, x -> x + 1).forEach((key, value) -> { if (value > a) keys.add(key); }); return keys.contains(a) == xs.contains(a);
                int n = 0; for (int i = 4; i > 0; i--) { if (i == 3) continue; if (i == 1) break; n = 10 * n + i; } return n == 42;
                for (int i = a; i < b; i++) { for (int j = a; j < b; j++) { if (j == i) break; if (j > i) return false; } } return true;
                xs.isEmpty() || Collections.min(xs) <= xs.getLast() && xs.getFirst() <= Collections.max(xs)
                IntStream.range(a, b).max().orElse(b - 1) < b
                xs.size() < 3 || xs.subList(1, 3).getLast().equals(xs.get(2))
                """);
    }

    /// These hold in every sampled state, so that only the solver can reject them.
    @Test
    @Tag("long")
    void statementsThatFailOnlyForUnsampledIterationsAreNotProved() {
        assertResults(
                "not proved",
                """
                for (int i = a; i < b; i++) { if (i == 1000) return false; } return true;
                for (int i = a; i <= b; i++) { if (i == b && b == 1000) return false; } return true;
                for (int i = b; i >= a; i--) { if (i == 4 || i == 1000) return i == 4; } return true;
                for (int i = a; i < b; i++) { if (i == 1000) xs.get(i); } return true;
                int found = 0; for (int i = a; i < b; i++) { if (i > 1000) { found = i; break; } } return found == 0;
                int n = 0; for (int x : xs) { if (x == 1000) n++; } return n == 0;
                boolean isSafe = true; for (int x : xs) { isSafe &= x < 1000; } return isSafe;
                var seen = new HashSet<Integer>(); xs.forEach(x -> seen.add(1 % (x - 1000))); return true;
                var m = new HashMap<>(Map.of(1000, 0)); for (int x : xs) m.put(x, 1); return m.get(1000) == 0;
                Collections.max(xs) >= Collections.min(xs)
                xs.subList(0, a < 1000 ? 0 : a).size() >= 0
                """);
    }

    @Test
    void loopsWhoseIterationsDependOnEachOtherAreUnsupported() {
        assertResults(
                "not supported",
                """
                int n = 0; for (int i = a; i < b; i++) { n += 2; } return n >= 0;
                int n = 0; for (int i = a; i < b; i++) { if (n < 1) n++; } return n <= 1;
                int n = 0; for (int i = a; i < b; i++) { n++; if (i == 4) break; } return n >= 0;
                int last = 0; for (int x : xs) { last = x; } return last >= 0;
                boolean isLarge = false; for (int x : xs) { if (x > a) isLarge = true; else isLarge = false; } return isLarge;
                for (int i = a; i < b; i++) { i++; } return true;
                for (int i = a; i < b; i++) { b--; } return true;
                for (int i = a; i < b; i += 2) { } return true;
                for (int i = a; i < 0; i--) { return false; } return true;
                int i; for (i = a; i < b; i++) { } return i >= b;
                int first = 0; for (int x : Set.copyOf(xs)) { if (x > a) { first = x; break; } } return first >= 0;
                var m = new HashMap<Integer, Integer>(); for (int x : xs) m.put(0, x); return m.size() <= 1;
                var m = new HashMap<Integer, Integer>(); boolean repeats = false; for (int x : xs) { var old = m.put(x, 0); repeats |= old != null; } return !repeats;
                var reversed = new ArrayList<Integer>(); for (int i = b; i > a; i--) reversed.add(i); return reversed.isEmpty() || reversed.getFirst() == b;
                outer: for (int x : xs) { for (int y : xs) { if (x > y) continue outer; } } return true;
                """);
    }

    @Test
    void whileLoopThatCountsByOneIsTranslated() {
        assertResults(
                "proved",
                """
                int i = a; while (i < b) i++; return i == Math.max(a, b);
                int i = b; while (i - 1 >= a) { i--; } return i == Math.min(a, b);
                int i = 0; while (i < 3 && i != a) i++; return i == 3 || i == a;
                int i = 0; while (i < xs.size() && xs.get(i) != a) i++; return i == xs.size() || xs.get(i) == a;
                int i = 0; while (i < xs.size()) { if (xs.get(i) == a) return xs.contains(a); i++; } return !xs.contains(a);
                int i = a; var s = new HashSet<Integer>(); while (i <= b) { s.add(i); i += 1; } return s.contains(7) == (a <= 7 && 7 <= b);
                var ys = List.of(0, a, b); int i = 3; while (ys.get(i - 1) != 0) i--; return i >= 1 && ys.get(i - 1) == 0;
                """);
        assertResults(
                "not proved",
                """
                int i = a; while (i < b) i++; return i != 1000;
                var ys = List.of(a); int i = 0; while (ys.get(i) == 1000) i++; return true;
                int i = a; while (i < b && 1 % (i - 1000) < 9) i++; return true;
                """);
        assertResults(
                "not supported",
                """
                int i = a; while (i < b) i += 2; return true;
                int i = a; while (i < b) { i++; i++; } return true;
                int i = a; while (i < b) { b--; i++; } return true;
                int i = a; while (i < b) { if (i == 4) break; i++; } return i >= b;
                int i = 0; while (i != 3) i++; return true;
                """);
    }
}
