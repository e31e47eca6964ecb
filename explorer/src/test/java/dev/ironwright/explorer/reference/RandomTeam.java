package dev.ironwright.explorer.reference;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// A pseudo-random protocol with interchangeable hosts and colours, for testing symmetry
/// reduction.
///
/// Its behaviour depends only on which hosts and colours are equal, unless it is deliberately
/// made asymmetric.
public final class RandomTeam implements Protocol<RandomTeam.Bounds> {

    /// The parameters of one random protocol.
    ///
    /// @param asymmetryRarity one in this many steps depends on host ids or colours; 0 for
    /// none
    public record Bounds(
            @Default("0") long seed,
            @Default("3") int members,
            @Default("2") int colours,
            @Default("2") int stepsLeft,
            @Default("0") int asymmetryRarity,
            @Default("false") boolean ghost,
            @Default("NONE") FaultKind faultKind) {

        /// Returns the colours in use.
        public List<Colour> palette() {
            return List.of(Colour.values()).subList(0, colours);
        }
    }

    /// The kind of fault that the model has.
    public enum FaultKind {
        NONE,
        CRASHES,
        PARTITIONS,
        TIME
    }

    /// The symmetric values, of which the first `colours` are used.
    public enum Colour {
        RED,
        GREEN,
        BLUE
    }

    /// Hosts of the role that is interchangeable.
    public record Member(int stepsLeft, Optional<HostId> friend, Optional<Colour> colour) {}

    /// The single host that is not symmetric.
    public record Clerk(int stepsLeft, Set<HostId> heard, Optional<Colour> colour) {
        public Clerk {
            // Dice prints arbitrary objects, so each insertion order would be a separate state.
            heard = Set.copyOf(heard);
        }
    }

    /// The only message type.
    public record Word(int n, Optional<HostId> about, Optional<Colour> colour) implements Message {}

    /// Ghost variables: the hosts that acted recently, and the last colour received.
    public record Seen(Set<HostId> acted, Optional<Colour> last) implements Ghost<Seen> {
        @Override
        public Seen after(HostStep step) {
            var all = ImmutableSet.<HostId>builder().addAll(acted).add(step.host()).build();
            var packet = step.received();
            return new Seen(
                    all.size() > 2 ? Set.of() : Set.copyOf(all),
                    packet.isPresent() ? ((Word) packet.get().message()).colour() : last);
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var hosts =
                new Setup()
                        .hosts(Member.class, bounds.members, at -> start(bounds, at))
                        .hosts(
                                Clerk.class,
                                1,
                                _ ->
                                        Outcome.to(
                                                new Clerk(
                                                        bounds.stepsLeft,
                                                        Set.of(),
                                                        Optional.empty())))
                        .symmetric(Member.class)
                        .symmetric(bounds.palette());
        var withGhost = bounds.ghost ? hosts.ghost(new Seen(Set.of(), Optional.empty())) : hosts;
        return switch (bounds.faultKind) {
            case NONE -> withGhost;
            case CRASHES ->
                    withGhost.faults(
                            new Faults()
                                    .crashes(Member.class, 1, member -> survivor(bounds, member))
                                    .drops(1));
            case PARTITIONS ->
                    withGhost.faults(
                            new Faults()
                                    .partitions(
                                            1, Faults.Partition.PARTIAL, Faults.Partition.ONE_WAY));
            case TIME -> withGhost.clocks(1, 1);
        };
    }

    private static Member survivor(Bounds bounds, Member member) {
        var visible = List.of(member.friend, member.colour);
        var inputs = inputs(bounds, "Crash", visible, member.stepsLeft, member.friend.isPresent());
        var random = inputs.random();
        return new Member(
                member.stepsLeft, pick(random, inputs.hosts), pick(random, inputs.colours));
    }

    private static Outcome<Member> start(Bounds bounds, Local at) {
        var random = new Dice(bounds.seed).randomFor("start");
        var friend = random.nextInt(3) == 0 ? Optional.of(at.self()) : Optional.<HostId>empty();
        var plain = Outcome.to(new Member(bounds.stepsLeft, friend, Optional.empty()));
        var one = random.nextBoolean() ? plain : plain.send(at.host(Clerk.class), word(0));
        return random.nextInt(4) > 0
                ? one
                : Outcome.oneOf(
                        List.of(
                                one,
                                Outcome.to(new Member(1, Optional.empty(), Optional.empty()))));
    }

