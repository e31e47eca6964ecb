package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests the verdicts and the explanations for contracts that are not proved.
@Tag("integration")
class FailedContractsTest {
    private static final String PEAK =
            """
            @Opaque static int peak(List<Integer> all) { int best = 0; for (int it : all) best = it > best ? it + 1 : best; return best; }
            @Proof record Peak(List<Integer> all) implements Contract {
                boolean invariant(int best, List<Integer> visited) { return best >= 0 && visited.stream().allMatch(it -> it <= best); }
                public boolean holds() { int peak = peak(all); return peak >= 0 && all.stream().allMatch(it -> it <= peak); }
            }
            """;

    private static ProofReport prove(String members) {
        var source = ContractAttempts.modelWith(members);
        return TestModels.prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false));
    }

    private static void assertUnproved(String reason, String members) {
        var outcome = prove(members).outcome();
        assertEquals("unknown", outcome.label(), outcome::toString);
        assertTrue(
                ((ProofOutcome.UnprovedContract) outcome).reason().contains(reason),
                outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    best >= 0  ~ best >= 1 ~ `best >= 1` (M.java:5) holds before the loop
                    best >= 0  ~ best == 0 ~ `best == 0` (M.java:5) is preserved by the loop (M.java:3), for example for all=[
                    it <= best ~ true      ~ `all.stream().allMatch(it -> it <= peak)` (M.java:6) holds
                    it + 1     ~ it ^ 0    ~ does not support
                    """)
    void failedProofNamesTheInvariantOrTheConjunct(String right, String wrong, String reason) {
        assertUnproved(reason, TestModels.edited(PEAK, right, wrong));
    }

    @Test
    void failedProofNamesRecursionThatDoesNotDescend() {
        assertUnproved(
                "`up` (M.java:3) calls itself only with smaller arguments",
                """
                @Opaque static int up(int n) { return n == 3 ? up(n + 1) : 0; }
                @Proof claim Zero(int n) { up(4) == 0 && up(n) == 0 }
                """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Box box            ~ box.n() < 3 || box.n() > 1 && isUsual(box.n()) ~ box=Box[n=777777
                    Box box            ~ box.all().stream().allMatch(it -> isUsual(it)) ~ 777777]
                    Shape shape        ~ isUsual(shape.size())                          ~ shape=Disc[size=777777]
                    """)
    void solverFindsRareOpaqueValues(String components, String condition, String input) {
        var outcome =
                prove(
                                """
                                @Opaque static boolean isUsual(int n) { return n != 777777; }
                                @Opaque record Box(int n, Set<Integer> all) {}
                                @Opaque sealed interface Shape { int size(); }
                                record Disc(int size) implements Shape {}
                                record Dot() implements Shape { public int size() { return 0; } }
                                claim Usual(%s) { %s }
                                """
                                        .formatted(components, condition))
                        .outcome();

        assertTrue(
                outcome instanceof ProofOutcome.BrokenContract it
                        && it.problem().contains(input)
                        && it.remedy().contains("isUsual("),
                outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    visited ~ seen                           ~ applies to no loop
                    @Proof  ~ @Proof(hides = "peek")         ~ hides peek, which is not a method
                    @Proof  ~ @Proof(uses = Small.class)     ~ does not fit a contract
                    @Proof  ~ @Proof(contracts = Small.class) ~ Small is not a contract
                    @Proof  ~ @Proof(of = Small.class, hides = "peak") ~ only the @Proof of a contract
                    @Proof  ~ @Proof(contracts = Peak.class) ~ circular: Peak follows from Peak
                    """)
    void malformedProofIsAnError(String right, String wrong, String problem) {
        var error =
                assertThrows(
                        MistakeException.class, () -> prove(TestModels.edited(PEAK, right, wrong)));

        assertTrue(error.mistake().what().contains(problem), error::toString);
    }

    @Test
    void lemmaOfAContractStaysVisibleToClaims() {
        TestModels.assertProved(
                prove(
                        """
                        @Opaque static int one(int n) { return 1; }
                        claim One(int n) { one(n) == 1 }
                        @Proof(contracts = One.class) claim Positive(int n) { one(n) > 0 }
                        record Uses(State s) implements Invariant { public boolean holds() { return one(s.n) == 1; } }
                        """));
    }

    @Tag("extended")
    @Test
    void recursionUpToAnArgumentSuggestsInduction() {
        var members =
                """
                @Opaque static int twice(int n) { return n <= 0 ? 0 : twice(n - 1) + 2; }
                claim Grows(int n) { twice(n) >= n }
                """;

        var outcome = prove(members).outcome();

        assertTrue(
                outcome instanceof ProofOutcome.BrokenContract it
                        && it.problem().contains("StackOverflowError")
                        && it.remedy().contains("byInduction"),
                outcome::toString);
        assertUnproved("byInduction", members.replace("claim", "@Proof claim"));
    }

    @Tag("extended")
    @Test
    void loopUpToAnArgumentIsTestedAndSuggestsAnInvariant() {
        var report =
                prove(
                        """
                        @Opaque static int spin(int n) { int x = 0; for (int i = 0; i < n; i++) x = 1 - x; return x; }
                        claim IsBit(int n) { spin(n) <= 1 }
                        record Uses(State s) implements Invariant { public boolean holds() { return spin(s.n) <= 1; } }
                        """);

        var reason = report.testedContractsOf("Uses").getFirst().whyNotProved().orElseThrow();
        assertTrue(reason.contains("the loop at M.java:3 only by its invariants"), reason);
    }

    @Test
    void twoContractsCannotProveEachOther() {
        var members =
                """
                @Opaque static int f(int n) { return n == 777777 ? n ^ 1 : 0; }
                @Proof(contracts = B.class) claim A(int n) { f(n) == 0 }
                @Proof(contracts = A.class) claim B(int n) { f(n) == 0 }
                """;

        var error = assertThrows(MistakeException.class, () -> prove(members));

        assertEquals(
                "the argument is circular: A follows from B follows from A",
                error.mistake().what());
    }

    @Test
    void claimRestsOnTheTestedLemmaOfAProvedContract() {
        var report =
                prove(
                        """
                        @Opaque static int low(int n) { return n ^ n; }
                        @Opaque static int one(int n) { return low(n) + 1; }
                        claim Low(int n) { low(n) == 0 }
                        @Proof(contracts = Low.class) claim One(int n) { one(n) == 1 }
                        record Uses(State s) implements Invariant { public boolean holds() { return one(s.n) == 1; } }
                        """);

        assertEquals(new ProofOutcome.Proved(List.of("Low")), report.outcome());
    }

    @Test
    void constructorThatMakesATypeFiniteProvesNoClaim() {
        var outcome =
                prove(
                                """
                                @Opaque record Bit(int n) { Bit { if (n < 0 || n > 1) throw new IllegalArgumentException(); } }
                                claim Two(Bit bit) { bit.equals(new Bit(0)) || bit.equals(new Bit(1)) }
                                """)
                        .outcome();

        assertTrue(
                outcome instanceof ProofOutcome.BrokenContract it
                        && it.problem().startsWith("is contradictory"),
                outcome::toString);
    }

    @Test
    void undefinedCodeMayStoreNull() {
        assertUnproved(
                "may contain null",
                """
                @Opaque record Box(String text) { boolean isSet() { return text != null; } }
                @Opaque static Box make(int n) { return new Box(n == 777777 ? null : "a"); }
                @Proof claim IsSet(int n) { make(n).isSet() }
                """);
    }
}
