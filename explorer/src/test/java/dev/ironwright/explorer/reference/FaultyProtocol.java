package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/// A pseudo-random protocol for testing all kinds of fault; see [FaultyProtocols].
///
/// It is smaller than [RandomProtocol], because faults multiply the states. Each result depends
/// only on the seed and the inputs.
public class FaultyProtocol implements Protocol<FaultyProtocol.Bounds> {

    /// The parameters of one random protocol.
    ///
    /// @param rarity one in this many tuples violates a claim
    public record Bounds(
            @Default("0") long seed,
            @Default("2") int walkers,
            @Default("0") int partitions,
            @Default("true") boolean shared,
            @Default("true") boolean ghost,
            @Default("1000") int rarity,
            @Default("0") int capacity) {

        SplittableRandom randomFor(Object... key) {
            return new Dice(seed).randomFor(key);
        }

        /// Returns true for all but about one in `rarity` keys.
        boolean usuallyTrue(Object... claim) {
            return randomFor(claim).nextInt(rarity) > 0;
        }
    }

    /// The first role.
    public record Walker(int n) {}

    /// The second role, which has one host.
    public record Keeper(int n) {}

    /// The shared variables.
    public record Board(int n) {}

    /// The only message type.
    public record Note(int n) implements Message {}

    /// Ghost variables whose next value depends on every part of a step.
    public record Watch(Dice dice, int n) implements Ghost<Watch> {
        @Override
        public Watch after(HostStep step) {
            var name = step.action().getClass().getSimpleName();
            var random = dice.randomFor(n, name, step.host(), step.received(), step.sent());
            return new Watch(dice, random.nextInt(2));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var random = bounds.randomFor("setup");
        var first = new Note(random.nextInt(2));
        var keeper = new Keeper(random.nextInt(2));
        var hosts =
                new Setup()
                        .hosts(Walker.class, bounds.walkers, at -> start(bounds, at, first))
                        .hosts(Keeper.class, 1, _ -> Outcome.to(keeper));
        var withGhost = bounds.ghost ? hosts.ghost(new Watch(new Dice(bounds.seed), 0)) : hosts;
        var withShared = bounds.shared ? withGhost.shared(new Board(0)) : withGhost;
        UnaryOperator<Keeper> recovery = it -> new Keeper(it.n / 2);
        var kinds =
                bounds.randomFor("partitions").nextBoolean()
                        ? Faults.Partition.values()
                        : new Faults.Partition[] {Faults.Partition.COMPLETE};
        var faults =
                new Faults()
                        .crashesOneOf(
                                Walker.class,
                                random.nextInt(3),
                                walker -> survivors(bounds, walker))
                        .crashes(Keeper.class, random.nextInt(2), recovery)
                        .drops(random.nextInt(2))
                        .duplicates(random.nextInt(2))
                        .partitions(bounds.partitions, kinds[0], kinds);
        var limited = bounds.capacity > 0 ? withShared.capacity(bounds.capacity) : withShared;
        return limited.faults(faults)
                .clocks(Math.max(0, random.nextInt(4) - 1), Math.max(1, random.nextInt(3)));
    }

    private static Outcome<Walker> start(Bounds bounds, Local at, Note first) {
        var start = Outcome.to(new Walker(bounds.randomFor("start", at.self()).nextInt(2)));
        return bounds.randomFor("send", at.self()).nextBoolean()
                ? start.send(at.next(), first)
                : start;
    }

    private static List<Walker> survivors(Bounds bounds, Walker walker) {
        var random = bounds.randomFor("survivor", walker);
        return List.of(new Walker(random.nextInt(2)), new Walker(random.nextInt(2)));
    }

    static <S> Outcome<S> randomOutcome(
            SplittableRandom random, Action<S> action, List<S> states, Local at) {
        int kind = random.nextInt(10);
        if (kind < 5) return action.skip("thrown " + kind);
        if (kind == 5) return action.stay();
        var move = move(random, states, at);
        return kind < 8 ? move : action.oneOf(List.of(move, move(random, states, at)));
    }

    private static <S> Outcome.Move<S> move(SplittableRandom random, List<S> states, Local at) {
        var move = Outcome.to(states.get(random.nextInt(states.size())));
        var to = at.hosts().get(random.nextInt(at.hosts().size()));
        return random.nextInt(3) == 0 ? move.send(to, new Note(random.nextInt(2))) : move;
    }

    static final List<Walker> WALKERS = List.of(new Walker(0), new Walker(1));
    static final List<Keeper> KEEPERS = List.of(new Keeper(0), new Keeper(1));

