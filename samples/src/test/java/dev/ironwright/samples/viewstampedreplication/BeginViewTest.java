package dev.ironwright.samples.viewstampedreplication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.DoViewChange;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Compares `BeginView`, for which [Quorums] reduces each quorum to a pair of messages, with an
/// enumeration of whole quorums.
class BeginViewTest {
    private static final int VIEW = 2;
    private static final HostId PRIMARY = HostId.of(Replica.class, VIEW);
    private static final Replica SELF = Replica.INITIAL.startViewChange(VIEW);

    private record AtPrimary(HostId self, List<HostId> hosts, List<HostId> role) implements Local {
        @Override
        public List<HostId> hosts(Class<?> type) {
            return role;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    void outcomesAreThoseOfAllQuorums(int replicas) {
        var bounds = new Bounds(replicas, 1, 2, VIEW, 2, false);
        var random = new Random(replicas);
        int choices = 0;
        for (int trial = 0; trial < 200; trial++) {
            var packets = randomPackets(random, replicas);
            var current = Values.filter(packets, it -> it.message().view() == VIEW);
            var expected =
                    quorums(current, bounds.f() + 1).map(BeginViewTest::result).distinct().toList();
            var actual = outcomes(bounds, packets);
            assertEquals(Set.copyOf(expected), Set.copyOf(actual), packets::toString);
            // With three replicas, even the order of one sender's messages is kept.
            if (replicas == 3) assertEquals(expected, actual, packets::toString);
            if (expected.size() > 1) choices++;
        }
        assertTrue(choices > 20, choices + " trials had several outcomes");
    }

    /// A released journal selects an outcome by its index. A server receives one message from each
    /// sender in a view, and its inbox is sorted by sender.
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7, 9})
    void outcomesAreInTheOrderOfTheirQuorums(int replicas) {
        var bounds = new Bounds(replicas, 1, 2, VIEW, 2, false);
        var random = new Random(replicas);
        int choices = 0;
        for (int trial = 0; trial < 1000; trial++) {
            var bySender = new TreeMap<HostId, Packet<DoViewChange>>();
            Stream.generate(() -> randomPackets(random, replicas))
                    .limit(2)
                    .flatMap(List::stream)
                    .filter(it -> it.message().view() == VIEW)
                    .forEach(it -> bySender.put(it.source(), it));
            var packets = List.copyOf(bySender.values());
            var expected =
                    quorums(packets, bounds.f() + 1).map(BeginViewTest::result).distinct().toList();
            assertEquals(expected, outcomes(bounds, packets), packets::toString);
            if (expected.size() > 1) choices++;
        }
        assertTrue(choices > 100, choices + " trials had several outcomes");
    }

    /// A sender may occur several times, as after a crash. A log's position determines its
    /// content.
    private static List<Packet<DoViewChange>> randomPackets(Random random, int replicas) {
        var packets = new ArrayList<Packet<DoViewChange>>();
        for (int i = 0; i < replicas + 2; i++) {
            int lastNormal = random.nextInt(VIEW);
            var operation = new Operation(HostId.of(Client.class, 0), lastNormal + 1);
            var log = Collections.nCopies(random.nextInt(3), operation);
            int view = random.nextInt(6) == 0 ? VIEW + 1 : VIEW;
            var message = new DoViewChange(view, log, lastNormal, random.nextInt(log.size() + 1));
            var source = HostId.of(Replica.class, random.nextInt(replicas));
            packets.add(new Packet<>(source, PRIMARY, message));
        }
        return packets;
    }

    private static List<Replica> outcomes(Bounds bounds, List<Packet<DoViewChange>> packets) {
        var ids =
                Values.map(
                        Values.range(0, bounds.replicas() - 1), it -> HostId.of(Replica.class, it));
        var outcome =
                new ViewChanges.BeginView(bounds)
                        .step(
                                SELF,
                                new Inbox<>(PRIMARY, packets),
                                new AtPrimary(PRIMARY, ids, ids));
        return outcome instanceof Outcome.OneOf<Replica>(var moves)
                ? Values.map(moves, Outcome.Move::next)
                : List.of();
    }

    /// Returns all selections of `size` messages from distinct replicas.
    private static Stream<List<DoViewChange>> quorums(List<Packet<DoViewChange>> all, int size) {
        if (size == 0) return Stream.of(List.of());
        if (all.isEmpty()) return Stream.empty();
        var first = all.getFirst();
        var others = Values.filter(all, it -> !it.source().equals(first.source()));
        return Stream.concat(
                quorums(others, size - 1).map(it -> Values.append(it, first.message())),
                quorums(Values.tail(all), size));
    }

    private static Replica result(List<DoViewChange> quorum) {
        var latest =
                Collections.max(
                        quorum,
                        Comparator.comparingInt(DoViewChange::lastNormal)
                                .thenComparingInt(it -> it.log().size()));
        int commit = Collections.max(Values.map(quorum, DoViewChange::commit));
        return SELF.enterView(VIEW, latest.log(), commit);
    }
}
