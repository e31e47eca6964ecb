package dev.ironwright.samples.lock;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;

/// IronFleet's distributed lock: hosts pass a lock around a ring, and at most one holds it.
///
/// The network may lose, duplicate, delay and reorder packets, so each transfer carries an epoch
/// number. That makes the lock safe. A holder releases the lock in the step that sends the next
/// epoch, so each epoch is sent once, to one host, and only after the previous one has ended.
/// That host accepts the epoch at most once, because it rejects every transfer that is not newer
/// than its own epoch. Only the recipient of the latest epoch can therefore hold the lock.
///
/// The state, the messages and the two actions come first. The setup, the bounds and the claims
/// follow, of which [TransferIsHistory], [PastIsPast] and [HolderIsLast] state this argument.
public final class Lock implements Protocol<Lock.Bounds> {

    /// A host on the ring.
    ///
    /// @param epoch the epoch in which it last held the lock; 0 when it never did
    public record Host(boolean held, @In("epochsFromZero") long epoch) {}

    /// The messages of the protocol.
    public sealed interface LockMessage extends Message {}

    /// Transfers the lock to the receiver for the given epoch.
    public record Transfer(long epoch) implements LockMessage {}

    /// Announces that the sender holds the lock in the given epoch.
    public record Locked(long epoch) implements LockMessage {}

