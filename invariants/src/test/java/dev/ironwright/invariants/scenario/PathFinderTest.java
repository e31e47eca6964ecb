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
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.scenario.PathFinder.Way;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;

/// Tests shortest paths from a given state to a goal, a violation or a condition.
class PathFinderTest {

    private static final Instance PARCELS = Parcels.within("weights=2");
    private static final Plan PLAN =
            Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(5_000);
    private static final PathFinder FINDER = new PathFinder(PARCELS, PLAN);

    private static Trace traceAfter(String... lines) {
        var text = "T\n\nmodel: parcels\nset: weights=2\n\n" + String.join("\n", lines) + "\n";
        return new ScenarioReplayer(PARCELS)
                .follow(Scenario.parse("t", text))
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
                        Way.Found.class,
                        FINDER.toGoal(from, "Full", new Control(), Listener.SILENT));
        assertEquals(from, found.trace().initial());
        assertEquals(1, found.trace().transitions().size());
        assertEquals(
                4,
                assertInstanceOf(
                                Way.Found.class,
                                FINDER.toGoal(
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
                FINDER.toViolation(
                        traceAfter(ONE_TAKEN).last(), List.of(), new Control(), Listener.SILENT);
        var found = assertInstanceOf(Way.Found.class, result);
        assertEquals("NotTooHeavy", found.violated().orElseThrow().property());
        assertEquals(1, found.trace().transitions().size());
    }

    @Test
    void findsShortestPathToCondition() {
        var check = (Line.Check) Line.parse("check: sender1.sent == 2 and porter0.weight == 2");
        var condition = (Assertion.OfState) check.assertion();
        var result =
                FINDER.to(traceAfter(ONE_TAKEN).last(), condition, new Control(), Listener.SILENT);
        assertEquals(2, assertInstanceOf(Way.Found.class, result).trace().transitions().size());
    }

    @Test
    void conditionThatAlreadyHoldsGivesEmptyPath() {
        var check = (Line.Check) Line.parse("check: porter0.weight == 0");
        var condition = (Assertion.OfState) check.assertion();
        var result = FINDER.to(traceAfter().last(), condition, new Control(), Listener.SILENT);
        assertEquals(0, assertInstanceOf(Way.Found.class, result).trace().transitions().size());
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
                Way.None.class, FINDER.toGoal(from, "Full", new Control(), Listener.SILENT));
    }

    @Test
    void depthLimitGivesUnknownResult() {
        var depthLimited = new PathFinder(PARCELS, Plan.DEFAULT.withWorkers(1).withMaxDepth(2));
        assertInstanceOf(
                Way.Unknown.class,
                depthLimited.toGoal(traceAfter().last(), "Full", new Control(), Listener.SILENT));
    }

    /// Compares the path length with the checker's counterexample on random protocols.
    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void pathFromInitialStateIsAsShortAsCounterexample(Network network) {
        long compared =
                Sweeps.count(
                        Sweeps.anchoredRange(0, 30),
                        seed -> {
                            var instance = RandomProtocols.instance(seed, network);
                            var starts = new Stepper(instance).initial();
                            var report =
                                    Checker.check(instance, PLAN, new Control(), Listener.SILENT);
                            if (report.verdict() instanceof Verdict.Violated violated
                                    && starts.size() == 1) {
                                var result =
                                        new PathFinder(instance, PLAN)
                                                .toViolation(
                                                        starts.getFirst(),
                                                        List.of(),
                                                        new Control(),
                                                        Listener.SILENT);
                                var found = assertInstanceOf(Way.Found.class, result);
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
                () -> FINDER.toGoal(traceAfter().last(), "Empty", new Control(), Listener.SILENT));
    }
}
