package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocol;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Tests that results are independent of the number of workers on large state spaces, where the
/// transition tables grow during concurrent reads.
class WorkersTest {

    /// Has thousands of initial states, and each of their steps adds an entry to the tables.
    static final class Crowd implements Protocol<Crowd.Bounds> {
        record Bounds(@Default("14") int numbers) {}

        record Node(int n, boolean heard) {}

        record Note(int n) implements Message {}

        record Board(int n) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(
                            Node.class,
                            3,
                            _ ->
                                    Outcome.oneOf(
                                            IntStream.range(0, bounds.numbers)
                                                    .mapToObj(n -> Outcome.to(new Node(n, false)))
                                                    .toList()))
                    .shared(new Board(0));
        }

        record Tell(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node((self.n * 7 + 1) % bounds.numbers, self.heard))
                        .send(at.next(), new Note(self.n))
                        .send(at.self(), new Note(self.n / 3));
            }
        }

        record Hear() implements Receive<Node, Note> {
            @Override
            public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                int n = in.message().n;
                return n > self.n ? skip("too much") : to(new Node(self.n - n, true));
            }
        }

        record Sign() implements HostSharedAction<Node, Board> {
            @Override
            public Outcome<Node> step(Node self, Board board, Local at) {
                return self.heard ? to(self).write(new Board(board.n + self.n)) : skip("not yet");
            }
        }

        record Known(Packet<Note> note, At<Node> a, Board board) implements Invariant {
            @Override
            public boolean holds() {
                return note.message().n + a.state().n >= 0 && board.n >= 0;
            }
        }

        record NobodyHears(At<Node> node) implements Invariant {
            @Override
            public boolean holds() {
                return !node.state().heard;
            }
        }

        record Grows(Change<Board> board) implements StepInvariant {
            @Override
            public boolean holds() {
                return board.after().n >= board.before().n;
            }
        }

        record Far(Board board) implements Reachable {
            @Override
            public boolean holds() {
                return board.n > 1000;
            }
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void resultsAreIndependentOfWorkerCountWhileSharedCachesGrow(Network network) {
        assertSameForAnyWorkerCount(crowd("12", network), 3);
        assertSameForAnyWorkerCount(crowd("6", network), 4);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void resultsAreIndependentOfWorkerCountInASmallModel(Network network) {
        assertSameForAnyWorkerCount(crowd("6", network), 3);
    }

    private static Instance crowd(String numbers, Network network) {
        return Model.of(Crowd.class)
                .claiming(List.of("Known", "Grows", "Far"))
                .within(Map.of("numbers", numbers), Optional.of(network));
    }

    /// Broken by thousands of states of one level, so that every worker finds it at once.
    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void simultaneousViolationsGiveSameVerdictForAnyWorkerCount(Network network) {
        var model = Model.of(Crowd.class).claiming(List.of("NobodyHears"));
        var instance = model.within(Map.of(), Optional.of(network));
        assertSameForAnyWorkerCount(instance, 5);
        assertEquals("violated", Agreement.check(instance, Plan.DEFAULT).verdict().label());
    }

    /// Searches each model to the last level before it exceeds 5,000 states.
    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void resultsAreIndependentOfWorkerCountOnRandomProtocols(Network network) {
        var probe =
                Plan.DEFAULT
                        .withWorkers(1)
                        .withDeadlock(false)
                        .withMaxDepth(7)
                        .withMaxStates(5_000);
        Sweeps.forEach(
                Sweeps.share(100, 130),
                seed -> {
                    var instance = large(seed, network);
                    int depth = Agreement.check(instance, probe).census().depth();
                    assertSameForAnyWorkerCount(instance, Math.max(2, depth - 1));
                });
    }

    /// Some of these 150 models exceed 100,000 states at depth 4, so this does not fit into a CI job.
    @Tag("stress")
    @ParameterizedTest
    @NetworksWithoutConnections
    void resultsAreIndependentOfWorkerCountOnLargeStateSpaces(Network network) {
        Sweeps.forEach(
                Sweeps.share(100, 130),
                seed -> assertSameForAnyWorkerCount(large(seed, network), 7));
    }

    private static void assertSameForAnyWorkerCount(Instance instance, int depth) {
        var plan = Plan.DEFAULT.withMaxDepth(depth).withDeadlock(false);
        var sequential = Agreement.check(instance, plan.withWorkers(1));
        for (int workers = 2; workers <= 8; workers *= 2) {
            var parallel = Agreement.check(instance, plan.withWorkers(workers));
            assertEquals(Findings.of(sequential), Findings.of(parallel), instance::toString);
            assertEquals(sequential.census().cells(), parallel.census().cells());
        }
    }

    /// Returns a random protocol with more hosts and packets than
    /// [dev.ironwright.explorer.reference.RandomProtocols] uses.
    private static Instance large(long seed, Network network) {
        var all = Model.of(RandomProtocol.class);
        var model =
                new Model(
                        all.type(),
                        all.bounds(),
                        all.actions().stream()
                                .filter(action ->
                                        !network.consumes()
                                                || !ReadInbox.class.isAssignableFrom(
                                                        action.record()))
                                .toList(),
                        all.claims());
        return model.within(
                Map.of(
                        "seed", String.valueOf(seed),
                        "walkers", "3",
                        "keepers", "2",
                        "crowd", "3",
                        "rarity", "1000000",
                        "ordered", String.valueOf(network.ordered())),
                Optional.of(network));
    }
}