    /// Reads its host.
    public record Walk(Bounds bounds) implements HostAction<Walker> {
        @Override
        public Outcome<Walker> step(Walker self, Local at) {
            return randomOutcome(bounds.randomFor(this, self), this, WALKERS, at);
        }
    }

    /// Reads its host and its clock.
    public record Wake(Clock now, Bounds bounds) implements HostAction<Walker> {
        @Override
        public Outcome<Walker> step(Walker self, Local at) {
            return randomOutcome(bounds.randomFor(this, self, at.self()), this, WALKERS, at);
        }
    }

    /// Receives.
    public record Hear(Bounds bounds) implements Receive<Walker, Note> {
        @Override
        public Outcome<Walker> step(Walker self, Packet<Note> in, Local at) {
            return randomOutcome(bounds.randomFor(this, self, in), this, WALKERS, at);
        }
    }

    /// Receives, and reads its clock, with a parameter.
    public record Stamp(boolean early, Clock now, Bounds bounds) implements Receive<Keeper, Note> {
        @Override
        public Outcome<Keeper> step(Keeper self, Packet<Note> in, Local at) {
            return randomOutcome(bounds.randomFor(this, self, in), this, KEEPERS, at);
        }
    }

    /// Reads what was sent to its host, and its clock.
    public record Survey(Clock now, Bounds bounds) implements ReadInbox<Keeper, Note> {
        @Override
        public Outcome<Keeper> step(Keeper self, Inbox<Note> in, Local at) {
            var random = bounds.randomFor(this, self, Dice.contents(in, false));
            return randomOutcome(random, this, KEEPERS, at);
        }
    }

    /// A pair action in which one host reads its clock.
    public record Merge(Clock now, Bounds bounds) implements PairAction<Walker, Keeper> {
        @Override
        public Outcome<Walker> step(Walker self, At<Keeper> other, Local at) {
            var random = bounds.randomFor(this, self, other.state());
            if (random.nextInt(3) > 0) return skip("thrown");
            var move = move(random, WALKERS, at);
            return random.nextBoolean() ? move : move.write(KEEPERS.get(random.nextInt(2)));
        }
    }

    /// Reads its host, the shared variables and its clock, and may write.
    public record Touch(Clock now, Bounds bounds) implements HostSharedAction<Walker, Board> {
        @Override
        public Outcome<Walker> step(Walker self, Board board, Local at) {
            var random = bounds.randomFor(this, self, board);
            if (random.nextInt(3) == 0) return skip("thrown");
            return move(random, WALKERS, at).write(new Board(random.nextInt(2)));
        }
    }

    /// An action on the shared variables only.
    public record Turn(Bounds bounds) implements SharedAction<Board> {
        @Override
        public Outcome<Board> step(Board board) {
            var random = bounds.randomFor(this, board);
            return random.nextBoolean() ? skip("thrown") : to(new Board(random.nextInt(2)));
        }
    }

    /// Bounds the packets in flight, so that the state space is finite.
    public record NotCrowded(Inbox<Note> inbox) implements Constraint {
        @Override
        public boolean holds() {
            return inbox.size() <= 2;
        }
    }

    /// A claim about a host and the fault state.
    public record Calm(At<Walker> walker, Environment environment, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var down = environment.down().stream().sorted().toList();
            return bounds.usuallyTrue("calm", walker, down, environment.clock(walker.id()));
        }
    }

    /// A claim about two hosts.
    public record Pair(At<Walker> walker, At<Keeper> keeper, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A claim about a packet and a tick.
    public record Early(Packet<Note> note, Clock tick, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// For a packet there is a host.
    public record Kept(Packet<Note> note, Bounds bounds) implements Witnessed<At<Walker>> {
        @Override
        public Optional<At<Walker>> witness(Iterable<At<Walker>> candidates) {
            for (var candidate : candidates) {
                if (bounds.usuallyTrue(this, candidate)) return Optional.of(candidate);
            }
            return Optional.empty();
        }
    }

    /// A claim about how a host changes: a crash changes it too.
    public record Steady(Change<Walker> walker, Environment environment, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("steady", walker, environment.down().size());
        }
    }

    /// A goal about the fault state.
    public record AllDown(Environment environment, At<Keeper> keeper) implements Reachable {
        @Override
        public boolean holds() {
            return environment.down().contains(keeper.id()) && environment.down().size() > 1;
        }
    }

    /// Accepts a random subset of the states as final.
    public record Rests(At<Walker> walker, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return bounds.randomFor(this).nextInt(3) == 0;
        }
    }
}
