package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Compares the liveness checker with brute force on small random graphs.
class RandomGraphLivenessTest {

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(2).withDeadlock(false);
    private static final List<Class<?>> ACTIONS =
            List.of(RandomGraphWalk.A.class, RandomGraphWalk.B.class, RandomGraphWalk.C.class);

    /// The allowed pairs of verdicts without and with a constraint.
    private static final Set<String> CONSISTENT_VERDICTS =
            Set.of("holds holds", "holds undecided", "liveness liveness", "liveness undecided");

    @Test
    void livenessVerdictMatchesBruteForceOnSmallGraphs() {
        Sweeps.forEach(Sweeps.range(0, 150), RandomGraphLivenessTest::compare);
    }

    @Test
    @Tag("long")
    void livenessVerdictMatchesBruteForceOnManySmallGraphs() {
        Sweeps.forEach(Sweeps.share(150, 20_000), RandomGraphLivenessTest::compare);
    }

    @Test
    void smallGraphsIncludeConditionsThatComeTrueOnlyOnce() {
        assertTrue(
                Sweeps.anchoredRange(0, 150)
                        .mapToObj(seed -> new BruteForce(new RandomGraphWalk.Bounds(seed)))
                        .anyMatch(graph ->
                                !graph.bounds().to(0)
                                        && graph.eventuallyHolds()
                                        && !graph.alwaysEventuallyHolds()));
    }

    /// Excludes every step into node 1.
    record AvoidsStep(Change<RandomGraphWalk.Position> place) implements StepConstraint {
        @Override
        public boolean holds() {
            return place.after().node() != 1;
        }
    }

    /// Excludes node 1.
    record AvoidsState(RandomGraphWalk.Position place) implements Constraint {
        @Override
        public boolean holds() {
            return place.node() != 1;
        }
    }

    @Tag("integration")
    @Test
    void addingAConstraintLeavesTheLivenessVerdictUnchangedOrUndecided() {
        var seen = new TreeSet<String>();
        Sweeps.forEach(
                Sweeps.anchoredRange(0, 150),
                seed -> {
                    var unconstrained = labels(seed, List.of());
                    var bounded = labels(seed, List.of(AvoidsStep.class));
                    assertEquals(labels(seed, List.of(AvoidsState.class)), bounded);
                    for (int i = 0; i < unconstrained.size(); i++) {
                        var pair = unconstrained.get(i) + " " + bounded.get(i);
                        assertTrue(CONSISTENT_VERDICTS.contains(pair), pair);
                        seen.add(pair);
                    }
                });
        assertEquals(CONSISTENT_VERDICTS, seen);
    }

    private static List<String> labels(long seed, List<Class<?>> constraints) {
        var instance =
                Model.of(RandomGraphWalk.class, constraints)
                        .within(new RandomGraphWalk.Bounds(seed));
        return LivenessChecker.check(instance, PLAN, new Control(), Progress.Listener.SILENT)
                .claimResults()
                .stream()
                .map(claim -> claim.verdict().label())
                .toList();
    }

    private static void compare(long seed) {
        var bounds = new RandomGraphWalk.Bounds(seed);
        var bruteForce = new BruteForce(bounds);
        var instance = Model.of(RandomGraphWalk.class).within(bounds);
        var found = LivenessChecker.check(instance, PLAN, new Control(), Progress.Listener.SILENT);
        for (var claim : found.claimResults()) {
            boolean holds =
                    switch (claim.claimName()) {
                        case "Leads" -> bruteForce.leadsToHolds();
                        case "Visits" -> bruteForce.eventuallyHolds();
                        case "Recurs" -> bruteForce.alwaysEventuallyHolds();
                        default -> bruteForce.eventuallyAlwaysHolds();
                    };
            assertEquals(holds ? "holds" : "liveness", claim.verdict().label(), claim.claimName());
            if (claim.verdict() instanceof LivenessVerdict.Violated(var _, var lasso)) {
                assertValidCounterexample(claim.claimName(), bounds, lasso);
            }
        }
        assertEquals(4, found.claimResults().size());
    }

    /// Asserts that the lasso is a fair execution of the model and violates the claim.
    private static void assertValidCounterexample(
            String claim, RandomGraphWalk.Bounds bounds, Lasso lasso) {
        var nodes =
                lasso.trace().states().stream()
                        .mapToInt(state ->
                                ((RandomGraphWalk.Position) state.shared().orElseThrow()).node())
                        .toArray();
        var actions =
                lasso.trace().transitions().stream()
                        .mapToInt(each -> actionOf(each.step()))
                        .toArray();
        assertEquals(0, nodes[0]);
        for (int i = 0; i < actions.length; i++) {
            assertTrue(bounds.targets(actions[i], nodes[i]).contains(nodes[i + 1]));
        }
        assertEquals(nodes[lasso.loop()], nodes[nodes.length - 1]);
        var loop = IntStream.range(lasso.loop(), nodes.length).toArray();
        for (int action = 0; action < RandomGraphWalk.ACTIONS; action++) {
            assertFair(action, bounds, loop, nodes, actions);
        }
        boolean violates =
                switch (claim) {
                    case "Visits" -> IntStream.of(nodes).noneMatch(bounds::to);
                    case "Settles" -> IntStream.of(loop).anyMatch(i -> !bounds.from(nodes[i]));
                    default -> IntStream.of(loop).noneMatch(i -> bounds.to(nodes[i]));
                };
        assertTrue(violates, claim);
    }

    private static void assertFair(
            int action, RandomGraphWalk.Bounds bounds, int[] loop, int[] nodes, int[] actions) {
        boolean taken =
                IntStream.of(loop).anyMatch(i -> i < actions.length && actions[i] == action);
        long enabled =
                IntStream.of(loop)
                        .filter(i ->
                                bounds.targets(action, nodes[i]).stream()
                                        .anyMatch(target -> target != nodes[i]))
                        .count();
        switch (bounds.fairness(action)) {
            case 0 -> {}
            case 1 -> assertFalse(!taken && enabled == loop.length);
            default -> assertFalse(!taken && enabled > 0);
        }
    }

    private static int actionOf(Step step) {
        return ACTIONS.indexOf(((Step.Shared) step).action().getClass());
    }
}
