package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.invariants.scenario.StepPatternWriter;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Deadlocks in the presence of faults, full channels, and crashes with several outcomes.
class FaultsAndCapacityTest {

    record Node(int n) {}

    record Note(int n) implements Message {}

    record Size(@Default("1") int n) {}

    /// The nodes wait for each other. Only one that has crashed greets first.
    static final class Stuck implements Protocol<Size> {
        @Override
        public Setup setup(Size crashes) {
            return new Setup()
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(0)))
                    .over(Network.UNORDERED)
                    .faults(new Faults().crashes(Node.class, crashes.n, _ -> new Node(1)));
        }

        record Recover() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.n == 1 ? to(new Node(2)).send(at.next(), new Note(0)) : skip("waits");
            }
        }

        record Hear() implements Receive<Node, Note> {
            @Override
            public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                return to(new Node(2));
            }
        }

        record Done(At<Node> node) implements Final {
            @Override
            public boolean holds() {
                return node.state().n == 2;
            }
        }
    }

    /// Only a loss empties the network. Size 0 selects the unordered one.
    static final class Unread implements Protocol<Size> {
        @Override
        public Setup setup(Size size) {
            return new Setup()
                    .hosts(
                            Node.class,
                            2,
                            at -> Outcome.to(new Node(0)).send(at.next(), new Note(0)))
                    .over(size.n == 0 ? Network.UNORDERED_LOSSY : Network.ORDERED_LOSSY);
        }

        record Work() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.n == 0 ? to(new Node(1)) : skip("is done");
            }
        }

        record Empty(Packet<Note> note) implements Final {
            @Override
            public boolean holds() {
                return false;
            }
        }
    }

    /// Each node sends three notes before it reads any.
    static final class WriteFirst implements Protocol<Size> {
        @Override
        public Setup setup(Size capacity) {
            return new Setup()
                    .hosts(Node.class, 3, _ -> Outcome.to(new Node(0)))
                    .over(Network.ORDERED)
                    .capacity(capacity.n);
        }

        record Write() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.n < 3
                        ? to(new Node(self.n + 1)).send(at.next(), new Note(self.n))
                        : skip("has written");
            }
        }

        record Read() implements Receive<Node, Note> {
            @Override
            public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                return self.n == 3 ? stay() : skip("writes");
            }
        }

        record Done(At<Node> node) implements Final {
            @Override
            public boolean holds() {
                return node.state().n == 3;
            }
        }
    }

    /// Interchangeable nodes that broadcast forever, so that only the capacity ends the search.
    static final class Flood implements Protocol<Size> {
        @Override
        public Setup setup(Size capacity) {
            return new Setup()
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(0)))
                    .over(Network.UNORDERED)
                    .capacity(capacity.n)
                    .symmetric(Node.class);
        }

        record Write() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                var move = to(new Node(1 - self.n));
                for (var host : at.hosts()) {
                    move = move.send(host, new Note(self.n));
                }
                return move;
            }
        }

        record Read() implements Receive<Node, Note> {
            @Override
            public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                return stay();
            }
        }
    }

    /// A crash keeps the write of 2, loses it, or tears it.
    static final class Torn implements Protocol<Size> {
        @Override
        public Setup setup(Size outcomes) {
            var all = List.of(new Node(2), new Node(0), new Node(1)).subList(0, outcomes.n);
            return new Setup()
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(2)))
                    .symmetric(Node.class)
                    .faults(new Faults().crashesOneOf(Node.class, 1, _ -> all));
        }

        record Atomic(At<Node> node) implements Invariant {
            @Override
            public boolean holds() {
                return node.state().n != 1;
            }
        }

        record Done() implements Final {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    private static Instance of(Class<?> protocol, int size) {
        return Model.of(protocol).within(new Size(size));
    }

    private static List<Instance> deadlocking() {
        return List.of(
                of(Stuck.class, 1),
                of(Unread.class, 0),
                of(Unread.class, 1),
                of(WriteFirst.class, 2));
    }

    @ParameterizedTest
    @EnumSource
    void everySearchOrderFindsDeadlocksDespiteFaults(Order order) {
        for (var instance : deadlocking()) {
            var report = Agreement.check(instance, Plan.DEFAULT.withOrder(order));
            assertInstanceOf(Verdict.Deadlock.class, report.verdict());
            new TraceValidator(instance).assertValidTraces(report);
        }
    }

    @Test
    void partialOrderReductionFindsDeadlocksDespiteFaults() {
        for (var instance : deadlocking()) {
            assertEquals(
                    "deadlock",
                    Agreement.on(instance, Plan.DEFAULT.withPartialOrder(Plan.PartialOrder.ON))
                            .verdict());
        }
    }

    @Test
    void randomSimulationFindsDeadlocksDespiteFaults() {
        for (var instance : deadlocking()) {
            var tables = new Tables(instance);
            var plan = new WalkPlan(1, 50, 20, true, WalkPlan.Choice.UNIFORM);
            var report =
                    new RandomWalkSimulator(tables, Monitors.of(tables), plan)
                            .run(new Control(), _ -> {});
            assertInstanceOf(Verdict.Deadlock.class, report.verdict());
        }
    }

    @Test
    void sendToFullChannelIsDisabledWithReason() {
        var instance = of(WriteFirst.class, 2);
        var trace =
                Agreement.check(instance, Plan.DEFAULT).verdict().counterexample().orElseThrow();
        var reasons =
                new SuccessorGenerator(instance)
                        .disabledActions(trace.last()).stream().map(Disabled::reason);
        assertEquals(3, reasons.filter(it -> it.endsWith("is full")).count());
        assertEquals("holds", Agreement.on(of(WriteFirst.class, 3), Plan.DEFAULT).verdict());
    }

    @Test
    void channelCapacityMakesStateSpaceFinite() {
        var unreduced = Agreement.on(of(Flood.class, 2), Plan.DEFAULT);
        var reduced =
                Agreement.check(of(Flood.class, 2), Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON));
        assertEquals("holds", unreduced.verdict());
        assertEquals("holds", reduced.verdict().label());
        // The two senders are independent: k states each, and k(k+1)/2 unordered pairs.
        long each = Math.round(Math.sqrt((double) unreduced.distinct()));
        assertEquals(each * (each + 1) / 2, reduced.census().distinct());
    }

    @Test
    void channelCapacityIsRejectedWhenZeroOrOnDuplicatingNetwork() {
        assertThrows(IllegalArgumentException.class, () -> new Setup().capacity(0));
        var model = Model.of(Flood.class);
        var thrown =
                assertThrows(
                        MistakeException.class,
                        () ->
                                model.within(
                                        Map.of("n", "1"),
                                        Optional.of(Network.UNORDERED_DUPLICATING)));
        assertTrue(thrown.mistake().what().contains("capacity"));
    }

    @ParameterizedTest
    @CsvSource({"0, error", "1, holds", "2, holds", "3, violated"})
    void everyOutcomeOfACrashIsExplored(int outcomes, String verdict) {
        for (var symmetry : Plan.Symmetry.values()) {
            assertEquals(
                    verdict,
                    Agreement.check(of(Torn.class, outcomes), Plan.DEFAULT.withSymmetry(symmetry))
                            .verdict()
                            .label());
        }
    }

    @Test
    void scenarioStepCanSelectOneOfSeveralCrashOutcomes() {
        var instance = of(Torn.class, 3);
        var stepper = new SuccessorGenerator(instance);
        var all = stepper.successors(stepper.initialStates().getFirst());
        var line = new StepPatternWriter(instance).patternFor(all.get(2), all).toString();
        assertEquals("crash: node0 => node0.n == 1", line);
        var scenario =
                Scenario.parse(
                        "torn.scenario",
                        "Torn\nmodel: torn\n\n" + line + "\ncheck: violates Atomic\n");
        assertEquals(List.of(), new ScenarioReplayer(instance).replay(scenario).failureMessages());
    }
}
