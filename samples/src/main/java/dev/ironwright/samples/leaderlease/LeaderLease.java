package dev.ironwright.samples.leaderlease;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;

/// Leader leases with bounded clock skew: an isolated leader steps down when its lease expires.
///
/// Leases are by Gray and Cheriton (SOSP 1989). An arbiter grants a lease to one server, and to
/// another only after it has expired on the arbiter's clock. A leader steps down early by the
/// maximum skew, in case its clock is slow. No revocation message is needed, so the protocol is
/// safe under network partitions.
public final class LeaderLease implements Protocol<LeaderLease.Bounds> {

    /// The bounds of the search.
    ///
    /// @param length the duration of a lease, in ticks
    /// @param skew the maximum difference between two clocks
    /// @param fair whether clocks keep ticking, and leases keep being granted and delivered
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int servers,
            @Default("5") @Range(min = 0, max = 20) int lastTick,
            @Default("2") @Range(min = 1, max = 10) int length,
            @Default("1") @Range(min = 1, max = 10) int skew,
            @Default("1") @Range(min = 0, max = 3) int partitions,
            @Default("false") boolean fair) {

        /// When a server with this lease stops leading, by its own clock.
        int stepDownTick(Lease lease) {
            return lease.until - skew;
        }

        /// True when there are two servers to be cut off from each other, and time to notice.
        boolean canExpireInPartition() {
            return servers > 1 && partitions > 0 && lastTick > length && length > skew;
        }
    }

    /// The arbiter's state: the lease holder, and the expiry time on the arbiter's clock.
    public record Arbiter(Optional<HostId> leader, int until) {}

    /// A server's state: the latest lease that it received.
    public record Server(Lease lease) {}

    /// Grants leadership until the given tick of the arbiter's clock.
    public record Lease(int until) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Arbiter.class, 1, at -> Outcome.to(new Arbiter(Optional.empty(), 0)))
                        .hosts(
                                Server.class,
                                bounds.servers,
                                at -> Outcome.to(new Server(new Lease(0))))
                        .clocks(bounds.lastTick, bounds.skew)
                        .faults(new Faults().partitions(bounds.partitions))
                        .over(Network.UNORDERED_DUPLICATING)
                        .symmetric(Server.class);
        return bounds.fair
                ? setup.fairClocks()
                        .fairDelivery()
                        .weaklyFair(Lend.class)
                        .assumeLastTick("only leases that end by the last tick matter")
                : setup;
    }

    /// The arbiter grants or renews a lease.
    public record Lend(HostId server, Clock now, Bounds bounds) implements HostAction<Arbiter> {
        @Override
        public Outcome<Arbiter> step(Arbiter self, Local at) {
            boolean changesHolder = !self.leader.equals(Optional.of(server));
            if (changesHolder && now.tick() < self.until) return skip("another lease is active");
            int expiryTick = now.tick() + bounds.length;
            return to(new Arbiter(Optional.of(server), expiryTick))
                    .send(server, new Lease(expiryTick));
        }
    }

    /// A server receives a lease and becomes the leader.
    public record Lead(Clock now, Bounds bounds) implements Receive<Server, Lease> {
        @Override
        public Outcome<Server> step(Server self, Packet<Lease> in, Local at) {
            if (in.message().until() <= self.lease.until) {
                return skip("the received lease expires no later than its current lease");
            }
            if (now.tick() >= bounds.stepDownTick(in.message())) {
                return skip("the lease has expired");
            }
            return to(new Server(in.message()));
        }
    }

    private static boolean isLeader(At<Server> server, Environment environment, Bounds bounds) {
        int now = environment.clock(server.id()).tick();
        return now < bounds.stepDownTick(server.state().lease());
    }

    /// No two servers lead at once.
    public record OneLeader(At<Server> one, At<Server> other, Environment now, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !isLeader(one, now, bounds)
                    || !isLeader(other, now, bounds);
        }
    }

    /// A leader steps down within the lease duration on its own clock, without being notified.
    @When("fair")
    public record LeaseRunsOut(Packet<Lease> lease, Environment now, Bounds bounds)
            implements Chain {
        @Override
        public List<Link> links() {
            boolean isLeaseActive = !reached() && stepDownTick() <= bounds.lastTick;
            return List.of(
                    link("the lease runs", isLeaseActive)
                            .within(bounds.length, lease.destination()));
        }

        @Override
        public boolean reached() {
            return now.clock(lease.destination()).tick() >= stepDownTick();
        }

        private int stepDownTick() {
            return bounds.stepDownTick(lease.message());
        }
    }

    /// The arbiter grants a new lease, at the latest after the current one expires on its
    /// clock.
    @When("fair")
    public record LeadIsLentOn(
            Packet<Lease> lease, At<Arbiter> arbiter, Environment now, Bounds bounds)
            implements Chain {
        @Override
        public List<Link> links() {
            int expiryTick = lease.message().until();
            boolean hasExpired = now.clock(arbiter.id()).tick() >= expiryTick;
            return List.of(
                    link("the lease runs", !hasExpired && expiryTick <= bounds.lastTick)
                            .within(bounds.length, arbiter.id()),
                    link("the lead is free", hasExpired).by(Lend.class, arbiter.id()));
        }

        @Override
        public boolean reached() {
            return arbiter.state().until > lease.message().until();
        }
    }

    /// A new leader can take over while the old one is partitioned from it.
    @When("canExpireInPartition")
    public record LeadsOn(At<Server> old, At<Server> leader, Environment now, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return !now.connects(old.id(), leader.id())
                    && old.state().lease().until() > 0
                    && old.state().lease().until() < leader.state().lease().until()
                    && isLeader(leader, now, bounds);
        }
    }

    /// The model terminates when all clocks reach the last tick.
    public record TimeIsUp(Environment now, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return now.clocks().values().stream().allMatch(c -> c.tick() == bounds.lastTick);
        }
    }
}
