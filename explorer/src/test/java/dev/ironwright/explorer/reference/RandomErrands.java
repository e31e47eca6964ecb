package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;

/// A randomly generated protocol that always terminates, because each host has a budget of
/// packets to send.
///
/// Its state space is finite on every network without a constraint, so no interleaving is
/// pruned.
public final class RandomErrands implements Protocol<RandomErrands.Bounds> {

    /// The parameters of one random protocol.
    ///
    /// @param breath the number of packets that a host may send
    /// @param rarity one in this many tuples violates a claim or satisfies a goal
    /// @param mishap one in this many enabled steps throws an exception
    /// @param watched true when there are ghost variables
    public record Bounds(
            @Default("0") long seed,
            @Default("2") int runners,
            @Default("1") int porters,
            @Default("2") int breath,
            @Default("50") int rarity,
            @Default("1000000") int mishap,
            @Default("true") boolean watched) {

        Dice dice() {
            return new Dice(seed);
        }

        boolean usuallyTrue(Object... claim) {
            return dice().randomFor(claim).nextInt(rarity) > 0;
        }
    }

    static final int NUMBERS = 3;

    /// The first role; `breath` is its remaining budget of packets.
    public record Runner(int n, int breath) {}

    /// The second role.
    public record Porter(int n, int breath) {}

    /// The common type of all messages.
    public sealed interface Errand extends Message {}

    /// The first message type.
    public record Fetch(int n) implements Errand {}

    /// The second message type.
    public record Carry(int n) implements Errand {}

    /// Ghost variables that observe a random subset of the steps.
    public record Log(Dice dice, int n) implements Ghost<Log> {

        @Override
        public boolean sees(HostStep step) {
            var name = step.action().getClass().getSimpleName();
            return dice.randomFor("sees", name, step.host(), step.sent().size()).nextInt(3) == 0;
        }

        @Override
        public Log after(HostStep step) {
            var random = dice.randomFor("log", n, step.host(), step.received(), step.sent());
            return new Log(dice, random.nextInt(3));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var breath = bounds.breath;
        var setup =
                new Setup()
                        .hosts(
                                Runner.class,
                                bounds.runners,
                                at ->
                                        withInitialSends(
                                                bounds, at, Outcome.to(new Runner(0, breath))))
                        .hosts(
                                Porter.class,
                                bounds.porters,
                                at ->
                                        withInitialSends(
                                                bounds, at, Outcome.to(new Porter(0, breath))));
        return bounds.watched ? setup.ghost(new Log(bounds.dice(), 0)) : setup;
    }

    private static <S> Outcome<S> withInitialSends(Bounds bounds, Local at, Outcome.Move<S> move) {
        return withRandomSends(bounds.dice().randomFor("start", at.self()), at, move, 2);
    }

    private static <S> Outcome.Move<S> withRandomSends(
            SplittableRandom random, Local at, Outcome.Move<S> move, int count) {
        var sent = move;
        for (int i = 0; i < count; i++) {
            var to = at.hosts().get(random.nextInt(at.hosts().size()));
            int n = random.nextInt(2);
            sent = sent.send(to, random.nextBoolean() ? new Fetch(n) : new Carry(n));
        }
        return sent;
    }

    /// Creates a host state from a number and the remaining budget of packets.
    @FunctionalInterface
    private interface StateFactory<S> {
        S of(int n, int breath);
    }

    private static <S> Outcome<S> randomOutcome(
            StepContext context, Action<S> action, StateFactory<S> factory, IntUnaryOperator next) {
        var random = context.random;
        int kind = random.nextInt(10);
        if (kind < 5) return action.skip("thrown " + kind);
        if (random.nextInt(context.bounds.mishap) == 0) throw new IllegalStateException("mishap");
        if (kind == 5) return action.stay();
        var one = move(context, factory, next);
        return kind == 6 ? action.oneOf(List.of(one, move(context, factory, next))) : one;
    }

    private record StepContext(Bounds bounds, SplittableRandom random, int breath, Local at) {}

    private static <S> Outcome.Move<S> move(
            StepContext context, StateFactory<S> factory, IntUnaryOperator next) {
        int n = next.applyAsInt(context.random.nextInt(NUMBERS));
        int sends = Math.min(context.breath, Math.max(0, context.random.nextInt(4) - 1));
        var move = Outcome.to(factory.of(n, context.breath - sends));
        return withRandomSends(context.random, context.at, move, sends);
    }

    private static IntUnaryOperator monotonicIf(boolean monotonic, int n) {
        return monotonic ? value -> Math.max(value, n) : value -> value;
    }

