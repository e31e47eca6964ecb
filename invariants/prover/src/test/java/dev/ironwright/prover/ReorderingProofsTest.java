package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;

/// Tests fair steps that only reorder a collection, if the bound `key` is 1000.
@Tag("integration")
class ReorderingProofsTest {
    private static final ProofRequest REQUEST =
            ProofRequest.DEFAULT.withLiveness(true).withCounterexampleSearch(false);
    private static final String MODEL =
            """
            import com.google.common.collect.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Rota implements Protocol<Rota.Bounds> {
                record Bounds(@Default("0") int key) {}
                record Node(TYPE jobs, boolean done) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(START, false))).roundRobin().mayStop();
                }
                record Work(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        var jobs = self.jobs;
                        var finish = to(new Node(jobs, true));
                        if (self.done || bounds.key != 1000) return finish;
                        var next = NEXT;
                        return next.equals(jobs) ? oneOf(finish, to(new Node(next, false))) : finish;
                    }
                }
                record Done(At<Node> node) implements Eventually {
                    public boolean holds() { return node.state().done; }
                }
            }
            """;
    private static final String ROTATIONS =
            """
            static Set<Integer> rotate(Set<Integer> set) {
                int first = set.stream().findFirst().orElse(0);
                var copy = new LinkedHashSet<>(set);
                copy.remove(first);
                copy.add(first);
                return ImmutableSet.copyOf(copy);
            }
            @Opaque static Map<Integer, Integer> flip(Map<Integer, Integer> map) {
                return ImmutableMap.copyOf(new LinkedHashMap<>(map).reversed());
            }
            @Opaque record Box(Set<Integer> set) { Box turn() { return new Box(rotate(set)); } }
            """;

    private static String modelOf(String type, String start, String next) {
        return MODEL.replace("TYPE", type).replace("START", start).replace("NEXT", next);
    }

    private static void assertFalseAndNotProved(String source) {
        var model = TestModels.load(withMembers(source, ROTATIONS));
        var instance = model.model().within(Map.of("key", "1000"), Optional.empty());
        var search =
                LivenessChecker.check(
                        instance, Plan.DEFAULT.withWorkers(1), new Control(), _ -> {});
        assertInstanceOf(Verdict.NotLive.class, search.report().verdict());
        var report = Prover.prove(model, REQUEST, new Control(), _ -> {});
        assertTrue(report.findings().livenessFailure().isPresent(), report.outcome()::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    Set<Integer>; Set.of(1, 2); rotate(jobs)
                    Map<Integer, Integer>; Map.of(1, 1, 2, 2); flip(jobs)
                    Map<Integer, Set<Integer>>; Map.of(0, Set.of(1, 2)); Map.of(0, rotate(jobs.getOrDefault(0, Set.of())))
                    Optional<Set<Integer>>; Optional.of(Set.of(1, 2)); Optional.of(rotate(jobs.orElse(Set.of())))
                    Box; new Box(Set.of(1, 2)); jobs.turn()
                    """)
    void reorderingSatisfiesFairness(String type, String start, String next) {
        assertFalseAndNotProved(modelOf(type, start, next));
    }

    @Test
    void copyMayUndoTheReorderingOfAnotherAction() {
        var source =
                edited(
                        modelOf("Set<Integer>", "Set.of(1, 2)", "Set.copyOf(jobs)"),
                        "roundRobin()",
                        "weaklyFair(Work.class)");
        assertFalseAndNotProved(
                withMembers(
                        source,
                        """
                        record Shuffle() implements HostAction<Node> {
                            public Outcome<Node> step(Node self, Local at) { return to(new Node(rotate(self.jobs), self.done)); }
                        }
                        """));
    }

    @Test
    void untouchedCollectionStutters() {
        assertProved(
                prove(
                        withMembers(modelOf("Set<Integer>", "Set.of(1, 2)", "jobs"), ROTATIONS),
                        REQUEST));
    }

    @Test
    void equalCollectionStuttersIfNoneHasAnOrderOfItsOwn() {
        var source =
                withMembers(
                        modelOf("Set<Integer>", "Set.of(1, 2)", "Values.plus(jobs, 1)"),
                        "static int lengthOf(int[] array) { return array.clone().length +"
                                + " int.class.hashCode() + int[].class.hashCode(); }");
        assertProved(prove(source, REQUEST));
    }
}
