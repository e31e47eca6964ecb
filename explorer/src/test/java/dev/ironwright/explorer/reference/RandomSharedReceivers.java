package dev.ironwright.explorer.reference;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// A finite pseudo-random protocol whose receiving steps read and write the shared variables.
/// The two nodes are interchangeable, and the sink never reads the shared variables.
public final class RandomSharedReceivers implements Protocol<RandomSharedReceivers.Bounds> {

    private static final Model FULL_MODEL = Model.of(RandomSharedReceivers.class);

    /// The faults or limits that a model has.
    public enum Feature {
        NONE,
        GHOST,
        FAULTS,
        PARTITIONS,
        CLOCKS,
        CAPACITY
    }

    /// The parameters of one random protocol.
    ///
    /// @param rarity one in this many tuples violates a claim
    public record Bounds(
            @Default("0") long seed,
            @Default("NONE") Feature feature,
            @Default("1000") int rarity) {

        SplittableRandom randomFor(Object... key) {
            return new Dice(seed).randomFor(key);
        }
    }

    /// The role that receives with the shared variables.
    public record Node(int n, boolean hasSent) {}

    /// The role that receives without them.
    public record Sink(int n) {}

    /// The shared variables.
    public record Board(int n, Optional<HostId> writer) {

        /// Returns what a host may observe without breaking the symmetry.
        List<Object> viewOf(HostId host) {
            return List.of(n, writer.map(host::equals));
        }
    }

    /// The only message type.
    public record Note(int n) implements Message {}

    /// Ghost variables that read the shared component of an action.
    public record LastRead(int n) implements Ghost<LastRead> {
        @Override
        public LastRead after(HostStep step) {
            return step.action() instanceof Hear hear ? new LastRead(hear.board.n) : this;
        }
    }

    /// Returns the protocol for a seed and network. Consecutive seeds have different features.
    public static Instance instance(long seed, Network network) {
        var feature = Feature.values()[Math.floorMod(seed, Feature.values().length)];
        var random = new SplittableRandom(seed);
        var actions =
                FULL_MODEL.actions().stream()
                        .filter(action -> isSupported(action, feature, network))
                        .filter(action -> action.record() != Wipe.class || random.nextBoolean())
                        .toList();
        var bounds = new Bounds(seed, feature, random.nextInt(3) == 0 ? 25 : 1_000_000);
        var model =
                new Model(
                        FULL_MODEL.type(),
                        FULL_MODEL.bounds(),
                        actions,
                        FULL_MODEL.claims(),
                        random.nextBoolean() ? FULL_MODEL.limits() : List.of());
        return ConnectedProtocol.adapt(model, new RandomSharedReceivers(), network)
                .within(
                        Map.of(
                                "seed",
                                "" + bounds.seed,
                                "rarity",
                                "" + bounds.rarity,
                                "feature",
                                (feature == Feature.CAPACITY && !network.consumes()
                                                ? Feature.NONE
                                                : feature)
                                        .name()),
                        Optional.of(network));
    }

    /// Returns an unreduced search of small depth, which checks for deadlocks for some seeds.
    public static Plan plan(long seed) {
        return Plan.DEFAULT
                .withDeadlock(seed % 5 == 0)
                .withSymmetry(Plan.Symmetry.OFF)
                .withMaxDepth(5);
    }

