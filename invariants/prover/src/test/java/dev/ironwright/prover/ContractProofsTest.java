package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests which contracts are proved, assumed and rejected, and which claims rest on them.
@Tag("integration")
class ContractProofsTest {
    private static final String CACHE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Cache implements Specification<Cache.Bounds> {
                record Bounds(@Default("1,2") List<Integer> keys) {}
                @Opaque record Store(List<Integer> items) {
                    static final Store EMPTY = new Store(List.of());
                    boolean isSorted() { return items.stream().sorted().toList().equals(items); }
                    boolean has(int key) { return Collections.binarySearch(items, key) >= 0; }
                    Store with(int key) { return new Store(Values.append(items, key).stream().distinct().sorted().toList()); }
                }
                record State(Store store, Set<Integer> added) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(Store.EMPTY, Set.of())); }
                record Add(int key) implements SharedAction<State> {
                    public Outcome<State> step(State s) { return to(new State(s.store.with(key), Values.plus(s.added, key))); }
                }
                @Proof record IsASet(State s, int key) implements Invariant {
                    public boolean holds() { return s.store.isSorted() && s.store.has(key) == s.added.contains(key); }
                }
                @Proof(followsFrom = IsASet.class) record IsSorted(State s, int key) implements Invariant {
                    public boolean holds() { return s.store.isSorted(); }
                }
                @Proof record OnlyKeys(State s, Bounds bounds) implements Invariant {
                    public boolean holds() { return bounds.keys.containsAll(s.added); }
                }
                record Empty(int key) implements Contract {
                    public boolean holds() { return Store.EMPTY.isSorted() && !Store.EMPTY.has(key); }
                }
                record With(Store store, int added, int key) implements Contract {
                    public boolean requires() { return store.isSorted(); }
                    public boolean holds() {
                        var next = store.with(added);
                        return next.isSorted() && next.has(key) == (key == added || store.has(key));
                    }
                }
            }
            """;

    /// `Small` is false after 100,000 steps, which no sample takes.
    private static final String COUNTER =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Counter implements Specification<Counter.Bounds> {
                record Bounds() {}
                record Item(int n) { Item { if (n >= 100_000) throw new IllegalArgumentException(); } }
                @Opaque static int greatest(List<Item> items) { return items.stream().mapToInt(Item::n).max().orElse(0); }
                @Opaque static int same(int n) { return n ^ 0; }
                @Opaque static int top() { return -1 >>> 1; }
                @Opaque static int count(Collection<Integer> all) { return all.size() ^ 0; }
                @Opaque static int length(List<Integer> all) { return all.size() ^ 0; }
                @Opaque static int next(int n) { return n < 100 ? n + 1 : 0; }
                @Opaque(arbitrary = true) static int any() { return 7; }
                @Opaque record Flag(boolean isSet) {}
                @Opaque sealed interface Shape { boolean isRound(); }
                record Disc(int radius) implements Shape { public boolean isRound() { return true; } }
                record State(int n, int last) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(0, 0)); }
                record Count() implements SharedAction<State> {
                    public Outcome<State> step(State s) {
                        return to(new State(s.n + 1, s.n < 100_000 ? greatest(List.of(new Item(s.n))) : 0));
                    }
                }
                record Small(State s) implements Invariant {
                    public boolean holds() { return s.n <= 100_000 && s.last < 100_000; }
                }
                record Greatest(List<Item> items) implements Contract {
                    public boolean holds() {
                        int result = greatest(items);
                        return result < 100_000 && items.stream().allMatch(it -> it.n <= result);
                    }
                }
            }
            """;

    private static final ProofRequest SOLVER_ONLY =
            ProofRequest.DEFAULT.withCounterexampleSearch(false);

    private static ProofReport prove(String source) {
        return TestModels.prove(source, SOLVER_ONLY);
    }

    private static String contract(String name, String components, String condition) {
        return "record %s(%s) implements Contract { public boolean holds() { return %s; } }"
                .formatted(name, components, condition);
    }

    private static void assertBroken(String problem, String source) {
        var broken = assertInstanceOf(ProofOutcome.BrokenContract.class, prove(source).outcome());
        assertTrue(broken.problem().startsWith(problem), broken::toString);
    }

    @Test
    void onlyTheClaimsThatRestOnTestedContractsAreConditional() {
        var report = prove(CACHE);

        assertEquals(new ProofOutcome.Proved(List.of("Empty", "With")), report.outcome());
        assertEquals(List.of("OnlyKeys"), report.unconditionalClaims());
        assertEquals(2, report.testedContractsOf("IsSorted").size());
    }

    @Test
    void bugThatTheTestsMissGetsOnlyTheConditionalStatus() {
        var report =
                prove(
                        edited(
                                CACHE,
                                "Store with(int key) {",
                                "Store with(int key) { if (key == 777777) return this;"));

        assertEquals("proved-assuming-contracts", report.outcome().label());
    }

    @Test
    void everyClaimRestsOnAContractThatKeepsAStepFromThrowing() {
        var source =
                edited(CACHE, "step(State s) {", "step(State s) { assert !Store.EMPTY.has(key);");

        var report = prove(source);

        assertEquals(
                List.of("Empty"),
                Values.map(report.testedContractsOf("OnlyKeys"), ContractUse::name));
    }

    @Test
    void livenessRestsOnTheContractsOfItsLemmas() {
        var source =
                withMembers(
                        CACHE,
                        "record Sorted(State s, int key) implements EventuallyAlways { public"
                                + " boolean holds() { return s.store.isSorted(); } }");

        var report = TestModels.prove(source, SOLVER_ONLY.withLiveness(true));

        assertEquals(2, report.testedContractsOf("Sorted").size(), report::toString);
    }

    @Tag("extended")
    @Test
    void namedContractIsHiddenFromOtherClaims() {
        var source =
                edited(
                        CACHE,
                        "@Proof record OnlyKeys",
                        "@Proof(contracts = With.class) record OnlyKeys");

        assertEquals("Add preserves IsASet", TestModels.openObligationOf(source));
    }

    @Tag("extended")
    @Test
    void theoremFixesBoundsAndMayOmitItsConditionalPart() {
        var source =
                edited(
                        CACHE,
                        "public class",
                        "@Theorem(value = Cache.OnlyKeys.class, assumingContracts ="
                                + " Cache.IsASet.class, set = \"keys=4\") public class");

        var strict = TestModels.prove(source, SOLVER_ONLY.withoutConditionalClaims());
        var whole = TestModels.prove(source, SOLVER_ONLY.withFixedBounds(Map.of("keys", "5")));

        TestModels.assertProved(strict);
        assertEquals(List.of("OnlyKeys"), strict.provedClaims());
        assertEquals(Map.of("keys", "4"), strict.findings().fixedBounds());
        assertEquals(List.of("IsASet", "OnlyKeys"), whole.provedClaims());
        assertEquals(List.of("keys = 5"), whole.parameters());
    }

    @Test
    void workOnOneLemmaAssumesContractsAndProvesNothing() {
        var report =
                TestModels.prove(
                        CACHE,
                        SOLVER_ONLY.withProperties(List.of("IsASet")).withAssumedLemmas(true));

        assertEquals(
                new ProofOutcome.Conditional(
                        List.of("IsASet"), List.of(), List.of("Empty", "With"), List.of()),
                report.outcome());
        assertEquals(List.of(), report.provedClaims());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    true                              ; is false for store=
                    key == 777777 && store.isSorted() ; is untested
                    store.isSorted() && 1 % key < 9   ; throws java.lang.ArithmeticException
                    """)
    void wrongPreconditionIsReported(String precondition, String problem) {
        assertBroken(
                problem,
                edited(
                        CACHE,
                        "requires() { return store.isSorted()",
                        "requires() { return " + precondition));
    }

    @Tag("extended")
    @Test
    void examplesSupplyRareValues() {
        var source =
                edited(
                        CACHE,
                        "Store with(int key) {",
                        "Store with(int key) { if (key == 777777) return this;");

        assertBroken(
                "is false",
                edited(
                        source,
                        "public boolean requires()",
                        "static List<?> examples() { return List.of(777777); } public boolean"
                                + " requires()"));
    }

    @Test
    void contractIsNotAssumedForACallThatDoesNotRun() {
        assertEquals("Count preserves Small", TestModels.openObligationOf(COUNTER));
        assertTrue(prove(edited(COUNTER, "s.n <= 100_000 && ", "")).isProved());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    int n             ; same(n) == n && n <= Integer.MAX_VALUE
                    long n            ; top() > 0 && n >= Long.MIN_VALUE
                    int n             ; n <= top()
                    int n             ; same(n) <= Integer.MAX_VALUE
                    int n             ; same(n) / 4 < 2_000_000_000
                    Flag f, int n     ; n <= top() || !f.equals(new Flag(f.isSet()))
                    List<Integer> all ; length(all) >= 0 && all.stream().allMatch(it -> it <= top())
                    Flag f            ; f.equals(new Flag(true)) || f.equals(new Flag(false))
                    """)
    void contractThatHoldsOnlyForFiniteTypesIsRejected(String components, String condition) {
        var contracts =
                contract("Finite", components, condition)
                        + contract("Same", "int n", "same(n) == n");

        var broken =
                assertInstanceOf(
                        ProofOutcome.BrokenContract.class,
                        prove(withMembers(COUNTER, contracts)).outcome());

        assertEquals("Finite", broken.contract().getSimpleName());
        assertTrue(broken.problem().startsWith("is contradictory"), broken::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    int n            ; any() == 7               ; stands for any value
                    Disc disc        ; disc.isRound()           ; implements an opaque interface
                    Optional<Disc> d ; d.isEmpty() || d.get().isRound() ; implements an opaque interface
                    Set<Integer> all ; count(all) == all.size() ; does not pass on
                    """)
    void contractThatSaysMoreThanItsTestsIsUnsupported(
            String components, String condition, String reason) {
        var outcome =
                prove(withMembers(COUNTER, contract("Wide", components, condition))).outcome();

        assertTrue(
                assertInstanceOf(ProofOutcome.Unsupported.class, outcome)
                        .construct()
                        .contains(reason),
                outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    int n  ; n << 1           ; f(n) == 2 * n
                    long n ; n << 1           ; f(n) == 2 * n
                    int n  ; n < 0 ? n : n & 0x3fff ; n * 1_000_000 == f(n) * 1_000_000
                    """)
    void overflowInAContractDoesNotHideThatItIsFalse(
            String component, String code, String condition) {
        var method = "@Opaque static long f(%s) { return %s; }".formatted(component, code);

        assertBroken(
                "is false for n=",
                withMembers(COUNTER, method + contract("Exact", component, condition)));
    }

    @Tag("extended")
    @Test
    void overflowInOpaqueCodeIsNotAFailure() {
        var source =
                edited(
                        wrappingCounter(),
                        "record Wraps",
                        "@Opaque static long f(long n) { return (n ^ 0) + 1; }"
                                + contract("Rises", "long n", "f(n) > n && f(f(n + 1)) == n + 3")
                                + "record Wraps");

        TestModels.assertProved(prove(source));
    }

    @Tag("extended")
    @Test
    void exampleOfAnotherTypeIsReported() {
        assertBroken(
                "has an example",
                edited(
                        CACHE,
                        "public boolean requires()",
                        "static List<?> examples() { return List.of(7L); } public boolean"
                                + " requires()"));
    }

    private static String wrappingCounter() {
        var source =
                edited(
                        COUNTER,
                        "s.n + 1, s.n < 100_000 ? greatest(List.of(new Item(s.n))) : 0",
                        "next(s.n), 0");
        return withMembers(source, contract("Wraps", "int n", "next(n) <= 100"));
    }

    @Tag("extended")
    @Test
    void contractOfSupportedCodeIsProvedAndNotAssumed() {
        var report = prove(wrappingCounter());

        TestModels.assertProved(report);
        assertEquals(
                List.of("Wraps"), Values.map(report.findings().contracts(), ContractUse::name));
        assertTrue(report.trustedParts().getLast().contains("library facts"));
    }

    @Test
    void solverFindsTheRareCollectionThatBreaksSupportedCode() {
        var method =
                "@Opaque static boolean has(Set<Integer> all, int n) { return all.contains(n =="
                        + " 4711 ? 0 : n); }";

        assertBroken(
                "is false for all=",
                withMembers(
                        COUNTER,
                        method
                                + contract(
                                        "Has",
                                        "Set<Integer> all, int n",
                                        "has(all, n) == all.contains(n)")));
    }

    @Tag("extended")
    @Test
    void codeWithAHugeFormulaIsOnlyTested() {
        var source =
                edited(
                        wrappingCounter(),
                        "return n < 100 ? n + 1 : 0;",
                        "n = n < 100 ? n + 1 : 0;".repeat(40) + "return n;");

        assertEquals(new ProofOutcome.Proved(List.of("Wraps")), prove(source).outcome());
    }

    @Test
    void solverFindsTheRareValueThatBreaksSupportedCode() {
        assertBroken(
                "is false for n=777777",
                edited(wrappingCounter(), "n < 100 ?", "n < 100 || n == 777777 ?"));
    }

    @Test
    void sourceThatDiffersFromTheCompiledCodeProvesNothing() {
        var compiled = TestModels.load(wrappingCounter());
        var other = TestModels.load(edited(wrappingCounter(), "n + 1 : 0", "n + 1 : 1"));
        var mixed =
                new Loaded(
                        compiled.name(),
                        compiled.model(),
                        other.sources(),
                        Optional.empty(),
                        List.of());

        var report = Prover.prove(mixed, SOLVER_ONLY, new Control(), _ -> {});

        assertEquals(new ProofOutcome.Proved(List.of("Wraps")), report.outcome());
    }

    /// The columns are a type, a value of it that throws at the 100,000th step, and a true
    /// statement about every such value.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    List<Integer> ~ Values.append(Collections.nCopies(Math.min(3, 99_999 - s.n), 0), 7) ~ all.isEmpty() || all.size() > 0
                    Map<Integer, Integer> ~ Map.of(s.n, 1, 100_000, 2) ~ all.size() < 2 || all.keySet().stream().anyMatch(it -> it != 100_000)
                    List<Integer> ~ Values.concat(List.of(7), List.<Integer>of()).subList(0, s.n < 100_000 ? 1 : 2) ~ all.size() < 2 || all.contains(all.get(1))
                    """)
    void trueContractSaysNothingOfACallThatDoesNotRun(String type, String value, String fact) {
        var source =
                withMembers(
                        edited(COUNTER, "greatest(List.of(new Item(s.n)))", "zero(" + value + ")"),
                        "@Opaque static int zero(%s all) { return 0; }".formatted(type)
                                + contract(
                                        "Zero", type + " all", "zero(all) == 0 && (" + fact + ")"));

        assertEquals("Count preserves Small", TestModels.openObligationOf(source));
        TestModels.assertProved(prove(edited(source, "s.n <= 100_000 && ", "")));
    }

    @Test
    void livenessProofAssumesNoContractForAValueThatAConstructorRejects() {
        var source =
                withMembers(
                        COUNTER,
                        """
                        @Proof record StaysSmall(State s) implements Settles {
                            public boolean from() { return true; }
                            public boolean to() { return s.n < 100_000 && greatest(List.of(new Item(s.n))) < 100_000; }
                        }
                        """);

        var report = TestModels.prove(source, SOLVER_ONLY.withProperties(List.of("StaysSmall")));

        assertEquals(
                "it was not shown that its lemmas imply it",
                report.findings().livenessFailure().orElseThrow().problem());
    }
}
