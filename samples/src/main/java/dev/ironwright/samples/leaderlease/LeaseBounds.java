package dev.ironwright.samples.leaderlease;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.leaderlease.LeaderLease.*;

/// Time bounds, on the arbiter's clock. They need `fair=true` and `partitions=0`.
@ProofOnly
@SuppressWarnings("IntLongMath") // Reports print the bounds, which casts would clutter.
interface LeaseBounds {
    @Opaque(arbitrary = true)
    static int maxPeriod() {
        return 1;
    }

    @Opaque(arbitrary = true)
    static int maxDelay() {
        return 2;
    }

    @Assumed(
            "There is no partition. The arbiter acts within maxPeriod ticks, and packets arrive"
                    + " within maxDelay.")
    record Synchrony(Bounds bounds) implements Timely {
        @Override
        public int period() {
            return maxPeriod();
        }

        @Override
        public int delay() {
            return maxDelay();
        }

        @Override
        public boolean holds() {
            return bounds.partitions() == 0 && period() >= 1 && delay() >= 1;
        }
    }

    /// An expired lease is replaced within one period.
    @When("fair")
    @Proof(uses = Synchrony.class)
    @Helpful(Lend.class)
    record LeaseIsReplaced(At<Arbiter> arbiter, Environment time) implements Deadline {
        @Override
        public HostId clock() {
            return arbiter.id();
        }

        @Override
        public boolean pending() {
            return time.clock(clock()).tick() >= arbiter.state().until();
        }

        @Override
        public long due() {
            return arbiter.state().until() + maxPeriod();
        }
    }

    /// A lease arrives within the delay, unless it expires or a later one arrives first.
    @When("fair")
    @Proof(uses = Synchrony.class)
    record LeaseArrives(
            Packet<Lease> lease,
            At<Server> server,
            At<Arbiter> arbiter,
            Environment time,
            Bounds bounds)
            implements Deadline {
        @Override
        public HostId clock() {
            return arbiter.id();
        }

        @Override
        public boolean pending() {
            return lease.destination().equals(server.id())
                    && server.state().lease().until() < lease.message().until()
                    && time.clock(server.id()).tick() < bounds.stepDownTick(lease.message());
        }

        @Override
        public long due() {
            return lease.message().until() - bounds.length() + maxDelay();
        }

        @Helpful
        boolean helps(Packet<Lease> it) {
            return it.equals(lease);
        }
    }

    /// The holder leads for the whole lease, except for one delay at its start and twice the
    /// skew at its end.
    @When("fair")
    @Proof(uses = {Synchrony.class, LeaseArrives.class})
    record HolderLeads(
            Packet<Lease> lease,
            At<Server> server,
            At<Arbiter> arbiter,
            Environment time,
            Bounds bounds)
            implements Timed {
        @Override
        public boolean holds() {
            int ticksLeft = lease.message().until() - time.clock(arbiter.id()).tick();
            return !lease.destination().equals(server.id())
                    || ticksLeft >= bounds.length() - maxDelay()
                    || ticksLeft <= 2 * bounds.skew()
                    || time.clock(server.id()).tick() < bounds.stepDownTick(server.state().lease());
        }
    }
}
