package dev.ironwright.prover;

import static dev.ironwright.prover.JavaSubsetTest.assertResults;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests opaque methods and types, and the check that they have no side effects.
@Tag("integration")
class OpaqueProofsTest {
    private static final String MEMBERS =
            """
            @Opaque static int bits(int x) { return Integer.bitCount(x); }
            @Opaque static Colour colourOf(int x) { return Colour.values()[x & 1]; }
            @Opaque static List<Integer> sorted(List<Integer> list) {
                var copy = new ArrayList<>(list);
                Collections.sort(copy);
                return List.copyOf(copy);
            }
            @Opaque static Map<Integer, Set<Integer>> byParity(Set<Integer> set) {
                return set.stream().collect(Collectors.groupingBy(x -> x & 1, Collectors.toSet()));
            }
            @Opaque sealed interface Tree { default int depth() { return 0; } }
            record Leaf(int value) implements Tree {}
            record Fork(Tree left, Tree right) implements Tree {
                public int depth() { return 1 + Math.max(left.depth(), right.depth()); }
            }
            @Opaque static Integer lookUp(int key) { return Map.of(3, 3).get(key); }
            @Opaque static int apply(IntSupplier supplier) { return supplier.getAsInt(); }
            """;

    @Test
    void statementsThatHoldForAnyResultAreProved() {
        assertResults(
                "proved",
                MEMBERS,
                """
                a != b || bits(a) == bits(b)
                colourOf(a) == Colour.RED || colourOf(a) == Colour.GREEN
                var ys = sorted(append(xs, a)); return ys.isEmpty() || ys.contains(ys.getFirst());
                a != b || new Fork(new Leaf(a), new Leaf(1)).depth() == new Fork(new Leaf(b), new Leaf(1)).depth()
                new Leaf(a).value == new Leaf(a).value()
                """);
    }

    /// These are true, and validation confirms that with the real results.
    @Test
    void nothingIsKnownAboutResults() {
        assertResults(
                "not proved",
                MEMBERS,
                """
                bits(a) >= 0
                sorted(xs).size() == xs.size()
                xs.stream().allMatch(x -> sorted(List.of(x)).contains(x))
                xs.stream().allMatch(x -> byParity(Set.copyOf(xs)).values().stream().anyMatch(set -> set.contains(x)))
                new Leaf(a).value() == a
                (Tree) new Leaf(a) instanceof Leaf
                """);
    }

    @Test
    void falseStatementsAreNotProved() {
        assertResults(
                "not proved",
                MEMBERS,
                """
                a != 1000 || xs.stream().allMatch(x -> sorted(List.of(x)).contains(1)) || xs.stream().noneMatch(x -> sorted(List.of(x)).contains(1))
                a != 1000 || xs.stream().map(x -> sorted(List.of(x)).contains(1)).distinct().count() < 2
                a != 1000 || !((Tree) new Leaf(a) instanceof Leaf leaf && leaf.value() == a)
                a != 1000 || !new Leaf(a).equals(new Leaf(b))
                """);
    }

    @Test
    void samplesUseTheRealResults() {
        assertResults(
                "false in a sampled state",
                MEMBERS,
                """
                bits(a) == 0
                sorted(xs).equals(xs)
                new Fork(new Leaf(a), new Leaf(b)).depth() == 0
                """);
    }

    @Test
    void nullsFunctionsAndUnorderedListsAreUnsupported() {
        assertResults(
                "not supported",
                MEMBERS,
                """
                lookUp(a) != null
                Optional.ofNullable(lookUp(a)).isPresent()
                apply(() -> a) == a
                sorted(List.copyOf(Set.copyOf(xs))).isEmpty()
                """);
    }

    @Test
    void codeThatMayChangeAnArgumentIsUnsupported() {
        var bodies =
                """
                list.add(1);
                var alias = list; alias.clear();
                List<Integer> copy = new ArrayList<>(); copy = list; copy.clear();
                List<Integer> copy = new ArrayList<>(); (copy) = list; copy.clear();
                var nested = new ArrayList<>(List.of(list)); nested.getFirst().clear();
                list.subList(0, 0).add(1);
                list.listIterator().add(1);
                var it = list.iterator(); it.next(); it.remove();
                Collections.addAll(list, 1);
                Stream.of(1).forEach(list::add);
                Stream.of(list).forEach(List::clear);
                Stream.of(list).forEach(Collections::reverse);
                Stream.of(1).collect(Collectors.toCollection(() -> list));
                Stream.of(list).forEach(new Filler());
                Consumer<List<Integer>> filler = new Filler(); filler.accept(list);
                new Holder(list);
                var text = "" + new Printer(list);
                fill(list);
                """
                        .lines()
                        .toList();
        var members =
                new StringBuilder(
                        """
                        static void fill(List<Integer> list) { list.add(1); }
                        record Filler() implements Consumer<List<Integer>> { public void accept(List<Integer> list) { fill(list); } }
                        record Holder(List<Integer> list) { Holder { fill(list); } }
                        record Printer(List<Integer> list) { public String toString() { fill(list); return ""; } }
                        """);
        var uses = new StringBuilder();
        for (int i = 0; i < bodies.size(); i++) {
            members.append(
                    "@Opaque static void change%d(List<Integer> list) { %s }%n"
                            .formatted(i, bodies.get(i)));
            uses.append(
                    "var list = new ArrayList<>(xs); if (a == 1000) change%d(list); return list.equals(xs);%n"
                            .formatted(i));
        }
        assertResults(
                "not supported: opaque code that may have a side effect",
                members.toString(),
                uses.toString());
    }

    @Test
    void reportListsWhatIsHidden() {
        var source =
                withMembers(
                        edited(
                                TestModels.TOKEN_RING,
                                "if (!self.holds)",
                                "if (!self.holds || rests(at.index()))"),
                        "@Opaque static boolean rests(int index) { return (index & 4) != 0; }");
        var report = prove(source);
        assertProved(report);
        assertTrue(
                report.assumptions().stream().anyMatch(it -> it.contains("Ring.rests")),
                report::toString);
    }

    @Test
    void opaqueGuardProtectsNothing() {
        var source =
                withMembers(
                        edited(TestModels.TOKEN_RING, "if (!self.holds)", "if (!has(self))"),
                        "@Opaque static boolean has(Node node) { return node.holds; }");
        assertTrue(openObligationOf(source).startsWith("Pass preserves"));
    }
}
