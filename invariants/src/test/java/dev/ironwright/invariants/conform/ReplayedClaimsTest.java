package dev.ironwright.invariants.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

class ReplayedClaimsTest {

    @TempDir Path folder;

    /// Nodes exchange numbers. Each claim is false for a random share of its inputs.
    static final class Gossip implements Protocol<Gossip.Bounds> {
        record Bounds(@Default("0") int seed, @Default("0,1,2,3") List<Integer> numbers) {
            boolean spares(int rarity, Object... inputs) {
                var text = seed + List.of(inputs).toString();
                return Math.floorMod(text.hashCode() * 0x9E3779B9 >> 8, rarity) != 0;
            }
        }

        record Node(int latest, int sentCount) {}

        sealed interface Note extends Message {}

        record Even(int number) implements Note {}

        record Odd(int number) implements Note {}

        record Steps(int count) implements Ghost<Steps> {
            @Override
            public Steps after(HostStep step) {
                return step.sent().isEmpty() ? this : new Steps(count + 1);
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Node.class, 3, _ -> Outcome.to(new Node(0, 0)))
                    .ghost(new Steps(0));
        }

        record Tell(int number, HostId peer) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node(self.latest, self.sentCount + 1))
                        .send(peer, number % 2 == 0 ? new Even(number) : new Odd(number));
            }
        }

        record HearEven() implements Receive<Node, Even> {
            @Override
            public Outcome<Node> step(Node self, Packet<Even> in, Local at) {
                return to(new Node(in.message().number, self.sentCount));
            }
        }

        record HearOdd() implements Receive<Node, Odd> {
            @Override
            public Outcome<Node> step(Node self, Packet<Odd> in, Local at) {
                return stay();
            }
        }

        record OfField(At<Node> node, int number, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(30, node.id(), node.state().latest, number);
            }
        }

        record OfHostAndPacket(At<Node> node, Packet<Note> sent, Bounds bounds)
                implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(300, node.state().latest, sent);
            }
        }

        record OfPair(Packet<Even> one, Packet<Odd> other, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(100, one, other);
            }
        }

        record OfCollections(Hosts<Node> nodes, Packets<Odd> sent, Bounds bounds)
                implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(40, nodes, sent.stream().map(Packet::source).toList());
            }
        }

        record OfCopies(PacketCopies<Even> sent, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(20, sent.all().stream().map(Packet::destination).toList());
            }
        }

        record OfInbox(Inbox<Note> inbox, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(40, inbox.host(), inbox.stream().map(Packet::source).toList());
            }
        }

        record OfWitness(Packet<Odd> sent, Bounds bounds) implements Witnessed<Packet<Note>> {
            @Override
            public Optional<Packet<Note>> witness(Iterable<Packet<Note>> candidates) {
                return Optional.of(candidates.iterator().next())
                        .filter(_ -> bounds.spares(150, sent, Iterables.size(candidates)));
            }
        }

        record OfChange(Change<Node> node, Packet<Even> sent, Bounds bounds)
                implements StepInvariant {
            @Override
            public boolean holds() {
                return bounds.spares(400, node, sent);
            }
        }

        record OfGhost(Change<Steps> change, Steps steps, Bounds bounds) implements StepInvariant {
            @Override
            public boolean holds() {
                return bounds.spares(40, change, steps);
            }
        }

        record OfAbstraction(Tally.Total total, Packet<Odd> sent, Bounds bounds)
                implements Invariant {
            @Override
            public boolean holds() {
                return bounds.spares(100, total, sent);
            }
        }

        record Tallies(Hosts<Node> nodes, Bounds bounds) implements Refinement<Tally.Total> {
            @Override
            public Specified specification() {
                return new Tally().within(bounds);
            }

            @Override
            public Tally.Total abstraction() {
                return new Tally.Total(nodes.states().mapToInt(Node::sentCount).sum());
            }
        }
    }

    static final class Tally implements Specification<Gossip.Bounds> {
        record Total(int value) {}

        @Override
        public Setup setup(Gossip.Bounds bounds) {
            return new Setup().shared(new Total(0));
        }

        record Add(Gossip.Bounds bounds) implements SharedAction<Total> {
            @Override
            public Outcome<Total> step(Total total) {
                return bounds.spares(20, total) ? to(new Total(total.value + 1)) : skip("stops");
            }
        }
    }

    @Test
    void incrementalCheckAgreesWithFullEvaluation() {
        compare(4);
    }

    @Tag("integration")
    @Test
    void incrementalCheckFindsEveryKindOfViolation() {
        assertEquals(Model.of(Gossip.class).claims().size(), compare(40).size());
    }

    /// Returns the claims that were violated after a step.
    private static Set<String> compare(int seedCount) {
        var violated = new HashSet<String>();
        for (int i = 0; i < seedCount; i++) {
            var networks =
                    List.copyOf(
                            EnumSet.range(Network.UNORDERED_DUPLICATING, Network.ORDERED_LOSSY));
            var network = networks.get(i % networks.size());
            var instance =
                    Model.of(Gossip.class)
                            .within(Map.of("seed", "" + Seeds.of(i)), Optional.of(network));
            for (var claim : instance.model().claims()) {
                if (walk(instance.claiming(List.of(claim.name())), i)) {
                    violated.add(claim.name());
                }
            }
        }
        return violated;
    }

    /// Takes random steps, and backtracks at random and after each violation.
    private static boolean walk(Instance instance, int seed) {
        var random = Seeds.random(seed);
        var generator = new SuccessorGenerator(instance);
        var oracle = new StateClaims(instance);
        var undoLog = new UndoLog();
        var hosts = new KnownHosts(instance);
        var states = new ArrayList<>(List.of(generator.initialStates().getFirst()));
        var hostStates = states.getFirst().hosts().stream().<Object>map(At::state).toList();
        var state = new ReplayedSystemState(instance, 1000, hostStates, undoLog);
        var inputs = new OutsideInputs(instance, new TreeSet<>());
        var claims =
                new ReplayedClaims(
                        instance, Set.copyOf(instance.hosts()), Long.MAX_VALUE, inputs, undoLog);
        var initial = claims.check(Optional.empty(), state, hosts);
        assertEquals(oracle.initialViolation(states.getFirst()).isPresent(), initial.isPresent());
        var positions = new ArrayList<Long>();
        boolean hasViolated = false;
        for (int i = 0; i < 40 && initial.isEmpty(); i++) {
            boolean receives = random.nextInt(3) == 0;
            var all = generator.successors(states.getLast());
            var receipts = all.stream().filter(it -> isReceipt(it)).toList();
            var choices = receives && !receipts.isEmpty() ? receipts : all;
            var next = choices.get(random.nextInt(choices.size()));
            if (!(next.step() instanceof Step.Taken step)) continue;
            positions.add(undoLog.position());
            var before = claims.capture(state, hosts);
            int host = instance.indexOf(step.host());
            state.applyStep(host, step, next.after().hosts().get(host).state());
            var actual = claims.check(Optional.of(before), state, hosts);
            var expected =
                    oracle.violation(next.after())
                            .or(() -> oracle.stepViolation(states.getLast(), next.after()));
            assertEquals(
                    expected.map(StateClaims.Violation::property),
                    actual.map(StateClaims.Violation::property),
                    () -> "seed " + seed + ": " + next);
            hasViolated |= actual.isPresent();
            states.add(next.after());
            int undoCount = actual.isPresent() ? 1 : random.nextInt(8) / 7 * 2;
            for (; undoCount > 0 && !positions.isEmpty(); undoCount--) {
                undoLog.revertTo(positions.removeLast());
                states.removeLast();
            }
        }
        return hasViolated;
    }

    private static boolean isReceipt(Trace.Transition transition) {
        return transition.step() instanceof Step.Taken step && step.received().isPresent();
    }

    /// A server announces each number, and can lower its counter for one step.
    static final class Counter implements Protocol<Counter.Sizes> {
        record Sizes(@Default("1") int servers, @Default("1,2") List<Integer> amounts) {}

        record Server(int count) {}

        record Client(int seen) {}

        record Raise(int amount) implements Message {}

        record Counted(int count) implements Message {}

        record Replies(int count) implements Ghost<Replies> {
            @Override
            public Replies after(HostStep step) {
                return new Replies(count + step.sent().size());
            }
        }

        @Override
        public Setup setup(Sizes bounds) {
            return new Setup()
                    .hosts(Server.class, bounds.servers, _ -> Outcome.to(new Server(0)))
                    .hosts(Client.class, 1, _ -> Outcome.to(new Client(0)))
                    .clients(Client.class, Raise.class, Counted.class)
                    .ghost(new Replies(0));
        }

        record Announce() implements HostAction<Server> {
            @Override
            public Outcome<Server> step(Server self, Local at) {
                return to(new Server(self.count + 1)).send(at.self(), new Counted(self.count + 1));
            }
        }

        record Lower() implements HostAction<Server> {
            @Override
            public Outcome<Server> step(Server self, Local at) {
                return to(new Server(self.count - 1));
            }
        }

        record Serve() implements Receive<Server, Raise> {
            @Override
            public Outcome<Server> step(Server self, Packet<Raise> in, Local at) {
                return to(new Server(in.message().amount));
            }
        }

        record Covered(At<Server> server, Packet<Counted> sent) implements Invariant {
            @Override
            public boolean holds() {
                return sent.message().count <= server.state().count;
            }
        }

        record Positive(Packet<Counted> sent) implements Invariant {
            @Override
            public boolean holds() {
                return sent.message().count > 0;
            }
        }

        record Requested(At<Server> server, Sizes bounds) implements Invariant {
            @Override
            public boolean holds() {
                return server.state().count == 0 || bounds.amounts.contains(server.state().count);
            }
        }

        record ClientIsBehind(At<Client> client, At<Server> server) implements Invariant {
            @Override
            public boolean holds() {
                return client.state().seen <= server.state().count;
            }
        }

        record FewReplies(Replies replies) implements Invariant {
            @Override
            public boolean holds() {
                return replies.count < 3;
            }
        }
    }

    private static final String ANNOUNCE = "{'action':'Announce'}\n";
    private static final String LOWER = "{'action':'Lower'}\n";
    private static final String RAISE =
            "{'action':'Serve','received':{'host':'client5','message':{'#':'Raise','amount':7}}}\n";

    private ConformanceResult conform(String lines, int servers, long claimLimit, String... claims)
            throws IOException {
        var text = "{'host':'server0','protocol':'counter','state':{'count':0}}\n" + lines;
        Files.writeString(folder.resolve("a.log"), text.replace('\'', '"'));
        try (var logs = new StepLogs(folder, ".log")) {
            return logs.replayToEnd(
                    Model.of(Counter.class)
                            .within(Map.of("servers", "" + servers), Optional.empty())
                            .claiming(List.of(claims)),
                    new LogReplayer.Effort(1000, claimLimit));
        }
    }

    private static void assertViolatedAt(int line, ConformanceResult result) {
        var location =
                assertInstanceOf(ConformanceResult.ClaimViolated.class, result).logLocation();
        assertTrue(location.endsWith(":" + line), location);
    }

    private static void assertDoubts(ConformanceResult result, String... claims) {
        assertInstanceOf(ConformanceResult.Conforms.class, result);
        assertEquals(
                List.of(claims),
                result.doubts().stream().map(Doubt::claims).flatMap(List::stream).toList());
    }

    @Tag("integration")
    @Test
    void violationThatLastsOneStepOfALongLogIsFound() throws IOException {
        var lines = ANNOUNCE.repeat(2500) + LOWER + ANNOUNCE.repeat(100);
        assertViolatedAt(
                2502, conform(lines, 1, LogReplayer.Effort.DEFAULT.claimLimit(), "Covered"));
    }

    @Tag("integration")
    @Test
    void onlyAClaimWhoseCostGrowsReachesTheLimit() throws IOException {
        var result = conform(ANNOUNCE.repeat(2500), 1, 1, "Covered", "Positive");
        assertDoubts(result, "Covered");
        assertEquals(Map.of("Covered", SkipReason.TOO_SLOW), result.coverage().skippedClaims());
    }

    @Test
    void missingLogOfAServerIsADoubt() throws IOException {
        assertDoubts(conform(ANNOUNCE, 2, 1, "Covered", "Positive"), "Covered", "Positive");
    }

    @Test
    void claimAboutExternalClientsDoesNotApply() throws IOException {
        assertDoubts(conform(ANNOUNCE, 1, 1, "ClientIsBehind", "FewReplies"));
    }

    @Test
    void falseClaimAboutGhostVariablesIsADoubtWithoutTheClients() throws IOException {
        assertDoubts(conform(ANNOUNCE.repeat(3) + LOWER, 1, 1, "FewReplies"), "FewReplies");
    }

    @Test
    void claimIsStillCheckedAfterARequestBeyondTheBounds() throws IOException {
        assertDoubts(conform(RAISE, 1, 1, "Requested"));
        assertViolatedAt(3, conform(RAISE + LOWER, 1, 1, "Requested"));
    }
}
