package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.invariants.liveness.RandomTokenProtocol.Resending;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/// Compares the lassos of the stall search and of partial graphs with the complete liveness check,
/// on random models.
class RandomStallsTest {
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withDeadlock(false);

    private final Set<String> seen = new TreeSet<>();

    @Test
    void everyLassoIsReal() {
        compare(Sweeps.range(0, 2));
    }

    @Tag("extended")
    @Test
    void everyKindOfClaimGetsRealLassos() {
        compare(Sweeps.anchoredRange(0, 25));
        assertEquals(
                "Answers Arrives Begins Goes Leads Recurs Repeats Rests Settles Visits holds"
                        + " partial",
                String.join(" ", seen));
    }

    @Tag("extended")
    @Test
    void everyLassoIsRealUnderFairLoss() {
        Sweeps.forEach(
                Sweeps.anchoredRange(0, 15),
                seed -> {
                    var bounds = new RandomTokenProtocol.Bounds(seed, Resending.FAIR_LOSS);
                    compare(Model.of(RandomTokenProtocol.class).within(bounds), seed);
                    compare(RandomAssumptionsTest.MODEL.within(bounds), seed);
                });
        assertTrue(seen.containsAll(List.of("Answers", "Leads", "holds", "partial")));
    }

    @Tag("long")
    @Test
    void everyLassoIsRealOnManyModels() {
        compare(Sweeps.share(25, 500));
    }

    private void compare(LongStream seeds) {
        Sweeps.forEach(
                seeds,
                seed -> {
                    var bounds = new RandomTokenProtocol.Bounds(seed);
                    compare(Model.of(RandomTokenProtocol.class).within(bounds), seed);
                    compare(RandomAssumptionsTest.MODEL.within(bounds), seed);
                    compare(
                            Model.of(RandomGraphWalk.class)
                                    .within(new RandomGraphWalk.Bounds(seed)),
                            seed);
                });
    }

    private void compare(Instance all, long seed) {
        for (var expected :
                LivenessChecker.check(all, PLAN, new Control(), _ -> {}).claimResults()) {
            var instance = all.claiming(List.of(expected.claimName()));
            var stalls = StallSearchTest.search(instance, seed, 200, PLAN).stalls();
            var stopped =
                    LivenessChecker.check(instance, PLAN.withMaxDepth(3), new Control(), _ -> {});
            var partial =
                    PartialGraphSearch.apply(stopped, Optional.empty(), new Control()).report();
            if (!(expected.verdict() instanceof LivenessVerdict.Violated)) {
                assertEquals(Optional.empty(), stalls.confirmed());
                assertFalse(partial.verdict() instanceof Verdict.NotLive);
            }
            if (expected.verdict() instanceof LivenessVerdict.Holds) {
                assertEquals(List.of(), stalls.suspected());
                seen.add("holds");
            }
            if (!partial.verdict().equals(stopped.report().verdict())) {
                new TraceValidator(instance)
                        .assertExecution(partial.verdict().counterexample().orElseThrow());
                assertFalse(partial.exploredAll());
                seen.add("partial");
            }
            stalls.confirmed().ifPresent(it -> assertReal(it, instance));
        }
    }

    private void assertReal(Stall stall, Instance instance) {
        seen.add(stall.claimName());
        new TraceValidator(instance).assertExecution(stall.trace());
        int loop = stall.lasso().orElseThrow().loop();
        assertTrue(stall.start() <= loop);
        assertEquals(stall.trace().last(), stall.trace().states().get(loop));
        var continued =
                LivenessChecker.checkAfter(stall.prefix(), instance, PLAN, new Control(), _ -> {});
        var lasso = ((Verdict.NotLive) continued.report().verdict()).lasso();
        assertEquals(
                stall.prefix().transitions(),
                lasso.trace().transitions().subList(0, stall.start()));
    }
}
