package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.Maps;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;

/// Tests that unfolding proves each contract named `Right…`, and none named `Wrong…`.
@Tag("integration")
class UnfoldingTest {
    private static void assertOnlyRightOnesAreProved(String members) {
        var results =
                ContractAttempts.of(TestModels.load(ContractAttempts.modelWith(members)), ".*", 0);
        assertFalse(results.isEmpty());
        assertEquals(
                Map.of(),
                Maps.filterEntries(
                        results,
                        it ->
                                it.getKey().startsWith("Right")
                                        != it.getValue() instanceof ContractProver.Proved));
    }

    @Test
    void recursionThatMayNotEndDefinesNothing() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque static int endless(int n) { return n == 777777 ? endless(n) + 1 : 0; }
                claim WrongDirect(int n) { endless(n) == 0 }
                claim RightElsewhere(int n) { n > 9 || endless(n) == 0 }
                @Opaque static int ping(int n) { return n == 777777 ? pong(n) + 1 : 0; }
                @Opaque static int pong(int n) { return ping(n); }
                claim WrongMutual(int n) { ping(n) == 0 }
                @Proof(hides = "pong") claim WrongFirstHalf(int n) { n != 777777 || ping(n) == pong(n) + 1 }
                @Proof(hides = "ping") claim WrongSecondHalf(int n) { ping(n) == pong(n) }
                @Opaque static List<Integer> lazy(int n) { return Values.map(List.of(n), it -> lazy(it).get(0) + 1); }
                claim WrongInLambda(int n) { lazy(n).size() == 5 }
                @Opaque static int falls(int n) { return falls(n - 1) + 1; }
                claim WrongWithoutFloor(int n) { falls(n) > falls(n - 1) }
                """);
    }

    @Test
    void inductionAssumesOnlySmallerComponents() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque static int twice(int n) { return n <= 0 ? 0 : twice(n - 1) + 2; }
                @Proof(byInduction = true) claim RightTwice(int n) { n < 0 || twice(n) == 2 * n }
                @Proof(byInduction = true) claim WrongBaseCase(int n) { twice(n) == 2 * n }
                @Proof(contracts = RightTwice.class, hides = "M.twice") claim RightByLemma(int n) { n < 0 || twice(n) >= n }
                @Proof(hides = "twice") claim WrongWhenHidden() { twice(0) == 0 }
                @Opaque static int length(List<Integer> all) { return all.isEmpty() ? 0 : 1 + length(all.subList(1, all.size())); }
                @Proof(byInduction = true) claim RightLength(List<Integer> all) { length(all) == all.size() }
                @Proof(byInduction = true) claim WrongLength(List<Integer> all) { length(all) < 777777 }
                @Opaque sealed interface Tree { int leaves(); }
                record Leaf(int key) implements Tree { public int leaves() { return 1; } }
                record Fork(Tree left, Tree right) implements Tree { public int leaves() { return left.leaves() + right.leaves(); } }
                @Proof(byInduction = true) claim RightTree(Tree tree) { tree.leaves() >= 1 }
                @Proof(byInduction = true) claim WrongTree(Tree tree) { tree.leaves() < 777777 }
                """);
    }

    @Test
    void loopInvariantsAreChecked() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque static int stuck(int n) { int i = 0; while (i < n) { assert i <= 777777; if (i != 777777) i++; } return i; }
                claim WrongEndless(int n) { stuck(n) <= 777777 }
                @Opaque static int sum(List<Integer> all) { int total = 0; for (int it : all) total += Math.max(0, it); return total; }
                record RightInvariant(List<Integer> all) implements Contract {
                    boolean invariant(int total) { return total >= 0; }
                    public boolean holds() { return sum(all) >= 0; }
                }
                record WrongAtTheStart(List<Integer> all) implements Contract {
                    boolean invariant(int total) { return total > 0; }
                    public boolean holds() { return all.isEmpty() || sum(all) > 0; }
                }
                record WrongAfterAStep(List<Integer> all) implements Contract {
                    boolean invariant(int total) { return total < 777777; }
                    public boolean holds() { return sum(all) < 777777; }
                }
                @Opaque static int leaves(int n) { int x = 0; for (int i = 0; i < n; i++) { assert x >= 0; x += 2; if (i == 777777) { x = -1; break; } } return x; }
                claim WrongBreak(int n) { leaves(n) >= 0 }
                @Opaque static int last(int n) { int x = 0; for (int i = 0; i < n; i++) { assert x >= 0; x = i == n - 1 ? -1 : x + 2; } return x; }
                claim WrongLastIteration(int n) { last(n) >= 0 }
                @Opaque static int fails(int n) { int x = 0; for (int i = 0; i < n; i++) { assert x >= 0; x += 2; if (i == 777777 && n > 800000) throw new IllegalStateException(); } return x; }
                claim WrongEarlyThrow(int n) { fails(n) >= 0 }
                """);
    }

    @Test
    void setsHaveNoOrderAndChangedCollectionsNoAlias() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque static int lastOf(Set<Integer> all) { int x = 0; for (int it : all) x = it; return x; }
                claim RightMember(Set<Integer> all) { all.isEmpty() || all.contains(lastOf(all)) }
                claim WrongOrder(Set<Integer> all, int n) { !all.contains(n) || n <= lastOf(all) }
                @Opaque static int aliased(int n) { var one = new ArrayList<Integer>(); var same = one; for (int i = 0; i < n; i++) { assert same.isEmpty(); one.add(one.size()); } return same.size(); }
                claim WrongAlias(int n) { aliased(n) == 0 }
                @Opaque private static void fill(List<Integer> all, int n) { if (n > 0) { all.add(n); fill(all, n - 1); } }
                @Opaque static int filled(int n) { var all = new ArrayList<Integer>(); fill(all, n); return all.size(); }
                claim WrongOutputParameter(int n) { filled(n) == 0 }
                """);
    }

    @Test
    void callThatDoesNotRunExcludesNoInput() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque record Positive(int n) { Positive { if (n <= 0) throw new IllegalArgumentException(); } }
                claim WrongConstructor(int n) { n > 0 && new Positive(n).n() == n }
                claim RightConstructor(int n) { n <= 0 || new Positive(n).n() == n }
                @Opaque static List<Integer> copy(List<Integer> all) { return all; }
                @Opaque static List<Integer> padded(int n) { return n >= 0 ? copy(Values.append(Collections.nCopies(n, 0), 7)) : List.of(); }
                claim WrongNegativeLength(int n) { !padded(n).isEmpty() || n == -1 }
                claim WrongSublist(int n) { n >= 0 && (n > 1 || copy(List.of(1).subList(0, n)).size() == n) }
                @Opaque static Map<Integer, Integer> same(Map<Integer, Integer> all) { return all; }
                claim WrongRepeatedKey(int n) { n != 7 && same(Map.of(n, 1, 7, 2)).size() == 2 }
                """);
    }

    @Test
    void onlyInfiniteRecordsAreEqualByTheirFields() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque record Flag(boolean isSet) {}
                claim WrongFinite(Flag a, Flag b, Flag c) { a.equals(b) || b.equals(c) || a.equals(c) }
                @Opaque record Id(int n) { Id next() { return new Id(n + 1); } boolean follows(Id other) { return equals(other.next()); } }
                @Opaque record Ids(Id first, Set<Id> rest) { boolean has(int n) { return rest.contains(new Id(n)); } }
                claim RightInBody(Id a, Id b) { a.follows(b) == (a.n() == b.n() + 1) }
                claim RightNested(Ids ids) { ids.equals(new Ids(new Id(ids.first().n()), ids.rest())) }
                claim RightInSet(Ids ids, Id id) { ids.has(id.n()) == ids.rest().contains(id) }
                claim WrongOneField(Ids a, Ids b) { a.equals(b) == a.first().equals(b.first()) }
                """);
    }

    @Test
    void onlyASealedInterfaceHasKnownImplementations() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque interface Shape { default int corners() { return 0; } default int apply(java.util.function.IntSupplier it) { return 0; } }
                record Square(int side) implements Shape { public int corners() { return 4; } }
                claim WrongDefault(Shape shape) { shape.corners() == 0 }
                claim WrongOnlyRecord(Shape shape) { shape.corners() == 4 }
                @Opaque static int applied(Shape shape) { return shape.apply(() -> 1); }
                claim WrongWithLambda(Shape shape) { applied(shape) == 0 }
                @Opaque sealed interface Sized { int size(); }
                record Box(int size) implements Sized {}
                record Empty() implements Sized { public int size() { return 0; } }
                claim RightAccessor(int n) { new Box(n).size() == n + new Empty().size() }
                claim WrongOneVariant(Sized it) { it.size() == 0 }
                """);
    }

    @Test
    void componentsAreResultsOfTheirConstructors() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque record Span(int from, int to) { Span { check(from); assert from <= to; } static void check(int n) { if (n < 0) throw new IllegalArgumentException(); } }
                claim RightChecked(Span span) { span.to() >= 0 }
                claim WrongStrict(Span span) { span.to() > span.from() }
                @Opaque record Shifted(int n) { Shifted { n = Math.max(0, n) + 1; } }
                claim RightShifted(Shifted it) { it.n() >= 1 }
                claim WrongFixedPoint(Shifted it) { it.n() != 777777 }
                @Opaque record Doubled(int n) { public int n() { return 2 * n; } int raw() { return n; } }
                claim RightOwnAccessor(int n) { new Doubled(n).n() == 2 * new Doubled(n).raw() }
                claim WrongOwnAccessor(int n) { new Doubled(n).n() == n }
                """);
    }

    @Test
    void callsWithLambdasAndFilteredListsAreInlined() {
        assertOnlyRightOnesAreProved(
                """
                @Opaque record Bag(List<Integer> all) {
                    Bag keep(java.util.function.Predicate<Integer> test) { return new Bag(all.stream().filter(test).toList()); }
                    Bag without(int n) { return has(n) ? keep(it -> it != n) : this; }
                    boolean has(int n) { return all.contains(n); }
                    boolean isPositive() { return keep(it -> it > 0).equals(this); }
                    int size() { return all.size(); }
                }
                claim RightRemoval(Bag bag, int n, int m) { bag.without(n).has(m) == (m != n && bag.has(m)) }
                claim WrongRemoval(Bag bag, int n, int m) { !bag.without(n).has(m) }
                claim WrongComparison(Bag bag) { !bag.isPositive() }
                @Opaque record Keys(Set<Integer> all) { Keys plus(int n) { return new Keys(Values.plus(all, n)); } int size() { return all.size(); } }
                claim RightGrowth(Keys keys, int n) { keys.plus(n).size() >= keys.size() }
                claim RightOrder(Keys keys, int a, int b) { keys.plus(a).plus(b).equals(keys.plus(b).plus(a)) }
                """);
    }
}
