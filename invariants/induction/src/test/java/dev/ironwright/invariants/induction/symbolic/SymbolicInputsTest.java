package dev.ironwright.invariants.induction.symbolic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionRequest;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Compares symbolic evaluation with ordinary evaluation in random states.
@Tag("integration")
class SymbolicInputsTest {
    private static final int MAX_WORK = 20_000;

    static final class Election implements Protocol<Election.Bounds> {
        record Bounds(@Default("2") int nodes, @Default("0") int slack) {}

        record Node(boolean voted, boolean leader) {}

        record Vote(@Range(min = 0, max = 3) int note) implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Node.class, bounds.nodes(), _ -> Outcome.to(new Node(false, false)));
        }

        record Cast(HostId node) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.voted
                        ? skip("has voted")
                        : to(new Node(true, self.leader)).send(node, new Vote(0));
            }
        }

        record Lead(Bounds bounds) implements ReadInbox<Node, Vote> {
            @Override
            public Outcome<Node> step(Node self, Inbox<Vote> in, Local at) {
                return 2 * (in.sources(_ -> true).size() + bounds.slack) > bounds.nodes
                        ? to(new Node(self.voted, true))
                        : skip("has no majority");
            }
        }

        record OneLeader(Hosts<Node> nodes) implements Invariant {
            @Override
            public boolean holds() {
                return nodes.states().filter(Node::leader).count() <= 1;
            }
        }

        record OneVote(At<Node> node, Packets<Vote> votes) implements Invariant {
            @Override
            public boolean holds() {
                return votes.stream().filter(it -> it.source().equals(node.id())).count()
                        <= (node.state().voted ? 1 : 0);
            }
        }

        record Majority(At<Node> node, Packets<Vote> votes, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                long voters =
                        votes.stream()
                                .filter(it -> it.destination().equals(node.id()))
                                .map(Packet::source)
                                .distinct()
                                .count();
                return !node.state().leader || 2 * voters > bounds.nodes;
            }
        }
    }

    /// There are 100 possible packets, and 20 in each inbox.
    @ParameterizedTest
    @CsvSource({"0, inductive", "1, not-inductive"})
    void quorumsAreDecidedWithoutEnumeratingSubsets(String slack, String verdict) {
        var instance =
                Model.of(Election.class)
                        .within(Map.of("nodes", "5", "slack", slack), Optional.empty());
        var request =
                new InductionRequest(
                        List.of("OneLeader", "OneVote", "Majority"),
                        List.of(),
                        InductionLimits.DEFAULT,
                        Plan.DEFAULT.withWorkers(1).withMaxStates(10));
        assertEquals(
                verdict,
                Induction.decide(instance, request, new Control(), Induction.Listener.SILENT)
                        .verdict());
    }

    @Test
    void sampleEvaluatesCountsLikeTheFormula() {
        var sample = new StateSample(Model.of(Channels.class).within(Map.of(), Optional.empty()));
        var random = new SplittableRandom(Seeds.of(0));
        for (int trial = 0; trial < 100; trial++) {
            var operands = random.ints(6, 0, sample.size()).mapToObj(Formula::ofFact).toList();
            int count = random.nextInt(7);
            var exactly =
                    Formula.and(
                            Formula.atLeast(count, operands),
                            Formula.not(Formula.atLeast(count + 1, operands)));
            var expected =
                    IntStream.range(0, sample.stateCount())
                            .filter(index ->
                                    exactly.holds(
                                            sample.factIdsOfState(index)
                                                    .collect(BitSet::new, BitSet::set, BitSet::or)))
                            .findFirst();
            assertEquals(expected, sample.findSatisfyingState(exactly));
        }
    }

    @Test
    void resultThatRetainsASymbolicCollectionIsRejected() {
        var inputs = new SymbolicInputs(space(Network.UNORDERED_DUPLICATING), true);
        var hosts = inputs.hosts(IntStream.range(0, 2));
        assertEquals(Optional.empty(), inputs.evaluate(() -> hosts, MAX_WORK));
    }

    @Test
    void iterationOnAnOrderedNetworkIsRejectedEvenIfTheModelCatchesErrors() {
        var space = space(Network.ORDERED);
        var inputs = new SymbolicInputs(space, true);
        var packets = (Packets<?>) inputs.packets(PacketGroup.ofMessageType(space, Message.class));
        Supplier<Boolean> code =
                () -> {
                    try {
                        return packets.iterator().hasNext();
                    } catch (Error _) {
                        return true;
                    }
                };
        assertEquals(Optional.empty(), inputs.evaluate(code, MAX_WORK));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void formulasAgreeWithRandomPrograms(Network network) {
        assertAgreement(network, 40);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void formulasAgreeWithManyRandomPrograms(Network network) {
        assertAgreement(network, 1_500);
    }

    private static StateSpace space(Network network) {
        var instance = Model.of(Channels.class).within(Map.of(), Optional.of(network));
        var space =
                new StateSpace(instance, new ObservedValues(() -> new StateSample(instance)), 100);
        var _ = new TransitionSet(space, MAX_WORK);
        assertEquals(8, space.packetFactIds().count());
        return space;
    }

    static final class Channels implements Protocol<Channels.NoBounds> {
        record NoBounds() {}

        record Sender(@Range(min = 0, max = 2) int n) {}

        record Note(boolean flag) implements Message {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup().hosts(Sender.class, 2, _ -> Outcome.to(new Sender(0)));
        }

        record Post(HostId node, boolean flag) implements HostAction<Sender> {
            @Override
            public Outcome<Sender> step(Sender self, Local at) {
                return self.n == 2
                        ? skip("is done")
                        : to(new Sender(self.n + 1)).send(node, new Note(flag));
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static void assertAgreement(Network network, int programCount) {
        var space = space(network);
        var all = PacketGroup.ofMessageType(space, Message.class);
        var inbox = PacketGroup.addressedTo(space, space.instance().hosts().getLast(), _ -> true);
        int comparedCount = 0;
        for (int i = 0; i < programCount; i++) {
            long seed = Seeds.of((long) network.name().hashCode() + i);
            boolean onlySearches = i % 2 == 0;
            var inputs = new SymbolicInputs(space, !onlySearches);
            var symbolic =
                    new RandomSearch(
                            inputs.hosts(IntStream.range(0, 2)),
                            (Packets<?>) inputs.packets(all),
                            (Inbox<?>) inputs.packets(inbox),
                            onlySearches);
            var results = inputs.evaluate(() -> symbolic.run(seed), MAX_WORK);
            if (results.isEmpty()) {
                assertTrue(!onlySearches, "searches were not encoded with seed " + seed);
                continue;
            }
            comparedCount++;
            var random = new SplittableRandom(seed);
            for (int trial = 0; trial < 30; trial++) {
                var state = new BitSet();
                var hosts = new ArrayList<At<Object>>();
                for (int host = 0; host < 2; host++) {
                    int factId = space.firstFactId(host) + random.nextInt(space.domainSize(host));
                    state.set(factId);
                    hosts.add((At<Object>) space.factAt(factId));
                }
                double density = random.nextDouble();
                space.packetFactIds().forEach(it -> state.set(it, random.nextDouble() < density));
                boolean isReversed = network.ordered() && random.nextBoolean();
                var inFlight = all.packetFactIds().stream().filter(state::get).boxed().toList();
                var order = isReversed ? inFlight.reversed() : inFlight;
                var concrete =
                        new RandomSearch(
                                new Hosts<>(hosts),
                                (Packets<?>) all.selectFrom(order),
                                (Inbox<?>) inbox.selectFrom(order),
                                onlySearches);
                assertEquals(
                        List.of(concrete.run(seed)),
                        results.get().entrySet().stream()
                                .filter(it -> it.getValue().holds(state))
                                .map(Map.Entry::getKey)
                                .toList(),
                        () -> "seed " + seed + " in " + concrete);
            }
        }
        assertTrue(comparedCount > programCount / 2, "only searches were compared");
    }
}
