package dev.ironwright.invariants.prover;

import static dev.ironwright.invariants.prover.TestModels.assertProved;
import static dev.ironwright.invariants.prover.TestModels.edited;
import static dev.ironwright.invariants.prover.TestModels.prove;
import static dev.ironwright.invariants.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests opaque code that throws, but not at the default bounds.
class OpaqueFailuresTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Racks implements Protocol<Racks.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes) {}
                record Node(int level) {}
                @Opaque static void lookUp(int index) { var rack = "a,b".split(",")[index]; }
                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, bounds.nodes, at -> { /*start*/ return Outcome.to(new Node(0)); })
                        .weaklyFairWhen(Rise.class, (_, _) -> { /*fairness*/ return true; });
                }
                record Rise() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        /*step*/
                        return self.level >= 3 ? skip("is up") : to(new Node(self.level + 1));
                    }
                }
                record Safe(At<Node> node) implements Invariant {
                    public boolean holds() { /*claim*/ return node.state().level >= 0; }
                }
                record Rises(At<Node> node) implements Eventually {
                    public boolean holds() { /*goal*/ return node.state().level >= 3; }
                }
            }
            """;

    private static String lookingUp(String site, String index) {
        return edited(MODEL, "/*" + site + "*/", "lookUp(" + index + ");");
    }

    private static void assertRejected(ProofReport report) {
        var outcome = assertInstanceOf(ProofOutcome.Unsupported.class, report.outcome());
        assertTrue(outcome.construct().contains("IndexOutOfBounds"), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"start, at.index()", "step, at.index()", "claim, node.id().index()"})
    void reachableExceptionIsAViolation(String site, String index) {
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Violated.class, prove(lookingUp(site, index)).outcome());
        var error = assertInstanceOf(Verdict.Failed.class, outcome.search().verdict()).mistake();
        assertTrue(error.what().contains("IndexOutOfBounds"), error::toString);
    }

    @ParameterizedTest
    @CsvSource({"goal, node.id().index()", "fairness, bounds.nodes - 1"})
    void exceptionPreventsALivenessProof(String site, String index) {
        assertRejected(prove(lookingUp(site, index), ProofRequest.DEFAULT.withLiveness(true)));
    }

    @Test
    void exceptionBeyondAConstraintPreventsTheProof() {
        assertRejected(
                prove(
                        withMembers(
                                lookingUp("step", "self.level"),
                                """
                                record Low(At<Node> node) implements Constraint {
                                    public boolean holds() { return node.state().level < 1; }
                                }
                                """)));
    }

    @Test
    void guardedCallIsProved() {
        assertProved(prove(edited(MODEL, "/*step*/", "if (at.index() < 2) lookUp(at.index());")));
    }
}
