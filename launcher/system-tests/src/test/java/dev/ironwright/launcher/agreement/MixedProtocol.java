package dev.ironwright.launcher.agreement;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Conjunction;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The parts from which [MixedProtocols] combines every kind of component, action, network and fault.
///
/// Each result is a hash of the seed and of some inputs. Claims read only some fields, as real ones
/// do, and nothing depends on a node's id. Every send uses up fuel, so no constraint is needed.
final class MixedProtocol implements Protocol<MixedProtocol.Bounds> {

    /// @param faults one bit for each of crashes, drops, duplicates, partitions, clocks and capacity
    /// @param rarity one in this many inputs violates a claim
    record Bounds(
            @Default("0") long seed,
            @Default("0") int faults,
            @Default("false") boolean connected,
            @Default("true") boolean shared,
            @Default("true") boolean ghost,
            @Default("30") int rarity) {

        int pick(int choices, int... inputs) {
            long hash = seed;
            for (int input : inputs) {
                hash = (hash + input + 1) * 0x9E3779B97F4A7C15L;
                hash ^= hash >>> 29;
            }
            return Math.floorMod(hash, choices);
        }

        /// Returns false for a few inputs, and only after some steps, so that the caches fill first.
        boolean allows(Node node, int claim, int input) {
            return node.mark < 2 || pick(rarity, claim, node.fuel, input) > 0;
        }

        boolean has(int fault) {
            return (faults >> fault & 1) == 1;
        }
    }

    /// @param unread a field that only actions read
    record Node(int fuel, int mark, int unread) {}

    record Hub(int fuel, int mark) {}

    record Board(int mark, int unread) {}

    sealed interface Word extends Message {
        int value();
    }

    record Note(int value) implements Word {}

    record Ack(int value) implements Word {}

    record Watch(int sends) implements Ghost<Watch> {
        @Override
        public Watch after(HostStep step) {
            return new Watch((sends + step.sent().size()) % 2);
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Node.class, 2, _ -> Outcome.to(new Node(1, 0, 0)))
                        .hosts(Hub.class, 1, at -> Outcome.to(new Hub(1, 0)))
                        .symmetric(Node.class);
        setup = bounds.shared ? setup.shared(new Board(0, 0)) : setup;
        setup = bounds.ghost ? setup.ghost(new Watch(0)) : setup;
        setup = bounds.has(5) ? setup.capacity(2) : setup;
        var faults = new Faults();
        faults =
                bounds.has(0)
                        ? faults.crashes(Node.class, 1, it -> new Node(it.fuel, 0, it.unread))
                        : faults;
        if (bounds.connected) {
            faults = bounds.has(1) || bounds.has(2) ? faults.resets(1) : faults;
        } else {
            faults = faults.drops(bounds.has(1) ? 1 : 0).duplicates(bounds.has(2) ? 1 : 0);
        }
        setup = setup.faults(bounds.has(3) ? faults.partitions(1) : faults);
        return bounds.has(4) ? setup.clocks(1) : setup;
    }

    private static Outcome.Move<Node> changed(Node self, Bounds bounds, int action, int input) {
        int mark = bounds.pick(3, action, self.mark, self.unread, input);
        return Outcome.to(new Node(self.fuel, mark, bounds.pick(4, action, mark, input) / 3));
    }

