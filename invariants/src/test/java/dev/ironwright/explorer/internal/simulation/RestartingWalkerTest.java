package dev.ironwright.explorer.internal.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Compares restarted walks with the exhaustive search on random protocols. Plain walks would find
/// most of these violations first, so the tests run the walker alone.
class RestartingWalkerTest {

    private static final int DEPTH = 5;

    /// A model without hosts, whose steps are evaluated directly.
    public static final class Maze implements Protocol<Maze.Bounds> {
        record Bounds(@Default("0") long seed, @Default("0,1,2") List<Integer> doors) {}

        record Room(int number) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().shared(new Room(0));
        }

        record Open(int door, Bounds bounds) implements SharedAction<Room> {
            @Override
            public Outcome<Room> step(Room room) {
                int next =
                        Math.floorMod(
                                StableHash.sequence(bounds.seed, 3L * room.number + door), 40);
                return next < 30 ? to(new Room(next)) : skip("is locked");
            }
        }

        record AvoidsTheTrap(Room room) implements Invariant {
            @Override
            public boolean holds() {
                return room.number != 7;
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void walksAgreeWithTheExhaustiveSearch(Network network) {
        Sweeps.forEach(Sweeps.range(0, 2), seed -> assertAgreement(seed, network));
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource
    void walksAgreeWithTheExhaustiveSearchOnMoreSeeds(Network network) {
        Sweeps.forEach(Sweeps.range(2, 20), seed -> assertAgreement(seed, network));
    }

    @Test
    void directEvaluationFindsViolationsAndDeadlocks() {
        var labels = new HashSet<String>();
        for (int seed = 0; seed < 30; seed++) {
            var instance = maze(seed);
            var label = assertValidWalks(instance, seed);
            assertEquals(
                    check(instance).verdict().counterexample().isEmpty(),
                    label.equals("holds-within"));
            labels.add(label);
        }
        assertEquals(Set.of("violated", "deadlock", "holds-within"), labels);
    }

    @Test
    void roundReplacesAWalkerThatHasUsedItsMemory() {
        var instance = maze(1).claiming(List.of());
        var created = new AtomicInteger();
        Supplier<Walker> walkers =
                () ->
                        newWalker(
                                instance,
                                new WalkPlan(
                                        created.incrementAndGet(),
                                        1,
                                        DEPTH,
                                        false,
                                        WalkPlan.Choice.GUIDED));
        var report = run(instance, walkers, new Round.Budget(10, Long.MAX_VALUE, 1));
        assertEquals(10, created.get());
        assertEquals(10, report.lengths().walks());
    }

    private static Instance maze(long seed) {
        return Model.of(Maze.class).within(new Maze.Bounds(seed, List.of(0, 1, 2)));
    }

    private static void assertAgreement(long seed, Network network) {
        for (var instance :
                List.of(
                        RandomProtocols.instance(seed, network),
                        FaultyProtocols.instance(seed, network),
                        RandomSharedReceivers.instance(seed, network))) {
            var _ = assertValidWalks(instance, seed);
        }
    }

    private static String assertValidWalks(Instance instance, long seed) {
        assertSameSuccessors(instance, new SplittableRandom(seed));
        var plan = new WalkPlan(seed, 1, DEPTH, true, WalkPlan.Choice.GUIDED);
        var walks =
                run(
                        instance,
                        () -> newWalker(instance, plan),
                        new Round.Budget(2000, 2000, Long.MAX_VALUE));
        var exhaustive = check(instance);
        walks.verdict()
                .counterexample()
                .ifPresent(trace ->
                        assertTrue(
                                exhaustive.verdict().counterexample().orElseThrow().length()
                                        <= trace.length()));
        var stopped =
                exhaustive.withVerdict(new Verdict.HoldsWithin(Verdict.Limit.TIME, 0, List.of()));
        new TraceValidator(instance).assertValidTraces(RandomSearches.withFinding(stopped, walks));
        return walks.verdict().label();
    }

    private static void assertSameSuccessors(Instance instance, SplittableRandom random) {
        var tables = new Tables(instance);
        var codec = new StateVectorCodec(tables);
        var choices = new StepChoices(tables);
        var generator = new SuccessorGenerator(instance);
        var successor = new Arrival(tables.width());
        var state = generator.initialStates().getFirst();
        for (int step = 0; step < 12; step++) {
            var expected = new LinkedHashSet<>(List.of(state));
            generator.successors(state).forEach(it -> expected.add(it.after()));
            var actual = new HashSet<>(List.of(state));
            int count = choices.load(codec.encode(state));
            for (int i = 0; i < count; i++) {
                choices.apply(i, successor);
                actual.add(codec.decode(successor.state()));
            }
            assertEquals(expected, actual);
            state = Iterables.get(expected, random.nextInt(expected.size()));
        }
    }

    private static Report check(Instance instance) {
        return Checker.check(
                instance, Plan.DEFAULT.withWorkers(1).withMaxDepth(DEPTH), new Control(), _ -> {});
    }

    private static Walker newWalker(Instance instance, WalkPlan plan) {
        var tables = new Tables(instance);
        return new RestartingWalker(
                tables,
                Monitors.of(tables),
                plan,
                new SplittableRandom(plan.seed()),
                new ClaimFields(instance.model()));
    }

    private static WalkReport run(
            Instance instance, Supplier<Walker> walkers, Round.Budget budget) {
        var rounds = List.of(new Round(instance.model(), walkers, budget));
        var plan = new WalkPlan(0, 1, DEPTH, true, WalkPlan.Choice.GUIDED);
        return new RoundRunner(instance.model(), Plan.DEFAULT, new Control())
                .run(rounds.iterator(), plan, _ -> {});
    }
}
