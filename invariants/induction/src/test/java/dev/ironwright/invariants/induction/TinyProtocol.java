package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.*;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A model with random actions and claims, small enough to enumerate all type-correct states.
final class TinyProtocol implements Protocol<TinyProtocol.Bounds> {

    record Bounds(@Default("0") long seed, @Default("5") int rarity) {

        SplittableRandom random(Object... inputs) {
            return new SplittableRandom(31 * seed + Arrays.toString(inputs).hashCode());
        }

        boolean usuallyTrue(Object... inputs) {
            return random(inputs).nextInt(rarity) > 0;
        }
    }

    record Node(@Range(min = 0, max = 2) int n) {}

    record Note(@Range(min = 0, max = 1) int n) implements Message {}

    record Board(boolean up) {}

    record Watch(@Range(min = 0, max = 1) int n, Bounds bounds) implements Ghost<Watch> {
        @Override
        public Watch after(HostStep step) {
            return new Watch(bounds.random(this, step).nextInt(2), bounds);
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Node.class, 2, _ -> Outcome.to(new Node(0)))
                .shared(new Board(false))
                .ghost(new Watch(0, bounds));
    }

    static Outcome<Node> randomOutcome(SplittableRandom random, Action<Node> action, Local at) {
        int kind = random.nextInt(8);
        if (kind < 3) return action.skip("thrown");
        if (kind == 3) return action.stay();
        var move = move(random, at);
        return kind < 7 ? move : action.oneOf(List.of(move, move(random, at)));
    }

    /// Returns the packets as sorted text, so that the result does not depend on the
    /// network's order.
    static List<String> unordered(Stream<Packet<Note>> notes) {
        return notes.map(Packet::toString).sorted().toList();
    }

    private static Outcome.Move<Node> move(SplittableRandom random, Local at) {
        var move = Outcome.to(new Node(random.nextInt(3)));
        return random.nextBoolean() ? move : move.send(at.next(), new Note(random.nextInt(2)));
    }

    record Walk(boolean fast, Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            return randomOutcome(bounds.random(this, self, at.self()), this, at);
        }
    }

    record Hear(Bounds bounds) implements Receive<Node, Note> {
        @Override
        public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
            return randomOutcome(bounds.random(this, self, in), this, at);
        }
    }

    record Touch(Bounds bounds) implements HostSharedAction<Node, Board> {
        @Override
        public Outcome<Node> step(Node self, Board board, Local at) {
            var random = bounds.random(this, self, board);
            if (random.nextInt(3) == 0) return skip("thrown");
            var move = move(random, at);
            return random.nextBoolean() ? move : move.write(new Board(!board.up()));
        }
    }

    record Turn(Bounds bounds) implements SharedAction<Board> {
        @Override
        public Outcome<Board> step(Board board) {
            return bounds.usuallyTrue(this, board) ? to(new Board(!board.up())) : skip("thrown");
        }
    }

    record Pair(At<Node> one, At<Node> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id()) || bounds.usuallyTrue(this);
        }
    }

    record All(Hosts<Node> nodes, Board board, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    record Sent(Packet<Note> note, At<Node> node, boolean flag, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    record SentBoth(Packet<Note> one, Packet<Note> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    record Many(Packets<Note> notes, At<Node> node, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("Many", unordered(notes.stream()), node);
        }
    }

    record Watched(At<Node> node, Watch watch, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    record Answered(Packet<Note> note, Bounds bounds) implements Witnessed<Packet<Note>> {
        @Override
        public Optional<Packet<Note>> witness(Iterable<Packet<Note>> notes) {
            for (var each : notes) {
                if (bounds.random(this, each).nextBoolean()) return Optional.of(each);
            }
            return Optional.empty();
        }
    }

    record Kept(At<Node> node, Bounds bounds) implements Witnessed<At<Node>> {
        @Override
        public Optional<At<Node>> witness(Iterable<At<Node>> nodes) {
            for (var each : nodes) {
                if (bounds.random(this, each).nextBoolean()) return Optional.of(each);
            }
            return Optional.empty();
        }
    }
}
