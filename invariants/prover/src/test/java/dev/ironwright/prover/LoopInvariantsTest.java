package dev.ironwright.prover;

import static dev.ironwright.prover.JavaSubsetTest.assertResults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which loops with `assert` statements are proved, in claims.
@Tag("integration")
class LoopInvariantsTest {
    @Tag("long")
    @Test
    void ordinaryLoopsAreProved() {
        assertResults(
                "proved",
                """
                int n = 0; for (int x : xs) { assert n >= 0 : "negative: " + n; n += Math.abs(x); } return n >= 0;
                int i; for (i = 0; i < b; i += 2) { assert i % 2 == 0; assert i >= 0; if (i == a) continue; } return i >= b && i % 2 == 0;
                int n = 0; for (int i = 0; i < xs.size() && n < 5; i++) { assert i >= 0 && n <= i; if (xs.get(i) > a) n++; } return n <= 5 && n <= xs.size();
                int n = 0; var rest = xs; while (!rest.isEmpty()) { assert n + rest.size() == xs.size(); rest = tail(rest); n++; } return n == xs.size();
                int i = 0; int n = 0; while (i != xs.size()) { assert i < xs.size() && n == 2 * i; i++; n += 2; } return n == 2 * xs.size();
                int i = 0; int j = 0; while (i < a || j < b) { assert true; if (i < a) i++; else j++; } return i >= a && j >= b;
                int low = 0; int high = xs.size(); while (low < high) { assert 0 <= low && high <= xs.size(); int middle = (low + high) / 2; if (xs.get(middle) < a) low = middle + 1; else high = middle; } return low == high;
                int n = 0; for (int x : xs) { assert n >= 0; for (int y : xs) { assert n >= 0; if (x > y) n += x - y; } } return n >= 0;
                int n = 0; for (int x : xs) { assert n <= 4; n += x; if (n > 4) return x > 0; } return n <= 4;
                var m = new HashMap<Integer, Integer>(); for (int x : xs) { assert m.values().stream().allMatch(it -> it > 0); m.merge(x, 1, Integer::sum); } return m.getOrDefault(a, 1) > 0;
                int n = 0; for (var entry : mapOf(xs, x -> 2).entrySet()) { assert n >= 0; n += entry.getValue(); } return n >= 0;
                Integer top = null; for (int x : xs) { assert top == null || xs.contains(top); if (top == null || x > top) top = x; } return top == null ? xs.isEmpty() : xs.contains(top);
                Optional<Integer> top = Optional.empty(); for (int x : xs) { assert top.orElse(1) > 0; if (x > top.orElse(0)) top = Optional.of(x); } return top.orElse(1) > 0;
                int last = a; for (int x : Set.copyOf(xs)) { assert true; last = x; } return last == a || xs.contains(last);
                var kept = new ArrayList<Integer>(); xs.forEach(x -> { assert kept.size() <= 2; if (kept.size() < 2) kept.add(x); }); return kept.size() <= 2;
                """);
    }

    /// These hold in every sampled state, so that only the solver can reject them.
    @Test
    void loopsThatMayNotEndAreNotProved() {
        assertResults(
                "not proved",
                """
                int i = 0; while (i < b) { assert i <= 1000; if (i != 1000) i++; } return i <= 1000;
                int i = 0; while (b > 1000 && i != b) { assert true; i += 2; } return true;
                int i = 0; int n = b; while (i < n) { assert true; i++; if (i > 1000) n++; } return true;
                int i = 0; int j = 0; while (i < a && j < b) { assert true; if (a < 1000) i++; else if (i == 0) { i++; j--; } else { i--; j++; } } return true;
                var rest = xs; while (!rest.isEmpty()) { assert true; if (a == 1000) continue; rest = tail(rest); } return true;
                """);
    }

    @Test
    void loopThatEndsWithoutLoweringItsMeasureIsOnlyNotProved() {
        assertResults(
                "not proved",
                """
                int i = 0; boolean odd = false; while (i < b) { assert true; if (odd) i++; odd = !odd; } return i >= b;
                """);
    }

    @Test
    void assertionIsAssumedOnlyWhereItRunsAndHolds() {
        assertResults(
                "not proved",
                """
                int n = 0; for (int i = 0; i < b; i++) { assert n >= 0; n += 2; if (i == 1000) { n = -1; break; } } return n >= 0;
                int n = 0; for (int i = 0; i < b; i++) { assert n >= 0; n = i > 1000 && i == b - 1 ? -1 : n + 2; } return n >= 0;
                int n = 0; for (int i = 0; i < b; i++) { assert n >= 0; n += 2; if (i == 1000 && b > 2000) throw new IllegalStateException(); } return true;
                int n = a == 1000 ? -1 : 0; for (int x : xs) { assert n >= 0; n += 2; } return true;
                int n = 0; for (int i = 0; i < b; i++) { assert n < 1000; n += 2; } return true;
                int n = 0; if (a == 1000) { var p = new Square(List.<Integer>of().get(0)); for (int i = 0; i < a; i++) { assert !p.equals(p); p = new Square(n); } } return true;
                """);
    }

    @Test
    void orderOfASetIsUnknown() {
        assertResults(
                "not proved",
                """
                int last = 0; for (int x : Set.of(1, 2)) { assert true; last = x; } return a != 1000 || last == 1;
                int last = 0; for (int x : Set.of(1, 2)) { assert true; last = x; } return a != 1000 || last == 2;
                """);
    }

    @Test
    void changedCollectionMustHaveNoAlias() {
        assertResults(
                "not supported",
                """
                var one = new ArrayList<Integer>(); var same = one; for (int x : xs) { assert same.isEmpty(); one.add(one.size()); } return true;
                var one = new ArrayList<Integer>(); List<Integer> old = List.of(); for (int x : xs) { assert true; one.add(old.size()); old = one; } return true;
                List<Integer> old = List.of(); for (var one = new ArrayList<Integer>(); one.size() < b; ) { assert true; one.add(old.size()); old = one; } return true;
                var one = new ArrayList<>(xs); for (int x : one) { assert true; one.add(one.size()); } return true;
                var one = new ArrayList<Integer>(); for (int x : xs) { assert one.add(x); } return one.isEmpty();
                var one = new ArrayList<Integer>(); List<Integer> same = List.of(); assert switch (a) { default -> { same = one; yield true; } }; one.add(1); return same.isEmpty();
                """);
    }

    @Test
    void loopWithoutAMeasureIsRejected() {
        assertResults(
                "not supported: a loop whose condition does not show that it ends",
                """
                int i = 0; while (true) { assert i >= 0; if (i > b) break; i++; } return true;
                for (int i = 0; ; i++) { assert i >= 0; if (i > b) break; } return true;
                boolean done = false; while (!done) { assert true; done = true; } return true;
                """);
    }
}
