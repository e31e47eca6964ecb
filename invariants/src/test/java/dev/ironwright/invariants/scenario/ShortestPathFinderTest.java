package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress.Listener;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.scenario.ShortestPathFinder.PathResult;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.List;

/// Tests shortest paths from a given state to a goal, a violation or a condition.
class ShortestPathFinderTest {

    private static final Instance PARCELS = Parcels.within("weights=2");
    private static final Plan PLAN =
            Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(5_000);
    private static final ShortestPathFinder FINDER = new ShortestPathFinder(PARCELS, PLAN);

    private static Trace traceAfter(String... lines) {
        var text = "T\n\nmodel: parcels\nset: weights=2\n\n" + String.join("\n", lines) + "\n";
        return new ScenarioReplayer(PARCELS)
                .replay(Scenario.parse("t", text))
                .trace()
                .orElseThrow();
    }

    private static final String[] ONE_TAKEN = {
        "sender0: Hand", "porter0: Take <- sender0 => porter0.taken.size == 1", "sender0: Hand"
    };

    @Test
    void findsShortestPathToGoal() {
        var from = traceAfter(ONE_TAKEN).last();
        var found =
                assertInstanceOf(
                        PathResult.PathFound.class,
                        FINDER.findPathToGoal(from, "Full", new Control(), Listener.SILENT));
        assertEquals(from, found.trace().initial());
        assertEquals(1, found.trace().transitions().size());
        assertEquals(
                4,
                assertInstanceOf(
                                PathResult.PathFound.class,
                                FINDER.findPathToGoal(
                                        traceAfter().last(),
                                        "Full",
                                        new Control(),
                                        Listener.SILENT))
                        .trace()
                        .transitions()
                        .size());
    }

    @Test
    void findsShortestPathToViolation() {
        var result =
                FINDER.findPathToViolation(
                        traceAfter(ONE_TAKEN).last(), List.of(), new Control(), Listener.SILENT);
        var found = assertInstanceOf(PathResult.PathFound.class, result);
        assertEquals("NotTooHeavy", found.violation().orElseThrow().property());
        assertEquals(1, found.trace().transitions().size());
    }

    @Test
    void findsShortestPathToCondition() {
        var check =
                (ScenarioLine.CheckLine)
                        ScenarioLine.parse("check: sender1.sent == 2 and porter0.weight == 2");
        var condition = (Assertion.StateAssertion) check.assertion();
        var result =
                FINDER.findPathToCondition(
                        traceAfter(ONE_TAKEN).last(), condition, new Control(), Listener.SILENT);
        assertEquals(
                2,
                assertInstanceOf(PathResult.PathFound.class, result).trace().transitions().size());
    }

    @Test
    void conditionThatAlreadyHoldsGivesEmptyPath() {
        var check = (ScenarioLine.CheckLine) ScenarioLine.parse("check: porter0.weight == 0");
        var condition = (Assertion.StateAssertion) check.assertion();
        var result =
                FINDER.findPathToCondition(
                        traceAfter().last(), condition, new Control(), Listener.SILENT);
        assertEquals(
                0,
                assertInstanceOf(PathResult.PathFound.class, result).trace().transitions().size());
    }

    @Test
    void unreachableGoalHasNoPath() {
        var from =
                traceAfter(
                                "sender0: Hand",
                                "lose: sender0 -> porter0 Parcel",
                                "sender0: Hand",
                                "lose: sender0 -> porter0 Parcel",
                                "sender1: Hand",
                                "lose: sender1 -> porter0 Parcel")
                        .last();
        assertInstanceOf(
                PathResult.Unreachable.class,
                FINDER.findPathToGoal(from, "Full", new Control(), Listener.SILENT));
    }

    @Test
    void depthLimitGivesUnknownResult() {
        var depthLimited =
                new ShortestPathFinder(PARCELS, Plan.DEFAULT.withWorkers(1).withMaxDepth(2));
        assertInstanceOf(
                PathResult.Inconclusive.class,
                depthLimited.findPathToGoal(
                        traceAfter().last(), "Full", new Control(), Listener.SILENT));
    }

    /// Compares the path length with the checker's counterexample on random protocols.
    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void pathFromInitialStateIsAsShortAsCounterexample(Network network) {
        long compared =
                Sweeps.count(
                        Sweeps.anchoredRange(0, 30),
                        seed -> {
                            var instance = RandomProtocols.instance(seed, network);
                            var starts = new SuccessorGenerator(instance).initialStates();
                            var report =
                                    Checker.check(instance, PLAN, new Control(), Listener.SILENT);
                            if (report.verdict() instanceof Verdict.Violated violated
                                    && starts.size() == 1) {
                                var result =
                                        new ShortestPathFinder(instance, PLAN)
                                                .findPathToViolation(
                                                        starts.getFirst(),
                                                        List.of(),
                                                        new Control(),
                                                        Listener.SILENT);
                                var found = assertInstanceOf(PathResult.PathFound.class, result);
                                assertEquals(violated.trace().length(), found.trace().length());
                                return true;
                            }
                            return false;
                        });
        assertTrue(compared > 0, "no protocol of one start was violated");
    }

    @Test
    void unknownGoalIsRejected() {
        assertThrows(
                IllegalArgumentException.class,
                () ->
                        FINDER.findPathToGoal(
                                traceAfter().last(), "Empty", new Control(), Listener.SILENT));
    }
}
