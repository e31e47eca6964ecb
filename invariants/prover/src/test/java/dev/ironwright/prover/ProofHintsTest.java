package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests the means by which a proof gets less to do: lemmas for one action, induction, step
/// mappings, omitted ghosts and opaque code with output parameters.
@Tag("integration")
class ProofHintsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import dev.ironwright.protocols.history.*;
            import java.util.*;
            import java.util.stream.*;
            public class Meter implements Protocol<Meter.Bounds> {
                record Bounds(@Default("3") int limit) {}
                record Node(int count, int copy) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0, 0)));
                }
                record Tick() implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) { return to(new Node(n.count + 2, n.copy)); }
                }
                record Copy() implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) { return to(new Node(n.count, n.count)); }
                }
                @Proof record Even(At<Node> n) implements Invariant {
                    public boolean holds() { return n.state().count % 2 == 0; }
                }
                @Proof(during = Copy.class, uses = Even.class) record EvenCopy(At<Node> n) implements Invariant {
                    public boolean holds() { return n.state().copy % 2 == 0; }
                }
            }
            """;

    private static ProofReport prove(String source) {
        return TestModels.prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false));
    }

    @Test
    void lemmaForOneActionIsHiddenFromTheOthers() {
        TestModels.assertProved(prove(MODEL));
        assertEquals(
                "Copy preserves EvenCopy",
                openObligationOf(edited(MODEL, "during = Copy", "during = Tick")));
    }

    @Test
    void inductionNeedsItsBaseCase() {
        var source =
                withMembers(
                        MODEL,
                        """
                        @Opaque static int level(int i) { return i; }
                        record Starts() implements Contract { public boolean holds() { return level(0) == 0; } }
                        record Rises(int i) implements Contract { public boolean holds() { return level(i) >= level(i - 1); } }
                        @Proof(contracts = {Starts.class, Rises.class}, byInduction = true)
                        record NotNegative(Bounds bounds) implements Invariant {
                            public boolean holds() { return IntStream.range(0, bounds.limit).allMatch(i -> level(i) >= 0); }
                        }
                        """);

        TestModels.assertProved(prove(source));
        assertEquals(
                "NotNegative follows from its lemmas",
                openObligationOf(edited(source, "level(0) == 0", "level(0) <= 0")));
    }

    @Test
    void stepMappingCannotExcuseAStep() {
        var source =
                withMembers(
                                MODEL,
                                """
                                record Refines(At<Node> n) implements Refinement<Total.State> {
                                    public Specified specification() { return new Total().within(new Total.Bounds(List.of(1, 2))); }
                                    public Total.State abstraction() { return new Total.State(n.state().count); }
                                }
                                @ProofOnly record Mapping() implements StepMapping<Node, Total.State> {
                                    public List<Total.Add> actions(Node before, Ghost.HostStep step) {
                                        return step.action() instanceof Tick ? List.of(new Total.Add(2)) : List.of();
                                    }
                                }
                                """)
                        + """
                        class Total implements Specification<Total.Bounds> {
                            record Bounds(@Default("1") List<Integer> amounts) {}
                            record State(int sum) {}
                            public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
                            record Add(int amount) implements SharedAction<State> {
                                public Outcome<State> step(State s) { return to(new State(s.sum + amount)); }
                            }
                        }
                        """;

        TestModels.assertProved(prove(source));
        assertEquals(
                "Tick preserves Refines", openObligationOf(edited(source, "Add(2)", "Add(1)")));
        assertEquals(
                "Tick preserves Refines",
                openObligationOf(edited(source, "List.of(1, 2)", "List.of(1)")));
    }

    @Test
    void unsupportedGhostIsOmittedUnlessARequestedClaimReadsIt() {
        var source =
                withMembers(
                        edited(
                                MODEL,
                                "return new Setup()",
                                "var h = History.of(1); h = h.invoked(0, 1); return new"
                                        + " Setup().ghost(new Seen(h))"),
                        """
                        record Seen(History history) implements Ghost<Seen> { public Seen after(HostStep step) { return this; } }
                        record HasClients(Seen seen) implements Invariant {
                            public boolean holds() { return !seen.history.clients().isEmpty(); }
                        }
                        """);

        var report = TestModels.prove(source, ProofRequest.DEFAULT.withProperties(List.of("Even")));

        TestModels.assertProved(report);
        assertTrue(report.assumptions().toString().contains("the ghost variables"));
        assertInstanceOf(ProofOutcome.Unsupported.class, prove(source).outcome());
    }

    @ParameterizedTest
    @CsvSource({"new ArrayList<>(), proved", "given, unsupported"})
    void opaqueCodeMayFillOnlyAListThatItCreated(String argument, String verdict) {
        var source =
                withMembers(
                        edited(
                                MODEL,
                                "{ return to(new Node(n.count, n.count))",
                                "{ outer(new ArrayList<>()); return to(new Node(n.count,"
                                        + " n.count))"),
                        "private static boolean fill(List<Integer> out) { return out.add(1); }"
                            + " @Opaque private static boolean outer(List<Integer> given) { return"
                            + " fill("
                                + argument
                                + "); }");

        assertEquals(verdict, prove(source).outcome().label());
    }
}
