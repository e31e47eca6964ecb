package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// A protocol with pseudo-random actions and claims, for differential testing.
///
/// [RandomProtocols] selects a subset of them. Each result depends only on the seed and the
/// inputs.
public final class RandomProtocol implements Protocol<RandomProtocol.Bounds> {

    /// The parameters of one random protocol.
    ///
    /// @param crowd the maximum number of packets in flight to one host
    /// @param rarity one in this many tuples violates a claim
    /// @param ordered whether the network preserves the order of packets
    public record Bounds(
            @Default("0") long seed,
            @Default("2") int walkers,
            @Default("1") int keepers,
            @Default("2") int crowd,
            @Default("100") int rarity,
            @Default("false") boolean ordered,
            @Default("true") boolean shared,
            @Default("true") boolean ghost) {

        /// Returns the domain of the numbers in states, messages and parameters.
        public List<Integer> numbers() {
            return IntStream.range(0, NUMBERS).boxed().toList();
        }

        Dice dice() {
            return new Dice(seed);
        }

        /// Returns true for all but about one in `rarity` keys.
        boolean usuallyTrue(Object... claim) {
            return dice().randomFor(claim).nextInt(rarity) > 0;
        }
    }

    static final int NUMBERS = 3;

    /// The first role.
    public record Walker(int n) {}

    /// The second role.
    public record Keeper(int n) {}

    /// The shared variables.
    public record Board(int n) {}

    /// The common type of all messages.
    public sealed interface Note extends Message {
        int n();
    }

    /// The first message type.
    public record Ping(int n) implements Note {}

    /// The second message type.
    public record Pong(int n) implements Note {}

    /// Ghost variables whose next value depends on every part of an observed step.
    public record Watch(Dice dice, int n) implements Ghost<Watch> {
        @Override
        public boolean sees(HostStep step) {
            var name = step.action().getClass().getSimpleName();
            return dice.randomFor("sees", name, step.host()).nextInt(4) > 0;
        }

        @Override
        public Watch after(HostStep step) {
            var name = step.action().getClass().getSimpleName();
            var random = dice.randomFor(n, name, step.host(), step.received(), step.sent());
            return new Watch(dice, random.nextInt(2));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var hosts =
                new Setup()
                        .hosts(Walker.class, bounds.walkers, at -> start(bounds, Walker::new, at))
                        .hosts(Keeper.class, bounds.keepers, at -> start(bounds, Keeper::new, at));
        var random = bounds.dice().randomFor("setup");
        var constrained =
                random.nextBoolean()
                        ? hosts.where(Walker.class, Keeper.class, (w, k) -> w.n != 1 || k.n != 1)
                        : hosts;
        var withGhost = bounds.ghost ? constrained.ghost(new Watch(bounds.dice(), 0)) : constrained;
        if (!bounds.shared) return withGhost;
        return withGhost
                .shared(new Board(0), new Board(random.nextBoolean() ? 1 : 0))
                .where(Walker.class, Board.class, (w, b) -> w.n != 1 || b.n != 1);
    }

    /// Returns one or two random initial states for a host, possibly with initial packets.
    private static <S> Outcome<S> start(Bounds bounds, IntFunction<S> state, Local at) {
        var random = bounds.dice().randomFor("start", at.self());
        var start = Outcome.to(state.apply(0));
        var first = random.nextInt(3) == 0 ? withRandomSends(random, start, at) : start;
        return random.nextInt(3) > 0
                ? first
                : Outcome.oneOf(List.of(first, Outcome.to(state.apply(random.nextInt(2)))));
    }

    private static <S> Outcome.Move<S> withRandomSends(
            SplittableRandom random, Outcome.Move<S> move, Local at) {
        var sent = move;
        for (int left = Math.max(0, random.nextInt(5) - 2); left > 0; left--) {
            var to = at.hosts().get(random.nextInt(at.hosts().size()));
            int n = random.nextInt(2);
            sent = sent.send(to, random.nextBoolean() ? new Ping(n) : new Pong(n));
        }
        return sent;
    }

