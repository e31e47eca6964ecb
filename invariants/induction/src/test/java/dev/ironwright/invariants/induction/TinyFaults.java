package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.TinyProtocol.Board;
import dev.ironwright.invariants.induction.TinyProtocol.Bounds;
import dev.ironwright.invariants.induction.TinyProtocol.Node;
import dev.ironwright.invariants.induction.TinyProtocol.Note;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;

/// A seeded random protocol with one kind of fault, and with actions that read several hosts.
final class TinyFaults implements Protocol<Bounds> {

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Node.class, 2, _ -> Outcome.to(new Node(0)))
                        .shared(new Board(false));
        var none = new Faults();
        return switch (Math.floorMod(bounds.seed(), 5)) {
            case 0 ->
                    setup.clocks(0)
                            .faults(
                                    none.crashes(
                                            Node.class,
                                            1,
                                            it -> new Node(bounds.random(it).nextInt(3))));
            case 1 -> setup.clocks(0).faults(none.drops(1));
            case 2 -> setup.clocks(0).faults(none.duplicates(1));
            case 3 -> setup.clocks(0).faults(none.partitions(1));
            default -> setup.clocks(1);
        };
    }

    record Walk(Clock now, Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            return TinyProtocol.randomOutcome(bounds.random(this, self, at.self()), this, at);
        }
    }

    record Hear(Bounds bounds) implements Receive<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
            return TinyProtocol.randomOutcome(bounds.random(this, self, in), this, at);
        }
    }

    record Meet(Bounds bounds) implements PairAction<Node, Node> {
        @Override
        public Outcome<Node> step(Node self, At<Node> other, Local at) {
            var random = bounds.random(this, self, other);
            if (random.nextInt(3) > 0) return skip("thrown");
            return to(new Node(random.nextInt(3))).write(new Node(random.nextInt(3)));
        }
    }

    record Survey(Bounds bounds) implements ReadHosts<Board, Node> {
        @Override
        public Outcome<Board> step(Board board, Hosts<Node> hosts) {
            return bounds.usuallyTrue(this, board, hosts)
                    ? skip("thrown")
                    : to(new Board(!board.up()));
        }
    }

    record All(Hosts<Node> nodes, Board board, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    record Sent(Packet<Note> note, At<Node> node, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    record Troubled(At<Node> node, Environment now, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(
                    bounds.seed(),
                    node,
                    now.isUp(node.id()),
                    now.clock(node.id()),
                    now.left(),
                    now.groups().size());
        }
    }

    record Many(Packets<Note> notes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("Many", TinyProtocol.unordered(notes.stream()));
        }
    }
}
