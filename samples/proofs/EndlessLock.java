import dev.ironwright.protocols.*;

/// The sample `lock` without a last epoch: the lock goes round forever. Only the search is bounded.
public final class EndlessLock implements Protocol<EndlessLock.Bounds> {
    record Bounds(@Default("3") @Range(min = 1) int hosts) {}

    record Host(boolean held, long epoch) {}

    record Transfer(long epoch) implements Message {}

    /// The newest epoch, and the host to which it was granted.
    record Latest(long epoch, HostId host) implements Ghost<Latest> {
        public Latest after(HostStep step) {
            return step.sent().isEmpty() ? this : new Latest(epoch + 1, step.sent().getFirst().destination());
        }
    }

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Host.class, bounds.hosts(), at -> Outcome.to(at.index() == 0 ? new Host(true, 1) : new Host(false, 0)))
                .ghost(new Latest(1, HostId.of(Host.class, 0)))
                .weaklyFair(Grant.class)
                .fairDelivery();
    }

    record Grant() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            if (!self.held) return skip("does not hold the lock");
            return to(new Host(false, self.epoch)).send(at.next(), new Transfer(self.epoch + 1));
        }
    }

    record Accept() implements Receive<Host, Transfer> {
        public Outcome<Host> step(Host self, Packet<Transfer> in, Local at) {
            if (self.held) return skip("holds the lock");
            if (in.message().epoch <= self.epoch) return skip("the transfer is stale");
            return to(new Host(true, in.message().epoch));
        }
    }

    record FewEpochs(Latest latest) implements Constraint {
        public boolean holds() { return latest.epoch <= 10; }
    }

    /// Every host holds the lock again and again.
    record HoldsAgainAndAgain(At<Host> host, Latest latest, Bounds bounds) implements AlwaysEventually {
        public boolean holds() { return host.state().held; }

        @Rank
        int hops() { return Math.floorMod(host.id().index() - latest.host.index(), bounds.hosts()); }
    }

    /// Only the latest host can hold the lock. Until it does, its transfer is in flight.
    @ProofOnly
    record LockIsAtLatest(At<Host> host, Latest latest, Packets<Transfer> sent) implements Invariant {
        public boolean holds() {
            boolean isLatest = host.id().equals(latest.host);
            if (host.state().held) return isLatest && host.state().epoch == latest.epoch;
            return host.state().epoch < latest.epoch
                    && (!isLatest || sent.messages().anyMatch(it -> it.epoch == latest.epoch));
        }
    }

    /// Every other transfer is stale.
    @ProofOnly
    record OldTransfersAreStale(Packet<Transfer> transfer, Hosts<Host> all, Latest latest) implements Invariant {
        public boolean holds() {
            long epoch = transfer.message().epoch;
            return epoch == latest.epoch
                    ? transfer.destination().equals(latest.host)
                    : epoch <= all.state(transfer.destination()).epoch;
        }
    }
}