    private static boolean isSupported(ActionType action, Feature feature, Network network) {
        if (ReadInbox.class.isAssignableFrom(action.record())) {
            return !network.consumes() && feature != Feature.PARTITIONS;
        }
        return action.record() != Stamp.class || feature == Feature.CLOCKS;
    }

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(
                                Node.class,
                                2,
                                at -> Outcome.to(new Node(0, false)).send(at.next(), new Note(0)))
                        .hosts(Sink.class, 1, _ -> Outcome.to(new Sink(0)))
                        .shared(new Board(0, Optional.empty()), new Board(1, Optional.empty()))
                        .symmetric(Node.class);
        return switch (bounds.feature) {
            case NONE -> setup;
            case GHOST -> setup.ghost(new LastRead(0));
            case FAULTS ->
                    setup.faults(
                            new Faults()
                                    .crashes(Node.class, 1, node -> new Node(0, node.hasSent))
                                    .drops(1)
                                    .duplicates(1));
            case PARTITIONS -> setup.faults(new Faults().partitions(1));
            case CLOCKS -> setup.clocks(1, 1);
            case CAPACITY -> setup.capacity(1);
        };
    }

    private static Outcome<Node> randomOutcome(
            SplittableRandom random, Action<Node> action, Node self, Local at, boolean mayWrite) {
        return switch (random.nextInt(8)) {
            case 0, 1 -> action.skip("thrown");
            case 2 -> action.stay();
            case 3 ->
                    action.oneOf(
                            randomMove(random, self, at, mayWrite),
                            randomMove(random, self, at, mayWrite));
            default -> randomMove(random, self, at, mayWrite);
        };
    }

    private static Outcome.Move<Node> randomMove(
            SplittableRandom random, Node self, Local at, boolean mayWrite) {
        boolean sends = !self.hasSent && random.nextBoolean();
        var move = Outcome.to(new Node(random.nextInt(2), self.hasSent || sends));
        var destinations = List.of(at.self(), at.next(), at.next(), at.host(Sink.class));
        if (sends) {
            move = move.send(destinations.get(random.nextInt(destinations.size())), new Note(1));
        }
        var writer = random.nextInt(3) == 0 ? Optional.of(at.self()) : Optional.<HostId>empty();
        return mayWrite && random.nextInt(3) > 0
                ? move.write(new Board(random.nextInt(2), writer))
                : move;
    }

    /// Receives with the shared variables, which are between other components.
    public record Hear(boolean eager, Board board, Bounds bounds) implements Receive<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
            var random =
                    bounds.randomFor(
                            "hear",
                            eager,
                            self,
                            in.message(),
                            board.viewOf(at.self()),
                            board.viewOf(in.source()));
            return randomOutcome(random, this, self, at, true);
        }
    }

    /// Receives the same packets without the shared variables.
    public record Overhear(Bounds bounds) implements Receive<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
            return randomOutcome(
                    bounds.randomFor("overhear", self, in.message()), this, self, at, false);
        }
    }

    /// Receives with the shared variables and the clock.
    public record Stamp(Board board, Clock now, Bounds bounds) implements Receive<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
            var random =
                    bounds.randomFor("stamp", now, self, in.message(), board.viewOf(at.self()));
            return randomOutcome(random, this, self, at, true);
        }
    }

    /// Reads an inbox whose filter depends on the shared variables.
    public record Survey(Bounds bounds, Board board) implements ReadInbox<Node, Note> {
        @Override
        public boolean reads(Note note) {
            return note.n == board.n;
        }

        @Override
        public Outcome<Node> step(Node self, Inbox<Note> in, Local at) {
            var random = bounds.randomFor("survey", self, in.size(), board.viewOf(at.self()));
            return randomOutcome(random, this, self, at, true);
        }
    }

    /// Reads an inbox without the shared variables.
    public record Count() implements ReadInbox<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Inbox<Note> in, Local at) {
            return in.size() < 2 ? skip("has too few notes") : to(new Node(1, self.hasSent));
        }
    }

    /// Receives at the role that never reads the shared variables.
    public record Absorb() implements Receive<Sink, Note> {
        @Override
        public Outcome<Sink> step(Sink self, Packet<Note> in, Local at) {
            return to(new Sink(in.message().n));
        }
    }

    /// Changes the shared variables without changing any host or channel.
    public record Wipe() implements SharedAction<Board> {
        @Override
        public Outcome<Board> step(Board board) {
            return board.writer.isEmpty()
                    ? skip("is clean")
                    : to(new Board(1 - board.n, Optional.empty()));
        }
    }

    /// Prunes a random subset of the receiving steps by their effect on the shared variables.
    public record AllowedWrite(Change<Board> board, Packet<Note> packet, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.randomFor("write", board.before().n, board.after().n, packet.message())
                            .nextInt(4)
                    > 0;
        }
    }

    /// A claim about a node and the shared variables.
    public record Consistent(At<Node> node, Board board, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.randomFor("claim", node.state(), board.viewOf(node.id()))
                            .nextInt(bounds.rarity)
                    > 0;
        }
    }

    /// A claim about a packet and the shared variables.
    public record Announced(Packet<Note> packet, Board board, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.randomFor("sent", packet.message(), board.viewOf(packet.source()))
                            .nextInt(bounds.rarity)
                    > 0;
        }
    }

    /// A claim about how the shared variables change.
    public record Steady(Change<Board> board, Bounds bounds) implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.randomFor(
                                    "steady",
                                    board.before().n,
                                    board.after().n,
                                    board.after().writer.isPresent())
                            .nextInt(bounds.rarity)
                    > 0;
        }
    }
}
