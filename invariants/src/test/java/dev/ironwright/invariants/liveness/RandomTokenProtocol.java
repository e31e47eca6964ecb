package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.Network;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/// A random test model in which two hosts exchange tokens under random fairness assumptions.
/// Either the number of tokens never grows or the channels have a capacity, so the state space
/// is finite.
public final class RandomTokenProtocol implements Protocol<RandomTokenProtocol.Bounds> {

    /// Whether host 0 keeps sending new tokens over a lossy network, and whether loss is fair.
    public enum Resending {
        NEVER,
        UNFAIR_LOSS,
        FAIR_LOSS
    }

    /// The seed determines the steps, the fairness conditions and the claims.
    public record Bounds(@Default("0") long seed, @Default("NEVER") Resending resending) {

        Bounds(long seed) {
            this(seed, Resending.NEVER);
        }

        boolean resends() {
            return resending != Resending.NEVER;
        }

        SplittableRandom randomFor(Object... key) {
            return new SplittableRandom(31 * seed + Arrays.toString(key).hashCode());
        }

        /// Returns true for about one in `in` keys.
        boolean oneIn(int in, Object... key) {
            return randomFor(key).nextInt(in) == 0;
        }

        Network network() {
            if (resends()) {
                return oneIn(3, "ordered") ? Network.ORDERED_LOSSY : Network.UNORDERED_LOSSY;
            }
            var all =
                    EnumSet.range(Network.UNORDERED_DUPLICATING, Network.ORDERED_LOSSY)
                            .toArray(Network[]::new);
            return all[randomFor("network").nextInt(all.length)];
        }
    }

    /// The state of a host.
    public record Host(int n) {}

