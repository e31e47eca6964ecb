package dev.ironwright.invariants;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.List;

/// Seeded random protocols on the duplicating network, with rarely false claims over packets.
///
/// Every decision is a hash of the seed and its inputs. The hash includes qualified class names,
/// so moving this class or renaming its records changes the protocol of every seed.
public final class RandomGossip implements Protocol<RandomGossip.Bounds> {

    public static final Plan PLAN =
            Plan.DEFAULT.withDeadlock(false).withMaxDepth(6).withSymmetry(Plan.Symmetry.OFF);

    /// The parameters of one random protocol.
    ///
    /// @param notes the number of different messages
    /// @param rarity one in this many tuples violates a claim
    public record Bounds(
            @Default("0") int seed, @Default("2") int notes, @Default("9") int rarity) {

        int pick(int choices, Object... inputs) {
            return Math.floorMod(StableHash.of(List.of(seed, List.of(inputs))), choices);
        }

        boolean allows(Object... tuple) {
            return pick(rarity, tuple) != 0;
        }
    }

    record Node(int phase) {}

    record Note(int value) implements Message {}

    public static Instance withMaskClaims(long seed) {
        return Model.of(RandomGossip.class)
                .within(new Bounds((int) seed, 2 + Math.floorMod(seed, 3), 400))
                .claiming(List.of("HostAndPacket", "TwoPackets", "OnePacket", "Changes"));
    }

    /// Returns an instance with the named claim, which searches a `Packets` component.
    public static Instance withSetClaim(long seed, String claim) {
        return Model.of(RandomGossip.class)
                .within(new Bounds((int) seed, 3, 12 + 12 * Math.floorMod(seed, 8)))
                .claiming(List.of(claim));
    }

    public static Instance large() {
        return Model.of(RandomGossip.class)
                .within(new Bounds(2, 30, Integer.MAX_VALUE))
                .claiming(List.of("HostAndPacket", "TwoPackets"));
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Node.class, 3, _ -> Outcome.to(new Node(0)));
    }

    private static Outcome<Node> move(Bounds bounds, Local at, Object input) {
        var move = Outcome.to(new Node(bounds.pick(2 + bounds.notes, "next", at.self(), input)));
        for (int i = bounds.pick(3, "sends", at.self(), input); i > 0; i--) {
            var to = at.hosts().get(bounds.pick(3, "to", i, at.self(), input));
            move = move.send(to, new Note(bounds.pick(bounds.notes, "note", i, at.self(), input)));
        }
        return move;
    }

    record Tick(boolean other, Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            return other && bounds.notes < 5 && bounds.pick(2, self) == 0
                    ? skip("idle")
                    : move(bounds, at, List.of(self, other));
        }
    }

    record Hear(Bounds bounds) implements Receive<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
            int kind = bounds.pick(5, self, in);
            return kind < 3
                    ? skip("ignored " + kind)
                    : kind == 3 ? stay() : move(bounds, at, List.of(self, in));
        }
    }

    record Count(Bounds bounds) implements ReadInbox<Node, Note> {
        @Override
        public boolean reads(Note note) {
            return note.value == 0;
        }

        @Override
        public Outcome<Node> step(Node self, Inbox<Note> inbox, Local at) {
            return inbox.size() < 2
                    ? skip("too few")
                    : move(bounds, at, List.of(self, inbox.packets()));
        }
    }

    record HostAndPacket(At<Node> node, Packet<Note> packet, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node, packet);
        }
    }

    record TwoPackets(Packet<Note> one, Packet<Note> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(one, other);
        }
    }

    record OnePacket(Packet<Note> packet, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return bounds.pick(20, packet) != 0;
        }
    }

    record Changes(Change<Node> node, Bounds bounds) implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.allows(node);
        }
    }

    record Contains(At<Node> node, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var first = new Packet<>(node.id(), node.id(), new Note(bounds.pick(3, node)));
            var second = new Packet<>(new HostId("node", 0), node.id(), new Note(1));
            boolean hasFirst = all.all().contains(first);
            boolean hasSecond = all.all().contains(second);
            return all.isEmpty()
                    || !hasFirst && !hasSecond
                    || bounds.pick(Math.max(6, bounds.rarity / 16), node, hasFirst, hasSecond) != 0;
        }
    }

    record Matches(Packet<Note> packet, At<Node> node, Packets<Note> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return all.stream().noneMatch(it -> it.source().equals(packet.destination()))
                    || all.messages().allMatch(it -> it.value <= node.state().phase)
                    || bounds.allows(node, packet, all.messages().anyMatch(it -> it.value == 2));
        }
    }

    record Filters(Hosts<Node> nodes, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            int phase = nodes.all().getFirst().state().phase;
            var found = all.stream().filter(it -> it.message().value == phase).limit(2).toList();
            return found.size() < 2
                    || bounds.allows(found, all.sources(it -> it.value == 1).size());
        }
    }

    /// Its first filter is the same in every evaluation.
    record Narrows(At<Node> node, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var found =
                    all.stream()
                            .filter(it -> it.message().value != 1)
                            .filter(it -> it.source().equals(node.id()))
                            .toList();
            boolean other =
                    all.messages()
                            .filter(it -> it.value == 1)
                            .anyMatch(it -> it.value == node.state().phase);
            return found.size() < 2 || bounds.allows(node, found, other);
        }
    }

    record Iterates(At<Node> node, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            int sum = 0;
            for (var packet : all) {
                sum += packet.message().value;
            }
            return sum < 4 || bounds.allows(node, sum);
        }
    }

    /// Its predicate has a side effect, so it must not be applied outside an evaluation.
    record Collects(At<Node> node, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var seen = new ArrayList<Note>();
            return all.messages().anyMatch(it -> !seen.add(it))
                    || seen.size() < 4
                    || bounds.allows(node, seen.size());
        }
    }

    /// Its predicate reads the set again, but only for some packets.
    record Nests(At<Node> node, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return all.stream()
                    .noneMatch(it ->
                            it.message().value == 2
                                    && all.size() > 3
                                    && !bounds.allows(node, it, all.size()));
        }
    }

    record Throws(At<Node> node, Packets<Note> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return all.stream().allMatch(it -> 1 / bounds.pick(bounds.rarity, node, it) >= 0);
        }
    }

    /// Maps a state to its number of packets with one value.
    record Refines(Hosts<Node> nodes, Packets<Note> all, Bounds bounds)
            implements Refinement<Tally.Total> {
        @Override
        public Specified specification() {
            return new Tally().within(new Tally.None());
        }

        @Override
        public Tally.Total abstraction() {
            long count = all.messages().filter(it -> it.value == bounds.seed % 3).count();
            boolean jumps = count > 1 && !bounds.allows(nodes.all(), count);
            return new Tally.Total(count + (jumps ? 9 : 0));
        }

        @Override
        public int steps() {
            return 2;
        }
    }
}