    record Speak(boolean twice, Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (self.fuel == 0) return skip("has no fuel");
            int value = bounds.pick(2, 0, self.mark, twice ? 1 : 0);
            var move =
                    to(new Node(self.fuel - 1, value, self.unread))
                            .send(at.host(Hub.class), new Note(value));
            Word second =
                    bounds.pick(2, 1, value) == 0 ? new Note(bounds.pick(2, 2)) : new Ack(value);
            return twice ? move.send(at.host(Hub.class), second) : move;
        }
    }

    /// Changes a node alone, so that a cache which ignores hosts has seen the same packets before.
    record Drift() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            return self.fuel > 0 || self.mark == 2
                    ? skip("stays")
                    : to(new Node(0, 2, self.unread));
        }
    }

    record Answer(Bounds bounds) implements Receive<Hub, Word> {
        @Override
        public Outcome<Hub> step(Hub self, Packet<Word> in, Local at) {
            int choice = bounds.pick(6, 3, self.mark, code(in.message()));
            if (choice == 0) return skip("is busy");
            return choice < 3 || self.fuel == 0
                    ? to(new Hub(self.fuel, choice % 2))
                    : to(new Hub(0, choice % 2)).send(in.source(), new Ack(choice % 2));
        }
    }

    record Hear(Bounds bounds) implements Receive<Node, Ack> {
        @Override
        public Outcome<Node> step(Node self, Packet<Ack> in, Local at) {
            return oneOf(
                    List.of(
                            changed(self, bounds, 4, in.message().value),
                            changed(self, bounds, 5, 0)));
        }
    }

    record Notice(Bounds bounds) implements Receive<Hub, ConnectionReset> {
        @Override
        public Outcome<Hub> step(Hub self, Packet<ConnectionReset> in, Local at) {
            return to(new Hub(self.fuel, bounds.pick(2, 6, self.mark)));
        }
    }

    record Overhear(Board board, Bounds bounds) implements Receive<Hub, Note> {
        @Override
        public Outcome<Hub> step(Hub self, Packet<Note> in, Local at) {
            return board.mark == in.message().value
                    ? skip("knows it")
                    : to(new Hub(self.fuel, board.unread));
        }
    }

    record Survey(Bounds bounds) implements ReadInbox<Hub, Note> {
        @Override
        public Outcome<Hub> step(Hub self, Inbox<Note> in, Local at) {
            return in.size() < 2
                    ? skip("waits")
                    : to(new Hub(self.fuel, bounds.pick(2, 7, in.size())));
        }
    }

    record Wake(Clock now, Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            return now.tick() == 0 || self.mark > 0 ? skip("sleeps") : changed(self, bounds, 8, 0);
        }
    }

    record Meet(Bounds bounds) implements PairAction<Node, Hub> {
        @Override
        public Outcome<Node> step(Node self, At<Hub> hub, Local at) {
            return hub.state().mark == 0
                    ? skip("is absent")
                    : changed(self, bounds, 9, 0).write(new Hub(hub.state().fuel, 0));
        }
    }

    record Post(Bounds bounds) implements HostSharedAction<Node, Board> {
        @Override
        public Outcome<Node> step(Node self, Board board, Local at) {
            return self.mark != 1
                    ? skip("has no news")
                    : changed(self, bounds, 10, board.mark).write(new Board(1, board.unread));
        }
    }

    record Wipe(Bounds bounds) implements SharedAction<Board> {
        @Override
        public Outcome<Board> step(Board board) {
            return board.mark == 0
                    ? skip("is empty")
                    : to(new Board(0, bounds.pick(2, 11, board.unread)));
        }
    }

    record Count(Bounds bounds) implements ReadHosts<Board, Node> {
        @Override
        public Outcome<Board> step(Board board, Hosts<Node> nodes) {
            return nodes.states().anyMatch(it -> it.fuel > 0)
                    ? skip("waits")
                    : to(new Board(marks(nodes) % 2, board.unread));
        }
    }

    private static int code(Message message) {
        return message instanceof Word word ? 1 + word.value() + (word instanceof Ack ? 2 : 0) : 5;
    }

    /// Returns a number that depends on the messages, but not on their order.
    private static int code(Stream<? extends Message> messages) {
        return messages.mapToInt(it -> 1 << 3 * code(it)).sum();
    }

    private static int code(Queued<?> packet) {
        return code(packet.message()) + 7 * code(packet.ahead().stream()) + packet.behind().size();
    }

    private static int marks(Hosts<Node> nodes) {
        return nodes.states().mapToInt(Node::mark).sum();
    }

    record OnHub(At<Node> node, At<Hub> hub, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 20, hub.state().mark);
        }
    }

    record OnNodes(At<Node> node, Hosts<Node> nodes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 21, marks(nodes));
        }
    }

    record OnPacket(At<Node> node, Packet<Word> packet, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 22, code(packet.message()));
        }
    }

    record OnPackets(At<Node> node, Packets<Word> packets, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 23, code(packets.messages()));
        }
    }

    record OnCopies(At<Node> node, PacketCopies<Note> copies, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 24, code(copies.messages()));
        }
    }

    record OnQueued(At<Node> node, Queued<Note> queued, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 25, code(queued));
        }
    }

    record OnInbox(At<Node> node, Inbox<Word> inbox, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 26, code(inbox.stream().map(Packet::message)));
        }
    }

    record OnBoard(At<Node> node, Board board, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 27, board.mark);
        }
    }

    record OnWatch(At<Node> node, Watch watch, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 28, watch.sends);
        }
    }

    record OnFaults(At<Node> node, Environment faults, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(
                    node.state(), 29, faults.down().size() + 2 * faults.clock(node.id()).tick());
        }
    }

    record OnUsed(At<Node> node, Meter.Used used, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 30, used.fuel);
        }
    }

    record FindsQueued(At<Node> node, Queued<Word> queued, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return !bounds.allows(node.state(), 31, code(queued));
        }
    }

    record FindsCopies(At<Node> node, PacketCopies<Word> copies, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return !bounds.allows(node.state(), 32, code(copies.messages()));
        }
    }

    record FindsPackets(At<Node> node, Packets<Note> packets, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return !bounds.allows(node.state(), 33, code(packets.messages()));
        }
    }

    record RestsWithCopies(At<Node> node, PacketCopies<Word> copies, Bounds bounds)
            implements Final {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 34, code(copies.messages()));
        }
    }

    record RestsWithQueued(At<Node> node, Queued<Word> queued, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 35, code(queued));
        }
    }

    record LimitsQueued(At<Node> node, Queued<Note> queued, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 36, code(queued));
        }
    }

    record LimitsCopies(At<Node> node, PacketCopies<Word> copies, Bounds bounds)
            implements Constraint {
        @Override
        public boolean holds() {
            return bounds.allows(node.state(), 37, code(copies.messages()));
        }
    }

    record StepsWithQueued(Change<Node> node, Queued<Word> queued, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.after(), 38, code(queued) + node.before().mark);
        }
    }

    record StepsWithCopies(Change<Node> node, PacketCopies<Word> copies, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.after(), 39, code(copies.messages()) + node.before().mark);
        }
    }

    record Both(At<Node> node, Packet<Word> packet, Bounds bounds) implements Conjunction {
        @Override
        public List<Part> parts() {
            return List.of(
                    part("node", bounds.allows(node.state(), 50, 0)),
                    implies(
                            "ack",
                            packet.message() instanceof Ack,
                            () -> bounds.allows(node.state(), 51, code(packet.message()))));
        }
    }

    record Justified(At<Node> node, Packet<Word> word, Bounds bounds)
            implements Witnessed<Packet<Word>> {
        @Override
        public Optional<Packet<Word>> witness(Iterable<Packet<Word>> candidates) {
            for (var candidate : candidates) {
                if (bounds.allows(node.state(), 52, code(candidate.message())))
                    return Optional.of(candidate);
            }
            return Optional.empty();
        }
    }

    /// Maps a state to the fuel that is used up, except for a few states.
    record Burns(Hosts<Node> nodes, Packets<Word> packets, Bounds bounds)
            implements Refinement<Meter.Used> {
        @Override
        public Specified specification() {
            return new Meter().within(new Meter.NoBounds());
        }

        @Override
        public Meter.Used abstraction() {
            int used = 2 - nodes.states().mapToInt(Node::fuel).sum();
            return new Meter.Used(
                    used < 2
                                    || bounds.pick(
                                                    bounds.rarity,
                                                    marks(nodes),
                                                    code(packets.messages()))
                                            > 0
                            ? used
                            : 0);
        }
    }

    static final class Meter implements Specification<Meter.NoBounds> {
        record NoBounds() {}

        record Used(int fuel) {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup().shared(new Used(0));
        }

        record Use() implements SharedAction<Used> {
            @Override
            public Outcome<Used> step(Used used) {
                return to(new Used(used.fuel + 1));
            }
        }
    }
}