    /// The message that hosts exchange.
    public record Token(int n) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup().hosts(Host.class, 2, at -> start(bounds, at)).over(bounds.network());
        setup = withFairness(bounds, setup, Change.class);
        setup = withFairness(bounds, setup, Choose.class);
        setup = withFairness(bounds, setup, Take.class);
        setup = bounds.oneIn(5, "one of") ? setup.weaklyFairOneOf(Change.class, Take.class) : setup;
        setup = bounds.oneIn(5, "any") ? setup.stronglyFairOneOf(Choose.class, Take.class) : setup;
        setup =
                bounds.oneIn(5, "stay")
                        ? setup.weaklyFairWhen(Choose.class, (a, h) -> a.flag || h.n == 0)
                        : setup;
        setup =
                bounds.oneIn(5, "now")
                        ? setup.stronglyFairWhen(Take.class, (_, h) -> h.n != 1)
                        : setup;
        boolean isDeliveryFair =
                bounds.resends() ? !bounds.oneIn(6, "delivery") : bounds.oneIn(2, "delivery");
        setup = isDeliveryFair ? setup.fairDelivery() : setup;
        setup = bounds.oneIn(6, "rounds") ? setup.roundRobin() : setup;
        return bounds.resends() ? withResending(bounds, setup) : setup;
    }

    private static Setup withResending(Bounds bounds, Setup setup) {
        var faults =
                switch (bounds.randomFor("faults").nextInt(8)) {
                    case 0 -> new Faults().crashes(Host.class, 1, it -> it);
                    case 1 -> new Faults().partitions(1);
                    default -> new Faults();
                };
        var limited =
                setup.faults(faults)
                        .capacity(faults.happen() || bounds.oneIn(3, "narrow") ? 1 : 2)
                        .weaklyFair(Change.class);
        return bounds.resending == Resending.FAIR_LOSS ? limited.fairLoss() : limited;
    }

    private static Outcome<Host> start(Bounds bounds, Local at) {
        var start = Outcome.to(new Host(0));
        return bounds.resends() || bounds.oneIn(3, "empty", at.self())
                ? start
                : start.send(at.next(), new Token(bounds.randomFor("token").nextInt(2)));
    }

    private static Setup withFairness(
            Bounds bounds, Setup setup, Class<? extends Action<?>> action) {
        return switch (bounds.randomFor("fair", action.getSimpleName()).nextInt(4)) {
            case 0 -> setup;
            case 1 -> setup.weaklyFair(action).stronglyFair(action);
            case 2 -> setup.weaklyFair(action);
            default -> setup.stronglyFair(action);
        };
    }

    private static Outcome.Move<Host> move(SplittableRandom random) {
        return Outcome.to(new Host(random.nextInt(3)));
    }

    /// Moves to a random state, which may be the current one. With resending, the hosts cycle
    /// instead, and host 1 omits the state to which a receipt leads.
    record Change(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            var random = bounds.randomFor("change", self, at.self());
            if (bounds.resends()) {
                return at.index() == 0
                        ? to(new Host((self.n + 1) % 3))
                                .send(at.next(), new Token(random.nextInt(2)))
                        : to(new Host(self.n == 0 ? 1 : 0));
            }
            return random.nextInt(2) == 0 ? skip("thrown") : move(random);
        }
    }

    /// Chooses between two random states, independently of the host's id.
    record Choose(boolean flag, Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            var random = bounds.randomFor("choose", self, flag);
            if (random.nextInt(bounds.resends() ? 9 : 3) > 0) return skip("thrown");
            return oneOf(List.of(move(random), move(random)));
        }
    }

    /// Takes a token and hands on one, or none.
    record Take(Bounds bounds) implements Receive<Host, Token> {
        @Override
        public Outcome<Host> step(Host self, Packet<Token> in, Local at) {
            var random = bounds.randomFor("take", self, in);
            if (bounds.resends()) {
                return random.nextBoolean() ? skip("is busy") : to(new Host(2));
            }
            var token = new Token(random.nextInt(2));
            return switch (random.nextInt(5)) {
                case 0 -> skip("thrown");
                case 1 -> move(random);
                case 2 -> stay();
                default -> move(random).send(random.nextBoolean() ? at.next() : at.self(), token);
            };
        }
    }

    /// Prunes some states, for some seeds.
    record Walled(Hosts<Host> hosts, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return !bounds.oneIn(3, "walls") || !bounds.oneIn(9, "walled", hosts.all());
        }
    }

    record Leads(At<Host> one, At<Host> other, Bounds bounds) implements LeadsTo {
        @Override
        public boolean from() {
            return bounds.oneIn(2, "from", one);
        }

        @Override
        public boolean to() {
            return bounds.oneIn(3, "to", one, other);
        }
    }

    record Arrives(Packet<Token> token, Hosts<Host> hosts, Bounds bounds) implements LeadsTo {
        @Override
        public boolean from() {
            return true;
        }

        @Override
        public boolean to() {
            return bounds.oneIn(3, "arrives", token, hosts.all());
        }
    }

    record Visits(At<Host> host, Bounds bounds) implements Eventually {
        @Override
        public boolean holds() {
            return bounds.oneIn(2, "recurs", host);
        }
    }

    record Recurs(At<Host> host, Bounds bounds) implements AlwaysEventually {
        @Override
        public boolean holds() {
            return bounds.oneIn(2, "recurs", host);
        }
    }

    record Settles(At<Host> host, Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return !bounds.oneIn(3, "settles", host);
        }
    }

    record Goes(At<Host> host, Hosts<Host> hosts, Bounds bounds) implements Chain {
        @Override
        public List<Link> links() {
            return List.of(
                    withRandomHelper(link("first", bounds.oneIn(2, 1, hosts.all())), 1),
                    withRandomHelper(link("second", bounds.oneIn(2, 2, hosts.all())), 2));
        }

        private Link withRandomHelper(Link.Start start, int linkNumber) {
            var random = bounds.randomFor("helper", host.id(), linkNumber);
            var other = new HostId("host", random.nextInt(2));
            return switch (random.nextInt(4)) {
                case 0 -> start.by(Change.class, host.id());
                case 1 -> start.by(Choose.class, other);
                case 2 -> start.by(Take.class, host.id());
                default ->
                        start.byDelivery(
                                new Packet<>(other, host.id(), new Token(random.nextInt(2))));
            };
        }

        @Override
        public boolean reached() {
            return bounds.oneIn(3, "reached", host);
        }
    }
}
