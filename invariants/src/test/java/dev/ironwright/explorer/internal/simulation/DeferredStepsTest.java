package dev.ironwright.explorer.internal.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Compares walks that defer their steps from the start with walks that build every row.
class DeferredStepsTest {

    /// A counter whose action makes one mistake, long after the start.
    public static final class Careless implements Protocol<Careless.Bounds> {
        enum Flaw {
            THROWS,
            MUTABLE_STATE,
            MUTABLE_MESSAGE,
            NO_SUCH_HOST,
            WRITES,
            RANDOM
        }

        record Bounds(@Default("THROWS") Flaw error) {}

        record Node(int count, Object data) {}

        record Note(Object data) implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0, "")));
        }

        record Count(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                var move = Outcome.to(new Node(self.count + 1, ""));
                return self.count < 5
                        ? move
                        : switch (bounds.error) {
                            case THROWS -> throw new IllegalStateException("too large");
                            case MUTABLE_STATE -> to(new Node(0, new ArrayList<>()));
                            case MUTABLE_MESSAGE ->
                                    move.send(at.self(), new Note(new ArrayList<>()));
                            case NO_SUCH_HOST -> move.send(HostId.of(Node.class, 7), new Note(""));
                            case WRITES -> move.write("");
                            case RANDOM ->
                                    to(new Node(self.count + 1, new SplittableRandom().nextLong()));
                        };
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void deferringChangesNoWalk(Network network) {
        Sweeps.forEach(Sweeps.range(0, 1), seed -> assertSameWalks(seed, network));
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource
    void deferringChangesNoWalkOnMoreSeeds(Network network) {
        Sweeps.forEach(Sweeps.range(1, 8), seed -> assertSameWalks(seed, network));
    }

    @Test
    void deferredStepsBuildNoRows() {
        var tables = new Tables(careless(Careless.Flaw.THROWS), Optimizations.EAGER);
        assertEquals(1, new StepChoices(tables).load(tables.initial().getFirst()));
        assertEquals(0, tables.rowCount());
    }

    @Test
    void deferredStepsAreRepeatedToDetectRandomness() {
        var failed =
                (Verdict.Failed)
                        walk(careless(Careless.Flaw.RANDOM), 1, Optimizations.EAGER).verdict();
        assertEquals(Mistake.Kind.UNSTABLE, failed.mistake().kind());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RANDOM")
    void deferredStepsReportTheSameErrors(Careless.Flaw error) {
        var expected = (Verdict.Failed) walk(careless(error), 1, Optimizations.TABLES).verdict();
        var actual = (Verdict.Failed) walk(careless(error), 1, Optimizations.EAGER).verdict();
        assertEquals(expected, actual);
    }

    private static Instance careless(Careless.Flaw error) {
        return Model.of(Careless.class).within(new Careless.Bounds(error));
    }

    private static void assertSameWalks(long seed, Network network) {
        for (var model :
                List.of(
                        RandomProtocols.instance(seed, network),
                        FaultyProtocols.instance(seed, network),
                        RandomSharedReceivers.instance(seed, network))) {
            for (var instance : List.of(model, model.claiming(List.of()))) {
                var expected = walk(instance, seed, Optimizations.TABLES);
                var actual = walk(instance, seed, Optimizations.EAGER);
                assertEquals(expected.lengths(), actual.lengths());
                assertEquals(expected.reach().actions(), actual.reach().actions());
                assertEquals(expected.reach().situations(), actual.reach().situations());
                assertEquals(expected.reach().localSteps(), actual.reach().localSteps());
                assertEquals(expected.verdict().label(), actual.verdict().label());
                actual.verdict()
                        .counterexample()
                        .ifPresent(new TraceValidator(instance)::assertExecution);
            }
        }
    }

    private static WalkReport walk(Instance instance, long seed, Optimizations mode) {
        var search =
                new RandomSearch(instance.model(), () -> new Tables(instance, mode), Monitors::of);
        var options = new RandomSearch.Options(seed, 1000, WalkPlan.Choice.GUIDED);
        return search.run(
                options, Plan.DEFAULT.withWorkers(1).withDeadlock(false), new Control(), _ -> {});
    }
}