    /// The holder hands the lock to its neighbour on the ring.
    public record Grant(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!self.held) return skip("does not hold the lock");
            if (self.epoch >= bounds.lastEpoch()) return skip("has reached the epoch limit");
            return to(new Host(false, self.epoch)).send(at.next(), new Transfer(self.epoch + 1));
        }
    }

    /// The neighbour takes the lock, unless the transfer is stale.
    public record Accept() implements Receive<Host, Transfer> {
        @Override
        public Outcome<Host> step(Host self, Packet<Transfer> in, Local at) {
            long epoch = in.message().epoch();
            if (self.held) return skip("holds the lock");
            if (epoch <= self.epoch) return skip("the transfer is stale");
            return to(new Host(true, epoch)).send(in.source(), new Locked(epoch));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Host.class, bounds.hosts(), at -> Outcome.to(initialHost(at)))
                        .ghost(new History(List.of(HostId.of(Host.class, 0))))
                        .over(Network.UNORDERED_DUPLICATING);
        return bounds.fair ? setup.weaklyFair(Grant.class).fairDelivery() : setup;
    }

    /// The first host starts with the lock, in epoch 1.
    private static Host initialHost(Local at) {
        return at.index() == 0 ? new Host(true, 1) : new Host(false, 0);
    }

    /// The bounds of the search.
    ///
    /// @param lastEpoch the epoch in which the lock stops being transferred
    /// @param fair whether to assume fair scheduling and delivery
    public record Bounds(
            @Default("3") @Range(min = 1, max = 50) int hosts,
            @Default("6") @Range(min = 1, max = 1000) long lastEpoch,
            @Default("false") boolean fair) {

        /// The epochs, of which the first has number 1.
        public List<Integer> epochs() {
            return range(1, (int) lastEpoch);
        }

        /// The possible values of a host's epoch.
        public List<Long> epochsFromZero() {
            return LongStream.rangeClosed(0, lastEpoch).boxed().toList();
        }

        boolean lockVisitsEveryHost() {
            return fair && lastEpoch >= hosts;
        }

        boolean allowsTransfer() {
            return lastEpoch > 1;
        }
    }

    /// A ghost variable that lists the lock holder of each epoch.
    public record History(@AtMost("lastEpoch") List<HostId> holders) implements Ghost<History> {

        @Override
        public boolean sees(HostStep step) {
            return step.sent().stream().anyMatch(out -> out.message() instanceof Transfer);
        }

        /// The lock moves when it is sent for the next epoch, not when it arrives.
        @Override
        public History after(HostStep step) {
            var newHolders = holders;
            for (var packet : step.sent()) {
                if (packet.message().equals(new Transfer(newHolders.size() + 1))) {
                    newHolders = append(newHolders, packet.destination());
                }
            }
            return new History(newHolders);
        }

        /// Whether this host was given the lock in this epoch.
        boolean wasHeldBy(long epoch, HostId host) {
            return 1 <= epoch
                    && epoch <= holders.size()
                    && holders.get((int) epoch - 1).equals(host);
        }
    }

    /// Two hosts never hold the lock at once.
    public record MutualExclusion(At<Host> one, At<Host> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id()) || !(one.state().held() && other.state().held());
        }
    }

    /// Every announcement of the lock has a matching transfer.
    public record LockedWasTransferred(Packet<Locked> locked)
            implements Witnessed<Packet<Transfer>> {
        @Override
        public Optional<Packet<Transfer>> witness(Iterable<Packet<Transfer>> sent) {
            return StreamSupport.stream(sent.spliterator(), false)
                    .filter(transfer -> transfer.destination().equals(locked.source()))
                    .filter(transfer -> transfer.message().epoch() == locked.message().epoch())
                    .findFirst();
        }
    }

    /// Every transfer is addressed to the holder that the history records for its epoch.
    public record TransferIsHistory(Packet<Transfer> transfer, History history)
            implements Invariant {
        @Override
        public boolean holds() {
            long epoch = transfer.message().epoch();
            return epoch >= 2 && history.wasHeldBy(epoch, transfer.destination());
        }
    }

    /// The lock holder is the last host in the history, and is in the latest epoch.
    public record HolderIsLast(At<Host> host, History history) implements Conjunction {
        @Override
        public List<Part> parts() {
            boolean held = host.state().held();
            long epoch = host.state().epoch();
            return List.of(
                    implies("the holder knows the epoch", held, () -> isLatestEpoch(epoch)),
                    implies("the holder is the last one", held, () -> isLastHolder(host.id())));
        }

        private boolean isLatestEpoch(long epoch) {
            return epoch == history.holders().size();
        }

        private boolean isLastHolder(HostId host) {
            return history.holders().getLast().equals(host);
        }
    }

    /// The protocol refines a lock service whose state is the sequence of holders.
    public record HistoryOfHolders(History history, Bounds bounds)
            implements Refinement<LockSpec.Service> {
        @Override
        public Specified specification() {
            return new LockSpec().within(new LockSpec.Bounds(bounds.hosts(), bounds.lastEpoch()));
        }

        @Override
        public LockSpec.Service abstraction() {
            return new LockSpec.Service(history.holders());
        }
    }

    /// Every announcement comes from the specification's holder for that epoch.
    public record LockedIsHistory(Packet<Locked> locked, LockSpec.Service service)
            implements Invariant {
        @Override
        public boolean holds() {
            return service.wasHeldBy(locked.message().epoch(), locked.source());
        }
    }

    /// A host's epoch is at least every completed epoch in which it held the lock.
    public record PastIsPast(At<Host> host, History history, int epoch) implements Invariant {
        @Override
        public boolean holds() {
            boolean isPast = epoch < history.holders().size();
            return !(isPast && history.wasHeldBy(epoch, host.id()))
                    || host.state().epoch() >= epoch;
        }
    }

    /// A host's epoch never decreases.
    public record EpochGrows(Change<Host> host) implements StepInvariant {
        @Override
        public boolean holds() {
            return host.after().epoch() >= host.before().epoch();
        }
    }

    /// Every host eventually holds the lock.
    @When("lockVisitsEveryHost")
    public record EveryHostGetsTheLock(At<Host> host, Hosts<Host> all) implements Chain {
        @Override
        public List<Link> links() {
            var links = new ArrayList<Link>();
            for (int i = 0; i < host.id().index(); i++) {
                var sender = all.all().get(i);
                var receiver = all.all().get(i + 1).id();
                int epoch = i + 1;
                var inFlight = maxEpoch() == epoch && all.states().noneMatch(Host::held);
                links.add(
                        link(
                                        "host %s holds it".formatted(i),
                                        sender.state().equals(new Host(true, epoch)))
                                .by(Grant.class, sender.id()));
                var packet = new Packet<>(sender.id(), receiver, new Transfer(epoch + 1));
                links.add(
                        link("it is on its way to host %s".formatted(i + 1), inFlight)
                                .byDelivery(packet));
            }
            return links;
        }

        @Override
        public boolean reached() {
            return host.state().epoch() > 0;
        }

        private long maxEpoch() {
            return all.states().mapToLong(Host::epoch).max().orElseThrow();
        }
    }

    /// The lock can reach the last host on the ring, given enough epochs.
    public record LastHostHolds(At<Host> host, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return bounds.lastEpoch() < bounds.hosts()
                    || host.id().index() == bounds.hosts() - 1 && host.state().held();
        }
    }

    /// A host can announce that it has acquired the lock.
    @When("allowsTransfer")
    public record TakingIsAnnounced(Packet<Locked> locked) implements Reachable {
        @Override
        public boolean holds() {
            return true;
        }
    }

    /// The protocol may terminate in the last epoch.
    public record LastEpoch(History history, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return history.holders().size() == bounds.lastEpoch();
        }
    }

    /// Draws a host on the ring, highlighted while it holds the lock.
    public record HostPicture(At<Host> host) implements Picture {
        @Override
        public Shape shape() {
            var state = host.state();
            return circle("epoch " + state.epoch())
                    .colour(state.held())
                    .strong(state.held())
                    .onRing();
        }
    }

    /// Draws a lock transfer in flight.
    public record TransferPicture(Packet<Transfer> transfer) implements Picture {
        @Override
        public Shape shape() {
            return box("lock, epoch " + transfer.message().epoch()).colour(Colour.GREEN);
        }
    }
}
