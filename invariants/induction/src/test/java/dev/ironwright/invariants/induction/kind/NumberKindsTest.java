package dev.ironwright.invariants.induction.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class NumberKindsTest {

    /// Has terms, log indices, log entries and host indices.
    public static final class Logs implements Protocol<Logs.Bounds> {
        record Bounds() {}

        record Node(
                int term,
                List<Integer> log,
                long committed,
                Map<Integer, Integer> matched,
                Optional<Integer> newest)
                implements Copyable<Node> {}

        record Append(int leaderTerm, int position, int command) implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(
                            Node.class,
                            2,
                            _ -> Outcome.to(new Node(0, List.of(), 0, Map.of(), Optional.empty())));
        }

        record Store() implements Receive<Node, Append> {
            @Override
            public Outcome<Node> step(Node self, Packet<Append> in, Local at) {
                var append = in.message();
                if (append.position != self.log.size()) {
                    return skip("has a gap at %d in term %d".formatted(append.position, self.term));
                }
                return to(
                        self.with(Node::term, self.log.isEmpty() ? append.leaderTerm : 0)
                                .with(Node::log, Values.append(self.log, append.command))
                                .with(
                                        Node::committed,
                                        Math.max(self.committed, append.position + 1L))
                                .with(
                                        Node::matched,
                                        Values.put(
                                                self.matched, in.source().index(), append.position))
                                .with(
                                        Node::newest,
                                        self.log.stream().map(entry -> entry).findFirst()));
            }
        }
    }

    /// Compares the fields of its entries in different ways.
    public static final class Stamps implements Protocol<Stamps.Limits> {
        record Limits() {}

        record Entry(int stamp, long epoch, int key, long tenant, int value, long size) {
            boolean precedes(Entry other) {
                boolean isEarlier = stamp < other.stamp && epoch <= other.epoch;
                return isEarlier
                        && key == other.key
                        && tenant == other.tenant
                        && value < 9
                        && size > 2;
            }
        }

        record Shelf(List<Entry> entries) {}

        @Override
        public Setup setup(Limits bounds) {
            return new Setup().hosts(Shelf.class, 1, _ -> Outcome.to(new Shelf(List.of())));
        }

        record Trim() implements HostAction<Shelf> {
            @Override
            public Outcome<Shelf> step(Shelf self, Local at) {
                return to(
                        new Shelf(
                                Values.filter(
                                        self.entries, it -> it.precedes(self.entries.getLast()))));
            }
        }
    }

    @Test
    void numbersAreOrderedOnlyIfTwoVariablesAreComparedByOrder() {
        var kinds = new NumberKinds(Model.of(Stamps.class));
        var fields = List.of("stamp", "epoch", "key", "tenant", "value", "size");

        var ordered = Values.filter(fields, it -> kinds.ofMember(it).isOrdered());

        assertEquals(List.of("stamp", "epoch"), ordered);
    }

    @Test
    void numbersHaveTheSameKindOnlyIfTheModelRelatesThem() {
        var kinds = new NumberKinds(Model.of(Logs.class));
        var log = kinds.ofMember("log");
        var matched = kinds.ofMember("matched");
        var groups =
                List.of(
                        List.of(kinds.ofMember("term"), kinds.ofMember("leaderTerm")),
                        List.of(
                                log.key(),
                                kinds.ofMember("position"),
                                kinds.ofMember("committed"),
                                matched.element()),
                        List.of(
                                log.element(),
                                kinds.ofMember("command"),
                                kinds.ofMember("newest").element()),
                        List.of(kinds.hostIndex(), matched.key()));
        for (int i = 0; i < groups.size(); i++) {
            for (int j = 0; j < groups.size(); j++) {
                for (var kind : groups.get(j)) {
                    assertEquals(
                            i == j,
                            groups.get(i).getFirst().isSameAs(kind),
                            "groups %d and %d".formatted(i, j));
                }
            }
        }
    }
}
