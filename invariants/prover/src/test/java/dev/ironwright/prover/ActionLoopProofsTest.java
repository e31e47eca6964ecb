package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Optional;

/// Tests loops with invariants in actions, and the explanations of their failed proofs.
@Tag("integration")
class ActionLoopProofsTest {
    /// The loop is in line 13. No sample has a key of 1000.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Tally implements Protocol<Tally.Bounds> {
                record Bounds(@Default("2") @Range(min = 0) int rounds, @Default("0") int key) {}
                record Node(int total, boolean done) {}
                record Note(int value) implements Message {}
                record Add(Bounds bounds) implements ReadInbox<Node, Note> {
                    public Outcome<Node> step(Node self, Inbox<Note> in, Local at) {
                        if (self.done) return skip("is done");
                        int n = bounds.rounds;
                        int total = self.total;
                        var move = to(self);
                        LOOP
                        return to(new Node(total, true));
                    }
                }
                record Safe(At<Node> node) implements Invariant {
                    public boolean holds() { return node.state().total > -9 && node.state().total >= 0; }
                }
                record Positive(Packet<Note> note) implements Invariant {
                    public boolean holds() { return note.message().value > 0; }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, at -> Outcome.to(new Node(0, false))
                            .send(at.self(), new Note(3)).send(at.self(), new Note(1)).send(at.self(), new Note(2)))
                            .weaklyFair(Add.class).mayStop();
                }
            }
            """;

    private static final String SUM =
            "for (int i = 0; i < n; i++) { assert total >= 0; total += i; }";

    private static final String TWICE =
            """
            static int twice(int n) {
                int sum = 0;
                for (int i = 0; i < n; i++) { assert sum == 2 * i; sum += 2; }
                return sum;
            }
            """;

    private static final ProofRequest WITHOUT_SEARCHES =
            ProofRequest.DEFAULT.withCounterexampleSearch(false);

    private static String modelWith(String loop) {
        return edited(MODEL, "LOOP", loop);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for (var it : in) { assert total >= 0; total += it.message().value; }",
                "for (var it : in) { assert true; total = it.message().value; }",
                "Note best = null; for (var it : in) { assert best == null || best.value > 0; if"
                    + " (best == null || it.message().value > best.value) best = it.message(); } if"
                    + " (best != null) total = best.value;",
                "for (int i = 0; i < n; i++) { assert total >= 0; total += 2; move ="
                    + " move.send(at.self(), new Note(total)); if (total > 6) break; } if (n > 0)"
                    + " return move;"
            })
    void loopsOverAnInboxFromNullAndWithSendsAreProved(String loop) {
        assertProved(prove(modelWith(loop), WITHOUT_SEARCHES));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    runs without errors ~ int i = 0; while (i < n) { assert i <= 1000; if (i != 1000) i++; }
                    runs without errors ~ for (int i = 0; i < n; i++) { assert total >= 0; total += 2; if (i == 1000 && n > 2000) throw new IllegalStateException(); }
                    preserves Safe ~ for (int i = 0; i < n; i++) { assert total >= 0; total += 2; if (i == 1000) { total = -1; break; } }
                    preserves Safe ~ for (int i = 0; i < n; i++) { assert total >= 0; total = i > 1000 && i == n - 1 ? -1 : total + 2; }
                    preserves Safe ~ if (bounds.key == 1000) for (int it : Set.of(-1, 1)) { assert true; total = it; }
                    preserves Positive ~ for (int i = 0; i < n; i++) { assert total >= 0; total += 2; move = move.send(at.self(), new Note(i == 1000 && n > 2000 ? 0 : total)); } if (n > 0) return move;
                    runs without errors ~ var host = at.self(); for (int i = 0; i < n; i++) { assert true; if (i == 1000) return move.send(host, new Note(1)); host = HostId.of(Node.class, i); }
                    """)
    void bugThatNoSampleReachesLeavesAnObligationOpen(String obligation, String loop) {
        assertEquals("Add " + obligation, openObligationOf(modelWith(loop)));
    }

    @Test
    void everyRejectionThatAnInvariantAvoidsSuggestsOne() {
        var loops =
                """
                for (int i = 0; i < n; i++) total += i;
                for (int i = 0; i < n; i++) total = i;
                for (int i = 0; i < n; i += 2) {}
                for (int i = 0; i < n; i++) n--;
                while (total != n) total++;
                do { total++; } while (total < n);
                for (var it : in) { total = it.message().value; break; }
                """;
        var rejections = prove(modelWith(loops)).findings().unsupported();

        assertEquals(loops.lines().count(), rejections.size(), rejections::toString);
        rejections.forEach(it ->
                assertTrue(it.remedy().orElseThrow().contains("with an assert"), it::toString));
    }

    @Test
    void searchEvaluatesTheAssertions() {
        var report = prove(modelWith(edited(SUM, ">= 0", "> 0")));

        var violation = assertInstanceOf(ProofOutcome.Violated.class, report.outcome());
        assertEquals("Add runs without errors", violation.obligation().description());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    true ~ `bounds.key != 1000` (Tally.java:13) holds before the loop ~ for (int i = 0; i < n; i++) { assert total >= 0 && bounds.key != 1000; total += i; }
                    true ~ `node.state().total >= 0` (Tally.java:18) holds ~ if (bounds.key == 1000) total = -1;
                    false ~ `x != 3` (Tally.java:13) is preserved by the loop (Tally.java:13) ~ int x = 0; for (int i = 0; i < n; i++) { assert x >= 0 && x != 3; x += 2; }
                    false ~ `node.state().total >= 0` (Tally.java:18) holds ~ for (int i = 0; i < n; i++) { assert total > -5; total += i; }
                    false ~ the loop (Tally.java:13) ends ~ boolean odd = false; while (total < n) { assert total >= 0; if (odd) total++; odd = !odd; }
                    """)
    void failureNamesItsCheckAndAState(boolean isReal, String check, String loop) {
        var failures = prove(modelWith(loop)).findings().failures();

        failures.forEach(it -> assertEquals(Optional.of(check), it.failedCheck()));
        var failure = failures.getLast();
        assertEquals(isReal, failure.counterexample().orElseThrow().isConfirmed());
        assertEquals(
                loop.contains("assert") ? List.of("Tally.java:13") : List.of(), failure.loops());
    }

    @Test
    void loopOfAClaimHasOtherValuesAfterAStep() {
        var claim =
                """
                record Small(At<Node> node) implements Invariant {
                    public boolean holds() { return twice(node.state().total) < 10; }
                }
                """;
        var source = withMembers(modelWith("if (bounds.key == 1000) total = 4;"), TWICE + claim);

        assertProved(prove(source, WITHOUT_SEARCHES));
        assertEquals(
                "Add preserves Small", openObligationOf(edited(source, "total = 4", "total = 5")));
    }

    @Test
    void livenessProofEvaluatesALoopInEachState() {
        var claim =
                """
                record Grows(At<Node> node) implements Eventually {
                    public boolean holds() { return twice(node.state().total) >= 2; }
                }
                record DoneIsPositive(At<Node> node, Bounds bounds) implements Invariant {
                    public boolean holds() { return !node.state().done || node.state().total >= GAIN; }
                }
                """;
        var source = withMembers(modelWith(SUM + "total += GAIN;"), TWICE + claim);
        var request = WITHOUT_SEARCHES.withLiveness(true);

        assertProved(prove(edited(source, "GAIN", "1"), request));
        var stalled = prove(edited(source, "GAIN", "(bounds.key == 1000 ? 0 : 1)"), request);
        assertEquals("Grows", stalled.findings().livenessFailure().orElseThrow().claim());
    }

    @Test
    void loopIsRejectedWhereNoObligationChecksItsInvariant() {
        var claims =
                """
                @Assumed("It grows.") record Grown(At<Node> node) implements EventuallyAlways {
                    public boolean holds() { return twice(node.state().total) >= 2; }
                }
                @Proof(uses = Grown.class) record Grows(At<Node> node) implements EventuallyAlways {
                    public boolean holds() { return node.state().total >= 1; }
                }
                """;
        var source = withMembers(modelWith("total++;"), TWICE + claims);

        assertRejected("in the assumption Grown", source);
        assertRejected(
                "in the bounds or the setup",
                edited(source, "Node.class, 1,", "Node.class, 1 + twice(bounds.rounds),"));
    }

    private static void assertRejected(String place, String source) {
        var outcome = prove(source, WITHOUT_SEARCHES.withLiveness(true)).outcome();
        var construct = assertInstanceOf(ProofOutcome.Unsupported.class, outcome).construct();
        assertTrue(construct.endsWith(place), construct);
    }
}
