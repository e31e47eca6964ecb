package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;
import java.util.Optional;

/// Tests models that are faulty only if the bound `key` is 1000, which validation never samples.
/// The explorer confirms each fault, and the translation and the solver must not miss it.
class SoundnessTest {
    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.stream.*;

            public class Trap implements Protocol<Trap.Bounds> {
                record Bounds(@Default("0") int key, @Default("2") @Range(min = 0, max = 3) int nodes) {
                    boolean isFaulty() { return key == 1000; }
                }
                record Node(boolean isBad, List<Integer> log) {}
                record Note(int value) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes(), at -> Outcome.to(new Node(false, List.of())));
                }
                record Act(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (!bounds.isFaulty()) return stay();
                        return to(self);
                    }
                }
                record Safe(At<Node> node) implements Invariant {
                    public boolean holds() { return !node.state().isBad; }
                }
            }
            """;

    /// Returns the model in which the faulty step ends with these statements.
    private static String withStep(String statements) {
        return edited(MODEL, "return to(self);", statements);
    }

    /// Returns the model in which the faulty step violates `Safe` if the condition is true.
    private static String violatedIf(String condition, String members) {
        return withMembers(withStep("return to(new Node(" + condition + ", self.log));"), members);
    }

    private static void assertFaultyAndNotProved(String source) {
        assertFaultyAndNotProved(source, Map.of("key", "1000"));
    }

    private static void assertFaultyAndNotProved(String source, Map<String, String> faultyBounds) {
        var model = TestModels.load(source);
        var verdict =
                Checker.check(
                                model.model().within(faultyBounds, Optional.empty()),
                                Plan.DEFAULT.withWorkers(1).withDeadlock(false),
                                new Control(),
                                _ -> {})
                        .verdict();
        assertTrue(
                verdict instanceof Verdict.Violated || verdict instanceof Verdict.Failed,
                verdict::toString);
        var request = ProofRequest.DEFAULT.withCounterexampleSearch(false);
        assertFalse(Prover.prove(model, request, new Control(), _ -> {}).isProved());
    }

    @Test
    void modelWithoutAFaultIsProved() {
        TestModels.assertProved(TestModels.prove(MODEL));
    }

    @Test
    void instanceMethodInACompactConstructorIsEvaluated() {
        assertFaultyAndNotProved(
                violatedIf(
                        "new Level(bounds.key).value == 0",
                        """
                        record Level(int value) {
                            Level { if (value > 100) value = lowest(); }
                            int lowest() { return 0; }
                        }
                        """));
    }

    @Test
    void fieldThatACompactConstructorReadsIsNotYetAssigned() {
        assertFaultyAndNotProved(
                violatedIf(
                        "new Level(bounds.key).value == 0",
                        "record Level(int value) { Level { if (value > 100) value = value(); } }"));
    }

    @Test
    void staticFieldThatIsReadBeforeItsInitializationIsZero() {
        assertFaultyAndNotProved(
                violatedIf(
                        "EARLY == 0",
                        """
                        static final int EARLY = late();
                        static final int LATE = Math.max(1, 2);
                        static int late() { return LATE; }
                        """));
    }

    @Test
    void lambdaHasTheDefaultMethodsOfItsOwnInterface() {
        assertFaultyAndNotProved(
                violatedIf(
                        "negated(() -> false).test()",
                        """
                        interface Check { boolean test(); }
                        interface Negated extends Check { boolean plain(); default boolean test() { return !plain(); } }
                        static Check negated(Negated check) { return check; }
                        """));
    }

    @Test
    void firstMatchInAListIsOnlyOneOfTheMatches() {
        assertFaultyAndNotProved(
                violatedIf(
                        "!only(List.of(first()), Note.class).contains(new Note(2))",
                        "static Note first() { return Stream.of(new Note(1), new"
                                + " Note(2)).findFirst().get(); }"));
    }

    @Test
    void sendingTheFirstMatchDoesNotSendAllMatches() {
        assertFaultyAndNotProved(
                withMembers(
                        withStep(
                                "return to(self).send(at.self(), Stream.of(new Note(1), new"
                                        + " Note(2)).findFirst().get());"),
                        """
                        record BothAreSent(Packets<Note> notes) implements Invariant {
                            public boolean holds() { return notes.isEmpty() || notes.messages().anyMatch(n -> n.value == 2); }
                        }
                        """));
    }

    @Test
    void checkOfTheFirstMatchInTheBoundsIsNotAssumedForAllMatches() {
        assertFaultyAndNotProved(
                edited(
                        violatedIf(
                                "true",
                                """
                                record Key(int value) {
                                    void check() { if (value == 1000) throw new IllegalArgumentException(); }
                                }
                                """),
                        "boolean isFaulty()",
                        "Bounds { Stream.of(new Key(0), new Key(key)).findFirst().get().check();"
                                + " }\n"
                                + "boolean isFaulty()"));
    }

    /// The loop stops before the element that throws. A proof must not use this in the initial
    /// state, and then assume that no element throws.
    @Test
    void claimIsAssumedNoMoreStrictlyThanItWasProved() {
        assertFaultyAndNotProved(
                edited(
                        violatedIf(
                                "self.log.contains(1000)",
                                """
                                record ZeroComesFirst(At<Node> node) implements Invariant {
                                    public boolean holds() {
                                        for (int entry : node.state().log) {
                                            if (entry == 0) return true;
                                            if (entry == 1000) throw new IllegalStateException();
                                        }
                                        return true;
                                    }
                                }
                                """),
                        "new Node(false, List.of())",
                        "new Node(false, List.of(0, bounds.key))"));
    }

    @Test
    void claimWithCountedLoopIsAssumedNoMoreStrictlyThanItWasProved() {
        assertFaultyAndNotProved(
                edited(
                        violatedIf(
                                "self.log.contains(1000)",
                                """
                                record ZeroComesFirst(At<Node> node) implements Invariant {
                                    public boolean holds() {
                                        var log = node.state().log;
                                        for (int i = 0; i < log.size(); i++) {
                                            if (log.get(i) == 0) break;
                                            if (log.get(i) == 1000) throw new IllegalStateException();
                                        }
                                        return true;
                                    }
                                }
                                """),
                        "new Node(false, List.of())",
                        "new Node(false, List.of(0, bounds.key))"));
    }

    @Test
    void boundsWithTheSameNameMayDiffer() {
        var source =
                edited(
                        violatedIf(
                                "bounds.nodes != bounds.parameters.nodes",
                                "record Parameters(@Default(\"3\") int nodes) {}"),
                        "int nodes) {\n",
                        "int nodes, Parameters parameters) {\n");
        assertFaultyAndNotProved(source);
    }

    @Test
    void invariantThatIsAlsoALivenessClaimIsUnsupported() {
        var source = edited(MODEL, "implements Invariant", "implements Invariant, Eventually");
        assertEquals(
                "a claim of several kinds",
                assertInstanceOf(ProofOutcome.Unsupported.class, TestModels.prove(source).outcome())
                        .construct());
    }

    @Test
    void sizeOfARoleMayBeACount() {
        var source =
                withMembers(
                        edited(
                                MODEL,
                                "bounds.nodes(), at",
                                "(int) range(1, bounds.nodes()).stream().filter(n -> n !="
                                        + " 2).count(), at"),
                        """
                        record FewAreBad(Hosts<Node> nodes) implements Invariant {
                            public boolean holds() { return 2 * nodes.states().filter(n -> n.isBad).count() <= nodes.size(); }
                        }
                        """);
        TestModels.assertProved(TestModels.prove(source));
    }

    @Test
    void rolesOfSizeZeroAndOneAreCovered() {
        assertFaultyAndNotProved(
                violatedIf("at.next().equals(at.self())", ""), Map.of("key", "1000", "nodes", "1"));
        assertFaultyAndNotProved(
                withMembers(
                        MODEL,
                        """
                        record SomeAreGood(Bounds bounds, Hosts<Node> nodes) implements Invariant {
                            public boolean holds() { return !bounds.isFaulty() || nodes.states().anyMatch(n -> !n.isBad); }
                        }
                        """),
                Map.of("key", "1000", "nodes", "0"));
    }

    @Test
    void disabledClaimIsNotAssumed() {
        assertFaultyAndNotProved(
                edited(
                        violatedIf(
                                "true",
                                """
                                @When("isCorrect") record NoneIsBad(Bounds bounds) implements Invariant {
                                    public boolean holds() { return !bounds.isFaulty(); }
                                }
                                """),
                        "boolean isFaulty()",
                        "boolean isCorrect() { return !isFaulty(); } boolean isFaulty()"));
    }

    @Tag("long")
    @Test
    void equivalentClaimsDoNotProveEachOther() {
        assertFaultyAndNotProved(
                violatedIf(
                        "true",
                        """
                        record NoneIsBad(Hosts<Node> nodes) implements Invariant {
                            public boolean holds() { return nodes.states().filter(n -> n.isBad).count() == 0; }
                        }
                        record AllAreGood(Hosts<Node> nodes) implements Invariant {
                            public boolean holds() { return nodes.states().filter(n -> !n.isBad).count() == nodes.size(); }
                        }
                        record StillSafe(At<Node> node) implements Invariant {
                            public boolean holds() { return !node.state().isBad; }
                        }
                        """));
    }

    @Test
    void guessedRouteIsNotAssumedWithoutProof() {
        assertFaultyAndNotProved(
                withMembers(
                        edited(
                                withStep("return to(self).send(at.self(), new Note(0));"),
                                "return stay();",
                                "return to(self).send(at.next(), new Note(0));"),
                        """
                        record Take(Bounds bounds) implements Receive<Node, Note> {
                            public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                                return to(new Node(bounds.nodes > 1 && in.source().equals(at.self()), self.log));
                            }
                        }
                        """));
    }

    @Test
    void accessorThatHidesAFieldDoesNotAffectEqualityOrCopies() {
        assertFaultyAndNotProved(
                violatedIf(
                        "!new Level(-1, 0).with(Level::rank, 1).equals(new Level(0, 1))",
                        """
                        record Level(int value, int rank) implements Copyable<Level> {
                            public int value() { return Math.max(0, value); }
                        }
                        """));
    }

    @Test
    void sealedGhostIsNotAssumedToKeepItsInitialClass() {
        var source =
                edited(
                        edited(MODEL, "return stay();", "return skip(\"is correct\");"),
                        "new Setup()",
                        "new Setup().ghost(new Zero())");
        assertFaultyAndNotProved(
                withMembers(
                        source,
                        """
                        sealed interface Count extends Ghost<Count> {}
                        record Zero() implements Count { public Count after(HostStep step) { return new One(); } }
                        record One() implements Count { public Count after(HostStep step) { return new Many(); } }
                        record Many() implements Count { public Count after(HostStep step) { return this; } }
                        record Few(Count count) implements Invariant {
                            public boolean holds() { return !(count instanceof Many); }
                        }
                        """));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plus(none.get(), 1)",
                "filter(none.get(), x -> x > 0)",
                "map(none.get(), x -> x)",
                "intersection(none.get(), List.of(1))",
                "difference(none.get(), List.of(1))"
            })
    void infeasibleBranchDoesNotTurnASetIntoAList(String infeasibleSet) {
        assertFaultyAndNotProved(
                withStep(
                        """
                        Optional<Set<Integer>> none = Optional.empty();
                        Set<Integer> set = bounds.key < 1000 ? %s : Set.of(1);
                        return to(new Node(plus(set, 1).size() == 1, self.log));
                        """
                                .formatted(infeasibleSet)));
    }
}
