package dev.ironwright.samples.lockring;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Several independent copies of IronFleet's lock on one ring of hosts.
///
/// A holder may skip neighbours when it transfers a lock. The model is a useful benchmark
/// because its state count has a closed form: (1 + 2(D + D² + … + D^(E-1)))^K for K locks, E
/// epochs and a maximum transfer distance of D.
public final class LockRing implements Protocol<LockRing.Bounds> {

    /// The bounds of the search.
    ///
    /// @param epochs the last epoch that a lock is handed over to
    /// @param reach how far round the ring a lock can be handed at once
    public record Bounds(
            @Default("3") @Range(min = 1, max = 20) int hosts,
            @Default("3") @Range(min = 1, max = 1000) int epochs,
            @Default("2") @Range(min = 1, max = 20) int locks,
            @Default("2") @Range(min = 1, max = 20) int reach) {

        /// The locks by number.
        public List<Integer> lockNumbers() {
            return range(0, locks - 1);
        }

        /// How far a lock may be handed.
        public List<Integer> distances() {
            return range(1, reach);
        }
    }

    /// A host's state for one lock.
    ///
    /// @param epoch the epoch in which it last held the lock, or 0
    public record Tenure(boolean held, int epoch) {}

    /// A host on the ring.
    ///
    /// @param locks its state for each lock, by lock number
    public record Host(List<Tenure> locks) {

        boolean holds(int lock) {
            return locks.get(lock).held();
        }
    }

    /// The messages of the protocol.
    public sealed interface LockMessage extends Message {}

    /// Transfers the lock to the receiver for the given epoch.
    public record Transfer(int lock, int epoch) implements LockMessage {}

    /// Announces that the sender holds the lock in the given epoch.
    public record Locked(int lock, int epoch) implements LockMessage {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Host.class,
                        bounds.hosts(),
                        at -> Outcome.to(initialHost(at.index(), bounds)))
                .over(Network.UNORDERED_DUPLICATING);
    }

    private static Host initialHost(int host, Bounds bounds) {
        var first = host == 0 ? new Tenure(true, 1) : new Tenure(false, 0);
        return new Host(Collections.nCopies(bounds.locks(), first));
    }

    /// The holder hands a lock to a host further round the ring.
    public record Grant(@In("lockNumbers") int lock, int distance, Bounds bounds)
            implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!self.holds(lock)) return skip("does not hold the lock");
            int epoch = self.locks.get(lock).epoch();
            if (epoch >= bounds.epochs()) return skip("the lock has reached the epoch limit");
            var receiver = at.role().get((at.index() + distance) % at.role().size());
            return to(new Host(replace(self.locks, lock, new Tenure(false, epoch))))
                    .send(receiver, new Transfer(lock, epoch + 1));
        }
    }

    /// A host takes a lock that was handed to it, unless it has had it in this epoch or later.
    public record Accept() implements Receive<Host, Transfer> {
        @Override
        public Outcome<Host> step(Host self, Packet<Transfer> in, Local at) {
            int lock = in.message().lock();
            int epoch = in.message().epoch();
            if (epoch <= self.locks.get(lock).epoch()) return skip("the transfer is stale");
            return to(new Host(replace(self.locks, lock, new Tenure(true, epoch))))
                    .send(in.source(), new Locked(lock, epoch));
        }
    }

    /// Two hosts never hold the same lock.
    public record MutualExclusion(At<Host> one, At<Host> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || IntStream.range(0, one.state().locks().size())
                            .noneMatch(it -> one.state().holds(it) && other.state().holds(it));
        }
    }

    /// Two hosts never announce the same lock in the same epoch.
    public record OneHolderPerEpoch(Packet<Locked> one, Packet<Locked> other) implements Invariant {
        @Override
        public boolean holds() {
            return !one.message().equals(other.message()) || one.source().equals(other.source());
        }
    }

    /// A lock is held in the last epoch.
    public record HeldInTheLastEpoch(At<Host> host, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return host.state().locks().contains(new Tenure(true, bounds.epochs()));
        }
    }

    /// The protocol terminates when every held lock is in its last epoch.
    public record LastEpoch(At<Host> host, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return host.state().locks().stream()
                    .allMatch(lock -> !lock.held() || lock.epoch() == bounds.epochs());
        }
    }
}
