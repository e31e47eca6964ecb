package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Tests `@Proof` and `@Theorem`.
@Tag("integration")
class ProofPlansTest {
    private static final String LEMMAS =
            "@Proof(of = NotHeldInFlight.class, uses = {OneHolder.class, OneToken.class}) @Proof(of"
                    + " = OneToken.class, uses = NotHeldInFlight.class)";
    private static final String FALSE_CLAIMS =
            """
            record Few(Bounds bounds) implements Invariant { public boolean holds() { return bounds.nodes < 1000; } }
            record NotMany(Bounds bounds) implements Invariant { public boolean holds() { return bounds.nodes <= 999; } }
            """;

    private static String ringWith(String annotations) {
        return withMembers(
                TestModels.TOKEN_RING, "@ProofOnly " + annotations + " interface Plans {}");
    }

    @Test
    void plannedAndAutomaticClaimsAreProvedTogether() {
        assertProved(prove(ringWith(LEMMAS)));
    }

    @Test
    void otherLemmasAreHiddenButSuggested() {
        var report = prove(ringWith("@Proof(of = OneHolder.class)"));
        var failure = report.findings().failures().getFirst();
        assertEquals("Take preserves OneHolder", failure.obligation().description());
        assertEquals(
                List.of("NotHeldInFlight"), failure.counterexample().orElseThrow().hiddenLemmas());
    }

    @Test
    void failedImplicationHasAState() {
        var report = prove(ringWith("@Proof(of = OneHolder.class, followsFrom = OneToken.class)"));
        var outcome = assertInstanceOf(ProofOutcome.NotInductive.class, report.outcome());
        assertEquals("OneHolder follows from its lemmas", outcome.obligation().description());
    }

    @Test
    void theoremSelectsTheClaims() {
        var report = prove(withMembers(ringWith("@Theorem(OneHolder.class)"), FALSE_CLAIMS));
        assertProved(report);
        assertEquals(List.of("OneHolder", "NotHeldInFlight", "OneToken"), report.provedClaims());
    }

    @Test
    void livenessClaimThatFixesAnotherValueDoesNotShareTheProof() {
        var source =
                withMembers(
                        ringWith("@Theorem(Pair.class)"),
                        """
                        @Proof(set = "nodes=2") record Pair(Bounds bounds) implements Invariant {
                            public boolean holds() { return bounds.nodes == 2; }
                        }
                        @Proof(set = "nodes=1") record Alone(Bounds bounds) implements Eventually {
                            public boolean holds() { return bounds.nodes == 1; }
                        }
                        """);
        var both = ProofRequest.DEFAULT.withProperties(List.of("Pair", "Alone"));

        var report = prove(source, ProofRequest.DEFAULT.withLiveness(true));
        var error = assertThrows(IllegalArgumentException.class, () -> prove(source, both));

        assertProved(report);
        assertEquals(
                "a liveness claim that needs other bounds, and thus a separate proof",
                report.omittedClaims().get("Alone"));
        var remainder =
                ProofRequest.DEFAULT.withLiveness(true).remainderAfter(report).orElseThrow();
        assertEquals(List.of("Alone"), remainder.propertyNames());
        assertEquals(Optional.empty(), remainder.remainderAfter(prove(source, remainder)));
        assertTrue(error.toString().contains("which fix nodes to another value"), error::toString);
    }

    @Test
    void automaticSearchDoesNotCloseACycle() {
        var source =
                withMembers(
                        ringWith(
                                "@Theorem(Few.class) @Proof(of = Few.class, followsFrom ="
                                        + " NotMany.class)"),
                        FALSE_CLAIMS);
        assertEquals("NotMany holds initially", openObligationOf(source));
    }

    @Test
    void claimThatFollowsFromADroppedLemmaIsDropped() {
        var source =
                withMembers(
                        ringWith(
                                "@Theorem(OneHolder.class) @Proof(of = Few.class, followsFrom ="
                                        + " NotMany.class)"),
                        FALSE_CLAIMS);
        assertEquals(Set.of("Few", "NotMany"), prove(source).droppedLemmas().keySet());
    }

    @Test
    void anyClockExceedsTheDomain() {
        var source =
                edited(
                        edited(
                                TestModels.TOKEN_RING,
                                "int nodes)",
                                "int nodes) { List<Long> times() { return List.of(0L); } } record"
                                        + " Unused()"),
                        "record Pass()",
                        "record Pass(@Now long time)");
        source = edited(source, "!self.holds", "!self.holds && time == 0");
        assertProved(prove(source));
        assertFalse(
                prove(
                                withMembers(
                                        source,
                                        "@ProofOnly @Theorem(value = {}, anyClock = true) interface"
                                                + " Plans {}"),
                                ProofRequest.DEFAULT.withCounterexampleSearch(false))
                        .isProved());
    }

    private static String withAddition(String own, String addition) {
        return withMembers(
                ringWith(own),
                "@ProofOnly "
                        + addition
                        + " record Added(At<Node> node) implements Invariant { public boolean"
                        + " holds() { return true; } }");
    }

    @Test
    void lemmaCannotChangeTheKindOfAProofOrMakeItCircular() {
        var implication = "@Proof(of = OneHolder.class, followsFrom = Added.class)";
        var mixed =
                assertThrows(
                        MistakeException.class,
                        () -> prove(withAddition("@Proof(of = OneHolder.class)", implication)));
        assertTrue(mixed.mistake().what().contains("two @Proof"), mixed::toString);

        var source =
                withAddition(
                        "@Proof(of = OneHolder.class, followsFrom = OneToken.class)",
                        implication + " @Proof(followsFrom = OneHolder.class)");
        var cycle = assertThrows(MistakeException.class, () -> prove(source));
        assertTrue(cycle.mistake().what().contains("circular"), cycle::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    circular       ; @Proof(of = OneHolder.class, followsFrom = OneHolder.class)
                    circular       ; @Proof(of = OneHolder.class, followsFrom = OneToken.class) @Proof(of = OneToken.class, followsFrom = OneHolder.class)
                    two @Proof     ; @Proof(of = OneHolder.class) @Proof(of = OneHolder.class)
                    be a lemma     ; @Proof(of = OneHolder.class, uses = SomeNodeHolds.class)
                    not a claim    ; @Proof(uses = OneToken.class)
                    followsFrom    ; @Proof(of = OneHolder.class, uses = OneToken.class, followsFrom = OneToken.class)
                    """)
    void malformedPlanIsRejected(String message, String annotations) {
        var error = assertThrows(MistakeException.class, () -> prove(ringWith(annotations)));
        assertTrue(error.mistake().what().contains(message), error::toString);
    }
}