    private static Word word(int n) {
        return new Word(n, Optional.empty(), Optional.empty());
    }

    /// The hosts and colours that a step reads. Its random choices depend only on which of
    /// them are equal, unless the model is asymmetric.
    private record StepInputs(
            Bounds bounds, Object kind, List<HostId> hosts, List<Colour> colours) {

        SplittableRandom random() {
            var pattern = new ArrayList<Integer>();
            hosts.forEach(host -> pattern.add(hosts.indexOf(host)));
            colours.forEach(colour -> pattern.add(100 + colours.indexOf(colour)));
            var random = new Dice(bounds.seed);
            boolean symmetric =
                    bounds.asymmetryRarity == 0
                            || random.randomFor("crooked", kind, hosts, colours)
                                            .nextInt(bounds.asymmetryRarity)
                                    > 0;
            return symmetric
                    ? random.randomFor(kind, pattern)
                    : random.randomFor(kind, pattern, hosts, colours);
        }
    }

    private static StepInputs inputs(
            Bounds bounds, Action<?> action, List<?> visible, Object... numbers) {
        return inputs(bounds, action.getClass().getSimpleName(), visible, numbers);
    }

    private static StepInputs inputs(
            Bounds bounds, String actionName, List<?> visible, Object... numbers) {
        var hosts = new ArrayList<HostId>();
        var colours = new ArrayList<Colour>();
        for (var each : visible) {
            switch (each) {
                case HostId host -> hosts.add(host);
                case Colour colour -> colours.add(colour);
                case Optional<?> optional ->
                        optional.ifPresent(value -> {
                            if (value instanceof HostId host) {
                                hosts.add(host);
                            } else {
                                colours.add((Colour) value);
                            }
                        });
                default -> throw new IllegalArgumentException("scene: " + each);
            }
        }
        return new StepInputs(bounds, actionName + List.of(numbers), hosts, colours);
    }

    private static <T> Optional<T> pick(SplittableRandom random, List<T> all) {
        int chosen = random.nextInt(all.size() + 1);
        return chosen < all.size() ? Optional.of(all.get(chosen)) : Optional.empty();
    }

    private static <S> Outcome.Move<S> withRandomSend(
            SplittableRandom random, StepInputs inputs, Outcome.Move<S> move, Local at) {
        var word =
                new Word(
                        random.nextInt(2),
                        pick(random, inputs.hosts),
                        pick(random, inputs.colours));
        return switch (random.nextInt(5)) {
            case 0 -> move.broadcast(at.hosts(Member.class), word);
            case 1 -> move.send(at.host(Clerk.class), word);
            case 2 -> move.send(pick(random, inputs.hosts).orElse(at.self()), word);
            default -> move;
        };
    }

    private static Outcome<Member> randomOutcome(
            Action<Member> action, Member self, StepInputs inputs, Local at) {
        var random = inputs.random();
        if (self.stepsLeft == 0 || random.nextInt(4) == 0) return action.skip("no breath");
        var next =
                new Member(
                        self.stepsLeft - 1,
                        pick(random, inputs.hosts),
                        pick(random, inputs.colours));
        var move = withRandomSend(random, inputs, Outcome.to(next), at);
        return random.nextInt(4) > 0
                ? move
                : Outcome.oneOf(List.of(move, Outcome.to(new Member(0, next.friend, self.colour))));
    }

    /// Takes a colour.
    public record Paint(@In("palette") Colour colour, Bounds bounds) implements HostAction<Member> {
        @Override
        public Outcome<Member> step(Member self, Local at) {
            var visible = List.of(at.self(), self.friend, self.colour, colour);
            var inputs = inputs(bounds, this, visible, self.stepsLeft, self.friend.isPresent());
            return randomOutcome(this, self, inputs, at);
        }
    }

