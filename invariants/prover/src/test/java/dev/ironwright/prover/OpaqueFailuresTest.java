package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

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

    private static final String COUNTER =
            """
            import dev.ironwright.protocols.*;
            public class Tally implements Protocol<Tally.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int limit) {}
                record Clerk(int count, int mark) {}
                @Opaque static int markOf(int n) { return BODY; }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Clerk.class, 1, _ -> Outcome.to(new Clerk(0, 0))).mayStop();
                }
                record Count(Bounds bounds) implements HostAction<Clerk> {
                    public Outcome<Clerk> step(Clerk self, Local at) {
                        if (self.count >= bounds.limit) return skip("is done");
                        return to(new Clerk(self.count + 1, markOf(self.count)));
                    }
                }
                record Within(At<Clerk> clerk, Bounds bounds) implements Invariant {
                    public boolean holds() { return clerk.state().count <= bounds.limit; }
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

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"the quick brown fox jumps over the lazy dog\".charAt(n)",
                "(new int[3 * 3 * 3 * 3])[n]",
                "1 / (n - 3 * 111)",
                "\"ab\".repeat(4).repeat(4).repeat(4).repeat(4).charAt(n)",
                "Byte.parseByte(Integer.toString(n))"
            })
    void lateExceptionIsAViolation(String body) {
        var outcome = prove(edited(COUNTER, "BODY", body)).outcome();

        var violation = assertInstanceOf(ProofOutcome.Violated.class, outcome, outcome::toString);
        assertInstanceOf(Verdict.Failed.class, violation.search().verdict());
    }

    @Tag("integration")
    @Test
    void exceptionInAnUnreachedStateIsAnObjectionUntilAnInvariantExcludesIt() {
        var source =
                edited(
                        edited(COUNTER, "BODY", "\"ab\".charAt(n)"),
                        "markOf(self.count)",
                        "markOf(self.mark) > 0 ? 1 - self.mark : self.mark");

        var report = prove(source);

        assertProved(report);
        assertTrue(
                report.findings().objections().toString().contains("IndexOutOfBounds"),
                report::toString);
        var unmarked =
                "record Unmarked(At<Clerk> it) implements Invariant { public boolean holds() {"
                        + " return it.state().mark == 0 || it.state().mark == 1; } }";
        var excluded = prove(withMembers(source, unmarked));
        assertProved(excluded);
        assertEquals(List.of(), excluded.findings().objections());
    }

    @Tag("integration")
    @Test
    void lateNullThatBreaksAClaimIsAViolation() {
        var lookup =
                "@Opaque static String nameOf(int n) { return n < 3 << 5 ? \"a\" : null; } static"
                        + " boolean isName(String s) { return s instanceof String name; }";
        var source =
                edited(
                        edited(COUNTER, "BODY", "0"),
                        "markOf(self.count)",
                        "isName(nameOf(self.count)) ? 0 : 1");

        var outcome =
                prove(withMembers(edited(source, "count <= bounds.limit", "mark == 0"), lookup))
                        .outcome();

        var violation = assertInstanceOf(ProofOutcome.Violated.class, outcome, outcome::toString);
        assertEquals("Within", violation.claimName().orElseThrow());
    }

    @Test
    void guardedCallIsProved() {
        assertProved(prove(edited(MODEL, "/*step*/", "if (at.index() < 2) lookUp(at.index());")));
    }
}