    /// Returns a random outcome for the action: disabled, stuttering, one next state or a
    /// choice of next states. A transition may also send packets.
    private static <S> Outcome<S> randomOutcome(
            SplittableRandom random, Action<S> action, IntFunction<S> state, Optional<Local> at) {
        int kind = random.nextInt(10);
        if (kind < 3) return action.skip("thrown " + kind);
        if (kind == 3) return action.stay();
        if (kind > 5) return move(random, state, at);
        var moves = IntStream.range(0, random.nextInt(4)).mapToObj(_ -> move(random, state, at));
        return action.oneOf(moves.toList());
    }

    private static <S> Outcome.Move<S> move(
            SplittableRandom random, IntFunction<S> state, Optional<Local> at) {
        var move = Outcome.to(state.apply(random.nextInt(NUMBERS)));
        return at.map(local -> withRandomSends(random, move, local)).orElse(move);
    }

    /// Reads its host, with a parameter that is a boolean.
    public record Walk(boolean fast, Bounds bounds) implements HostAction<Walker> {
        @Override
        public Outcome<Walker> step(Walker self, Local at) {
            return randomOutcome(
                    bounds.dice().randomFor(this, self), this, Walker::new, Optional.of(at));
        }
    }

    /// Reads its host, with a parameter that is a number, and differs from host to host.
    public record Keep(@In("numbers") int n, Bounds bounds) implements HostAction<Keeper> {
        @Override
        public Outcome<Keeper> step(Keeper self, Local at) {
            var random = bounds.dice().randomFor(this, self, at.self());
            return randomOutcome(random, this, Keeper::new, Optional.of(at));
        }
    }

    /// Receives messages of one type.
    public record Hear(Bounds bounds) implements Receive<Walker, Ping> {
        @Override
        public Outcome<Walker> step(Walker self, Packet<Ping> in, Local at) {
            return randomOutcome(
                    bounds.dice().randomFor(this, self, in), this, Walker::new, Optional.of(at));
        }
    }

    /// Receives messages of every type.
    public record Listen(Bounds bounds) implements Receive<Keeper, Note> {
        @Override
        public Outcome<Keeper> step(Keeper self, Packet<Note> in, Local at) {
            return randomOutcome(
                    bounds.dice().randomFor(this, self, in), this, Keeper::new, Optional.of(at));
        }
    }

    /// Reads a filtered inbox.
    public record Survey(@In("numbers") int n, Bounds bounds) implements ReadInbox<Walker, Note> {
        @Override
        public boolean reads(Note message) {
            return message.n() == n;
        }

        @Override
        public Outcome<Walker> step(Walker self, Inbox<Note> in, Local at) {
            var random = bounds.dice().randomFor(this, self, Dice.contents(in, false));
            return randomOutcome(random, this, Walker::new, Optional.of(at));
        }
    }

    /// A pair action across two roles, which may change both hosts.
    public record Merge(Bounds bounds) implements PairAction<Walker, Keeper> {
        @Override
        public Outcome<Walker> step(Walker self, At<Keeper> other, Local at) {
            var random = bounds.dice().randomFor(this, self, other);
            if (random.nextInt(3) > 0) return skip("thrown");
            var move = move(random, Walker::new, Optional.of(at));
            return random.nextBoolean() ? move : move.write(new Keeper(random.nextInt(NUMBERS)));
        }
    }

    /// A pair action within one role, with a parameter.
    public record Swap(boolean both, Bounds bounds) implements PairAction<Walker, Walker> {
        @Override
        public Outcome<Walker> step(Walker self, At<Walker> other, Local at) {
            var random = bounds.dice().randomFor(this, self, other.state());
            if (random.nextInt(3) > 0) return skip("thrown");
            return both ? to(other.state()).write(self) : to(other.state());
        }
    }

    /// Reads its host and the shared variables, and may write both.
    public record Touch(Bounds bounds) implements HostSharedAction<Walker, Board> {
        @Override
        public Outcome<Walker> step(Walker self, Board board, Local at) {
            var random = bounds.dice().randomFor(this, self, board);
            if (random.nextInt(3) == 0) return skip("thrown");
            var move = move(random, Walker::new, Optional.of(at));
            return random.nextBoolean() ? move : move.write(new Board(random.nextInt(2)));
        }
    }

