package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.TOKEN_RING;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.validation.ModelSizes;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests the conditions that a proof states, and the short check that precedes it.
@Tag("integration")
class ProofScopeTest {
    /// Returns the token ring with more bounds, and with this body of their constructor.
    private static String withConstructor(String body) {
        return edited(
                TOKEN_RING,
                "int nodes) {}",
                "int nodes, @Default(\"0\") @Range(min = 0) int faulty, @Default(\"1\")"
                        + " List<Integer> ids) { Bounds { "
                        + body.replace("REJECT", "throw new IllegalArgumentException();")
                        + " } }");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            textBlock =
                    """
                    if (nodes <= 3 * faulty) REJECT @ nodes > 3 * faulty
                    if (nodes > 4) REJECT if (faulty > (nodes - 1) / 2) REJECT @ nodes <= 4; faulty <= (nodes - 1) / 2
                    if (nodes % 2 == 0 && ids.size() > 1) REJECT @ (nodes % 2 != 0 || ids.size() <= 1)
                    if (ids.contains(7)) REJECT @ bounds that pass the checks at Ring.java:5
                    nodes = Math.min(nodes, 4); @ nodes as its constructor changes it
                    """)
    void parametersStateWhatTheConstructorImposes(String body, String conditions) {
        var report = prove(withConstructor(body));
        assertProved(report);
        assertEquals(
                "nodes >= 1; faulty >= 0; any ids; " + conditions,
                String.join("; ", report.parameters()));
    }

    @Test
    void boundsChangeTogetherWhereTheConstructorRequiresIt() {
        var model = TestModels.load(withConstructor("if (nodes != 3 * faulty + 3) REJECT"));
        var sizes =
                TranslatedModel.sizesOf(
                                model, ProofRequest.DEFAULT, Prover.modelWithProofOnlyClaims(model))
                        .nearby();
        var descriptions = Values.map(sizes, ModelSizes.SizedInstance::description);
        assertTrue(descriptions.contains("nodes=6 faulty=1 ids=1"), descriptions::toString);
    }

    @Test
    void overflowAtTheDefaultBoundsIsAViolation() {
        var source =
                edited(
                        TOKEN_RING,
                        "to(new Node(true))",
                        "to(new Node(Integer.MAX_VALUE + at.index() > 0))");
        var outcome = assertInstanceOf(ProofOutcome.Violated.class, prove(source).outcome());
        assertInstanceOf(Verdict.Failed.class, outcome.search().verdict());
        assertEquals("Take runs without errors", outcome.obligation().description());
    }

    @Test
    void answerToAMessageWithAnOptionalIsProvedNotToFail() {
        assertProved(
                prove(
                        withMembers(
                                TOKEN_RING,
                                """
                                record Hint(Optional<Integer> value) implements Message {}
                                record Answer() implements Receive<Node, Hint> {
                                    public Outcome<Node> step(Node self, Packet<Hint> in, Local at) {
                                        return to(self).send(in.source(), new Hint(Optional.empty()));
                                    }
                                }
                                """)));
    }

    @Test
    void assumedLemmasNeverGiveAProof() {
        var source = edited(TOKEN_RING, "return a.equals(b); }", "return true; }");
        var request = ProofRequest.DEFAULT.withAssumedLemmas(true);
        var report = prove(source, request.withProperties(List.of("OneHolder")));
        assertEquals(
                new ProofOutcome.Conditional(
                        List.of("OneHolder"), List.of("NotHeldInFlight", "OneToken")),
                report.outcome());
        assertEquals(List.of(), report.provedClaims());
        assertInstanceOf(
                ProofOutcome.NotInductive.class,
                prove(source, request.withProperties(List.of("NotHeldInFlight"))).outcome());
    }

    @Test
    void libraryCallThatRejectsBoundsQualifiesTheTheorem() {
        var report =
                prove(
                        edited(
                                TOKEN_RING,
                                "bounds.nodes(), at",
                                "List.of(1, 1, 2, 3).get(bounds.nodes()), at"));
        assertProved(report);
        assertEquals(
                List.of("nodes >= 1", "bounds for which the setup does not throw"),
                report.parameters());
    }

    @Test
    void claimThatTheCheckerRejectsIsAModellingError() {
        var source =
                withMembers(
                        edited(TOKEN_RING, "new Setup()", "new Setup().shared(Mode.ON)"),
                        """
                        enum Mode { ON, OFF }
                        record IsOn(Mode current) implements Invariant {
                            public boolean holds() { return current == Mode.ON; }
                        }
                        """);
        var error = assertThrows(MistakeException.class, () -> prove(source));
        assertTrue(error.mistake().what().contains("which no action uses"), error::toString);
    }
}
