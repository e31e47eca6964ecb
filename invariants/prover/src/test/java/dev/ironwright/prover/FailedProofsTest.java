package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.solver.Answer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// Tests what a failed proof reports besides its outcome.
@Tag("integration")
class FailedProofsTest {
    /// No `Note` is ever sent, but no invariant states that.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Alarm implements Protocol<Alarm.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int nodes, @Default("0") int key) {}
                enum Colour { RED, GREEN }
                sealed interface Mode {}
                record Idle() implements Mode {}
                record Busy(String job, Colour colour) implements Mode {}
                record Node(boolean armed, boolean rings, Mode mode, Map<HostId, List<Long>> logs, Set<HostId> votes)
                        implements Copyable<Node> {}
                record Note(Optional<HostId> about) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes(),
                            at -> Outcome.to(new Node(false, false, new Idle(), Map.of(), Set.of())));
                }
                record Work(HostId node) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (!self.rings) return skip("is quiet");
                        return to(self).send(node, new Note(Optional.of(node)));
                    }
                }
                record Ring(Bounds bounds) implements Receive<Node, Note> {
                    public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                        var busy = new Node(true, false, new Busy("a", Colour.RED), Map.of(at.self(), List.of(1L)), Set.of(at.self()));
                        return to(busy.with(Node::rings, CONDITION));
                    }
                }
                record Quiet(At<Node> node) implements Invariant {
                    public boolean holds() { return !node.state().rings; }
                }
            }
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "self.mode.equals(new Busy(\"b\", Colour.GREEN))",
                "self.logs.getOrDefault(in.source(), List.of()).indexOf(1L) == 0",
                "self.votes.size() == 2 && in.message().about.isPresent()",
                "self.armed && bounds.key == 1000"
            })
    void solversCounterexampleIsConfirmedByTheCompiledModel(String condition) {
        var report = prove(edited(MODEL, "CONDITION", condition));
        assertInstanceOf(ProofOutcome.NotInductive.class, report.outcome());
        var failure = Iterables.getOnlyElement(report.findings().failures());
        assertEquals(Answer.SAT, failure.answer());
        assertTrue(failure.breaksClaim(), failure::toString);
        assertEquals(1, failure.counterexample().orElseThrow().trace().initial().network().size());
    }

    @Tag("extended")
    @Test
    void allOpenObligationsAreListed() {
        var source =
                withMembers(
                        edited(MODEL, "CONDITION", "in.message().about.get().index() == 0"),
                        """
                        record Unarmed(At<Node> node) implements Invariant {
                            public boolean holds() { return !node.state().armed; }
                        }
                        """);
        var failures = prove(source).findings().failures();
        assertEquals(
                List.of(
                        "Ring preserves Quiet",
                        "Ring preserves Unarmed",
                        "Ring runs without errors"),
                Values.map(failures, it -> it.obligation().description()));
        assertEquals(
                List.of(true, true, false),
                Values.map(failures, ProofFindings.Failure::breaksClaim));
        var error = failures.getLast().counterexample().orElseThrow().error().orElseThrow();
        assertEquals(Mistake.Kind.STEP_THREW, error.kind());
    }

    /// Java stops at the first element, so it never divides by zero.
    @Tag("extended")
    @Test
    void counterexampleThatJavaDoesNotConfirmLeavesTheVerdictUnknown() {
        var report =
                prove(
                        edited(
                                MODEL,
                                "CONDITION",
                                "List.of(1, 0).stream().noneMatch(n -> 1 % n == 0)"));
        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertFalse(
                report.findings()
                        .failures()
                        .getFirst()
                        .counterexample()
                        .orElseThrow()
                        .isConfirmed());
    }

    @Test
    void boundsOfTheSolversCounterexampleAreSearchedForAViolation() {
        var source =
                edited(
                        edited(MODEL, "CONDITION", "bounds.key == 1000"),
                        "if (!self.rings)",
                        "if (self.armed)");
        var outcome = assertInstanceOf(ProofOutcome.Violated.class, prove(source).outcome());
        assertEquals("Bounds[nodes=1, key=1000]", outcome.search().instance().bounds().toString());
    }

    @Tag("extended")
    @Test
    void allUnsupportedConstructsAreListed() {
        var source =
                edited(
                        MODEL,
                        "CONDITION",
                        "(bounds.key & 1) == 1 && self.votes.stream().peek(_ -> {}).count() > 0");
        source =
                edited(
                        source,
                        "new Setup()",
                        "new Setup().faults(new Faults().drops(new Faults().drops()))");
        source =
                edited(
                        source,
                        "if (!self.rings)",
                        "while (self.armed) {} if (self.hashCode() > 0)");
        source = edited(source, "Optional<HostId> about", "List<HostId> about");
        source = edited(source, "Optional.of(node)", "List.of(node)");
        source =
                edited(
                        source,
                        "!node.state().rings",
                        "node.id().index() / node.state().votes.size() > 0");
        var constructs =
                prove(source).findings().unsupported().stream()
                        .map(it -> it.line() + " " + it.construct())
                        .sorted();
        assertEquals(
                List.of(
                        "15 the method Faults.drops",
                        "20 a hash code",
                        "20 a while loop that does not count by one up to a limit",
                        "27 the bit operation \"and\"",
                        "27 the method Stream.peek",
                        "31 a division by anything but a positive constant"),
                constructs.toList());
    }
}