    /// A local action that receives no packet.
    public record Run(boolean fast, Bounds bounds) implements HostAction<Runner> {
        @Override
        public Outcome<Runner> step(Runner self, Local at) {
            var random = bounds.dice().randomFor(this, self.n, at.self());
            var context = new StepContext(bounds, random, self.breath, at);
            return randomOutcome(
                    context, this, Runner::new, monotonicIf(bounds.seed % 2 == 0, self.n));
        }
    }

    /// Receives messages of one type.
    public record Obey(Bounds bounds) implements Receive<Runner, Fetch> {
        @Override
        public Outcome<Runner> step(Runner self, Packet<Fetch> in, Local at) {
            var random = bounds.dice().randomFor("obey", self.n, in.message(), at.self());
            var context = new StepContext(bounds, random, self.breath, at);
            return randomOutcome(
                    context, this, Runner::new, monotonicIf(bounds.seed % 2 == 0, self.n));
        }
    }

    /// Receives messages of every type.
    public record Take(Bounds bounds) implements Receive<Porter, Errand> {
        @Override
        public Outcome<Porter> step(Porter self, Packet<Errand> in, Local at) {
            var random = bounds.dice().randomFor("take", self.n, in.message());
            var context = new StepContext(bounds, random, self.breath, at);
            return randomOutcome(
                    context, this, Porter::new, monotonicIf(bounds.seed % 3 > 0, self.n));
        }
    }

    /// Replies to a message, changing only its budget of packets.
    public record Count(Bounds bounds) implements Receive<Porter, Carry> {
        @Override
        public Outcome<Porter> step(Porter self, Packet<Carry> in, Local at) {
            if (bounds.dice().randomFor("count", self.n).nextBoolean()) return skip("thrown");
            return self.breath == 0
                    ? stay()
                    : to(new Porter(self.n, self.breath - 1)).send(in.source(), new Fetch(1));
        }
    }

    /// A claim about two hosts of one role.
    public record Pair(At<Runner> one, At<Runner> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("pair", one, other);
        }
    }

    /// A claim about one host, and a value.
    public record Alone(At<Porter> porter, boolean flag, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("alone", porter.state(), flag);
        }
    }

    /// A claim about hosts of two roles.
    public record Mixed(At<Runner> runner, At<Porter> porter, Bounds b) implements Invariant {
        @Override
        public boolean holds() {
            return b.usuallyTrue("mixed", runner.state(), porter.state());
        }
    }

    /// A claim about a packet and a host.
    public record Sent(Packet<Fetch> packet, At<Porter> porter, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("sent", packet, porter.state().n);
        }
    }

    /// A claim about all packets of one type.
    public record Lies(Packets<Carry> all, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("lies", all.stream().count());
        }
    }

    /// A claim about the ghost variables and a host.
    public record Logged(Log log, At<Runner> runner, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue("logged", log, runner);
        }
    }

    /// For a packet there is another.
    public record Answered(Packet<Fetch> note, Bounds bounds) implements Witnessed<Packet<Carry>> {
        @Override
        public Optional<Packet<Carry>> witness(Iterable<Packet<Carry>> candidates) {
            for (var candidate : candidates) return Optional.of(candidate);
            return Optional.empty();
        }
    }

    /// The state of the specification.
    public record Mark(int n) {}

    /// A specification with random steps.
    public static final class Marks implements Specification<Marks.Of> {

        /// The seed of the specification.
        public record Of(long seed) {}

        @Override
        public Setup setup(Of bounds) {
            return new Setup().shared(new Mark(0), new Mark(1), new Mark(2));
        }

        /// Moves to a random state.
        public record Next(boolean flag, Of of) implements SharedAction<Mark> {
            @Override
            public Outcome<Mark> step(Mark mark) {
                return to(
                        new Mark(new Dice(of.seed).randomFor("mark", flag, mark).nextInt(NUMBERS)));
            }
        }
    }

    /// Maps the runners to a state of the specification.
    public record Refines(Hosts<Runner> runners, Bounds bounds) implements Refinement<Mark> {
        @Override
        public Specified specification() {
            return new Marks().within(new Marks.Of(bounds.seed));
        }

        @Override
        public Mark abstraction() {
            return new Mark(runners.states().mapToInt(Runner::n).sum() % NUMBERS);
        }
    }

    /// A goal about hosts.
    public record Arrives(At<Runner> runner, At<Porter> porter, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return !bounds.usuallyTrue("arrives", runner, porter);
        }
    }

    /// A goal about packets.
    public record Meets(Packet<Fetch> fetch, Packet<Carry> carry, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return !bounds.usuallyTrue("meets", fetch, carry);
        }
    }

    /// Prunes a random subset of the steps.
    public record Tired(Change<Runner> runner, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor(this).nextInt(5) > 0;
        }
    }

    /// Accepts a random subset of the states as final.
    public record Rests(At<Runner> runner, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return bounds.dice().randomFor("rests", runner).nextInt(4) > 0;
        }
    }
}