    /// Takes a friend, who may be itself.
    public record Befriend(HostId member, Bounds bounds) implements HostAction<Member> {
        @Override
        public Outcome<Member> step(Member self, Local at) {
            var visible = List.of(at.self(), self.friend, member, self.colour);
            var inputs = inputs(bounds, this, visible, self.stepsLeft, self.friend.isPresent());
            return randomOutcome(this, self, inputs, at);
        }
    }

    /// An action that reads the host's clock.
    public record Wake(Clock now, Bounds bounds) implements HostAction<Member> {
        @Override
        public Outcome<Member> step(Member self, Local at) {
            var visible = List.of(at.self(), self.friend, self.colour);
            var inputs =
                    inputs(
                            bounds,
                            this,
                            visible,
                            self.stepsLeft,
                            self.friend.isPresent(),
                            now.tick());
            return randomOutcome(this, self, inputs, at);
        }
    }

    /// Hears a word.
    public record Hear(Bounds bounds) implements Receive<Member, Word> {
        @Override
        public Outcome<Member> step(Member self, Packet<Word> in, Local at) {
            var word = in.message();
            var visible =
                    List.of(
                            at.self(),
                            in.source(),
                            self.friend,
                            word.about,
                            self.colour,
                            word.colour);
            var inputs =
                    inputs(bounds, this, visible, self.stepsLeft, word.n, word.about.isPresent());
            return randomOutcome(this, self, inputs, at);
        }
    }

    /// The clerk hears a word.
    public record Note(Bounds bounds) implements Receive<Clerk, Word> {
        @Override
        public Outcome<Clerk> step(Clerk self, Packet<Word> in, Local at) {
            var word = in.message();
            if (self.stepsLeft == 0) return skip("no breath");
            var visible = List.of(in.source(), word.about, self.colour, word.colour);
            boolean known = self.heard.contains(in.source());
            var inputs = inputs(bounds, this, visible, self.heard.size(), known, word.n);
            var random = inputs.random();
            var heard =
                    random.nextBoolean()
                            ? ImmutableSet.<HostId>builder()
                                    .addAll(self.heard)
                                    .add(in.source())
                                    .build()
                            : Set.<HostId>of();
            var next = new Clerk(self.stepsLeft - 1, heard, pick(random, inputs.colours));
            return withRandomSend(random, inputs, to(next), at);
        }
    }

    /// A claim about two members.
    public record Apart(At<Member> one, At<Member> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            boolean friends = one.state().friend.equals(Optional.of(other.id()));
            boolean same = one.state().colour.equals(other.state().colour);
            boolean itself = one.id().equals(other.id());
            var random = new Dice(bounds.seed);
            return random.randomFor(friends, same, itself, one.state().stepsLeft).nextInt(30) > 0;
        }
    }

    /// A claim about a packet and whom it was sent by.
    public record Meant(Packet<Word> word, At<Member> member, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            boolean self = word.message().about.equals(Optional.of(member.id()));
            boolean own = word.source().equals(member.id());
            boolean visible = member.state().colour.equals(word.message().colour);
            return new Dice(bounds.seed).randomFor("meant", self, own, visible).nextInt(30) > 0;
        }
    }

    /// A claim about a member and the fault state.
    public record Calm(At<Member> member, Environment environment, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            boolean up = environment.isUp(member.id());
            int others = environment.down().size();
            var now = environment.clock(member.id());
            var random = new Dice(bounds.seed);
            return random.randomFor("calm", up, others, now, member.state().stepsLeft).nextInt(30)
                    > 0;
        }
    }

    /// A claim about how a member changes.
    public record Changes(Change<Member> member, Bounds bounds) implements StepInvariant {
        @Override
        public boolean holds() {
            boolean self = member.after().friend.equals(Optional.of(member.id()));
            boolean same = member.after().colour.equals(member.before().colour);
            var random = new Dice(bounds.seed);
            return random.randomFor("change", self, same, member.after().stepsLeft).nextInt(30) > 0;
        }
    }

    /// A claim about a colour.
    public record Painted(At<Clerk> clerk, @In("palette") Colour colour) implements Reachable {
        @Override
        public boolean holds() {
            return clerk.state().colour.equals(Optional.of(colour));
        }
    }

    /// Accepts every state as final.
    public record Ends() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