    /// Reads the shared variables, with a parameter that is a host.
    public record Turn(HostId walker, Bounds bounds) implements SharedAction<Board> {
        @Override
        public Outcome<Board> step(Board board) {
            return randomOutcome(
                    bounds.dice().randomFor(this, board), this, Board::new, Optional.empty());
        }
    }

    /// Bounds the packets in flight, so that the state space is finite.
    public record NotCrowded(Inbox<Note> inbox, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return inbox.size() <= bounds.crowd;
        }
    }

    /// Prunes a random subset of the states.
    public record Walled(At<Walker> walker, At<Keeper> keeper, Bounds bounds)
            implements Constraint {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("walled", walker, keeper);
        }
    }

    /// Prunes a random subset of the steps of walkers.
    public record Slow(Change<Walker> walker, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextInt(5) > 0;
        }
    }

    /// Prunes a random subset of the packets that `Listen` receives.
    public record Deaf(Listen action, Packet<Pong> packet, Change<Keeper> keeper, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor("deaf", packet, keeper).nextInt(5) > 0;
        }
    }

    /// Prunes a random subset of the writes to the shared variables.
    public record Wiped(Change<Board> board, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextInt(5) > 0;
        }
    }

    /// A claim about two hosts of one role.
    public record Pair(At<Walker> one, At<Walker> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A claim about hosts of two roles, the shared variables and a parameter.
    public record Mixed(At<Walker> walker, At<Keeper> keeper, Board board, boolean flag, Bounds b)
            implements Invariant {
        @Override
        public boolean holds() {
            return b.usuallyTrue(this);
        }
    }

    /// A claim about a packet and a host.
    public record Sent(Packet<Ping> packet, At<Keeper> keeper, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A claim about two packets.
    public record SentBoth(Packet<Note> one, Packet<Pong> other, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A claim about the inbox of a host.
    public record Lies(Inbox<Note> inbox, At<Walker> walker, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("lies", Dice.contents(inbox, bounds.ordered), walker);
        }
    }

    /// A claim about the ghost variables and the shared ones.
    public record Watched(Watch watch, Board board, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// For a packet there is another one, or itself.
    public record Answered(Packet<Note> note, Bounds bounds) implements Witnessed<Packet<Note>> {
        @Override
        public Optional<Packet<Note>> witness(Iterable<Packet<Note>> candidates) {
            return firstWitness(candidates, bounds, this);
        }
    }

    /// For a host there is another one.
    public record Kept(At<Walker> walker, Bounds bounds) implements Witnessed<At<Keeper>> {
        @Override
        public Optional<At<Keeper>> witness(Iterable<At<Keeper>> candidates) {
            return firstWitness(candidates, bounds, this);
        }
    }

    private static <W> Optional<W> firstWitness(
            Iterable<W> candidates, Bounds bounds, Claim claim) {
        for (var candidate : candidates) {
            if (bounds.usuallyTrue(claim, candidate)) return Optional.of(candidate);
        }
        return Optional.empty();
    }

    /// A claim about how a host changes.
    public record Steady(Change<Walker> walker, Bounds bounds) implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A claim about how two things change together.
    public record Together(Change<Keeper> keeper, Change<Board> board, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A claim about a change of the ghost variables, and a host and a packet after the step.
    public record Afterwards(
            Change<Watch> watch, At<Walker> walker, Packet<Note> packet, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }

    /// A goal about hosts.
    public record Arrives(At<Walker> walker, @In("numbers") int n, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextInt(5) == 0;
        }
    }

    /// A goal about packets.
    public record Meets(Packet<Ping> ping, Packet<Pong> pong, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextInt(5) == 0;
        }
    }

    /// Accepts a random subset of the states as final.
    public record Rests(At<Walker> walker, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextBoolean();
        }
    }

    /// Accepts further states as final, depending on the shared variables.
    public record Done(Board board, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextBoolean();
        }
    }
}
