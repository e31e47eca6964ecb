package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Proofs of a model with two ghosts. One reads the acting host, and the other has a `History`.
@Tag("integration")
class GhostProofsTest {
    private static final String TWO =
            """
            import dev.ironwright.protocols.*;
            import dev.ironwright.protocols.history.*;
            import java.util.*;
            public final class Two implements Protocol<Two.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes) {}
                record Node(int n) {}
                record Other(boolean b) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes, _ -> Outcome.to(new Node(0)))
                        .hosts(Other.class, 1, _ -> Outcome.to(new Other(false)))
                        .ghost(new Highest(0)).ghost(new Calls(History.of(bounds.nodes), 0)).mayStop();
                }
                record Raise() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return self.n < 3 ? to(new Node(self.n + 1)) : skip("top"); }
                }
                record Flip() implements HostAction<Other> {
                    public Outcome<Other> step(Other self, Local at) { return to(new Other(true)); }
                }
                record Highest(int n) implements HostGhost<Highest, Node> {
                    public Highest after(HostStep step, Change<Node> host) { return new Highest(Math.max(n, host.after().n)); }
                }
                record Calls(History history, int count) implements Ghost<Calls> {
                    public Calls after(HostStep step) {
                        if (!(step.action() instanceof Raise)) return this;
                        int i = step.host().index();
                        return new Calls(history.invoked(i, new Register.Write(1)).returned(i, Sequential.Done.DONE), count + 1);
                    }
                }
                record Bounded(At<Node> node, Highest highest) implements Invariant {
                    public boolean holds() { return node.state().n <= highest.n; }
                }
                record Counted(At<Node> node, Calls calls) implements Invariant {
                    public boolean holds() { return node.state().n <= calls.count; }
                }
                record Grows(Change<Highest> highest) implements StepInvariant {
                    public boolean holds() { return highest.before().n <= highest.after().n; }
                }
                record Lin(Calls calls) implements Linearizable {
                    public History history() { return calls.history; }
                    public Register specification() { return new Register(0); }
                }
            }
            """;

    private static ProofRequest requesting(String... claims) {
        return ProofRequest.DEFAULT.withProperties(List.of(claims));
    }

    @Test
    void claimsAboutBothGhostsAreProvedDespiteTheHistory() {
        assertProved(prove(TWO, requesting("Bounded", "Grows", "Counted")));
    }

    @Test
    void ghostThatReadsTheOldStateIsNotTakenForOneThatReadsTheNew() {
        var report = prove(edited(TWO, "host.after().n", "host.before().n"), requesting("Bounded"));
        assertInstanceOf(ProofOutcome.Violated.class, report.outcome());
    }

    @Test
    void loopInANeededGhostForgetsOnlyWhatItChanges() {
        var source =
                edited(
                        TWO,
                        "int i = step.host().index();",
                        "int i = step.host().index(), x = 1;"
                                + " for (int k = 0; k < count; k++) x = 1 - x;");
        assertProved(prove(source, requesting("Counted")));

        var reading = prove(edited(source, "count + 1)", "count + x)"), requesting("Counted"));
        assertInstanceOf(ProofOutcome.Violated.class, reading.outcome());
    }

    @Test
    void packetsThatALoopSendsKeepTheirOrder() {
        var source =
                """
                import dev.ironwright.protocols.*;
                public final class Burst implements Protocol<Burst.Bounds> {
                    record Bounds(@Default("2") @Range(min = 1) int size) {}
                    record Node(boolean isDone) {}
                    record Part(int number) implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(false))).ghost(new First(0)).mayStop();
                    }
                    record Send(Bounds bounds) implements HostAction<Node> {
                        public Outcome<Node> step(Node self, Local at) {
                            var move = Outcome.to(new Node(true));
                            for (int i = 0; i < bounds.size; i++) move = move.send(at.self(), new Part(i));
                            return move;
                        }
                    }
                    record First(int number) implements Ghost<First> {
                        public First after(HostStep step) {
                            return step.sent().getFirst().message() instanceof Part part ? new First(part.number) : this;
                        }
                    }
                    record IsZero(First first) implements Invariant {
                        public boolean holds() { return first.number == 0; }
                    }
                }
                """;
        assertProved(prove(source));
        assertInstanceOf(
                ProofOutcome.Violated.class,
                prove(edited(source, "getFirst()", "getLast()")).outcome());
    }

    @Test
    void linearizabilityIsRejectedWithARemedy() {
        var outcome = prove(TWO).outcome().toString();
        assertTrue(
                outcome.contains("a Linearizable claim") && outcome.contains("--property"),
                outcome);
    }
}
