package dev.ironwright.samples.leaderlease;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.leaderlease.LeaderLease.*;

import java.util.Optional;

/// The lemmas for `OneLeader` and the timed chains.
@ProofOnly
interface LeaseLemmas {

    /// Whether the arbiter still reserves the lease for the server, or has seen it expire.
    static boolean isCovered(Lease lease, HostId server, At<Arbiter> arbiter, Environment time) {
        return lease.until() <= arbiter.state().until()
                && (arbiter.state().leader().equals(Optional.of(server))
                        || lease.until() <= time.clock(arbiter.id()).tick());
    }

    /// The latest lease has at most its whole length left, so a renewal never shortens it.
    record LeaseEndsSoon(At<Arbiter> arbiter, Environment time, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return arbiter.state().until() <= time.clock(arbiter.id()).tick() + bounds.length();
        }
    }

    /// The arbiter honours every lease in the network.
    record SentLeaseIsCovered(Packet<Lease> lease, At<Arbiter> arbiter, Environment time)
            implements Invariant {
        @Override
        public boolean holds() {
            return isCovered(lease.message(), lease.destination(), arbiter, time);
        }
    }

    /// The arbiter honours the lease that a server holds.
    record HeldLeaseIsCovered(At<Server> server, At<Arbiter> arbiter, Environment time)
            implements Invariant {
        @Override
        public boolean holds() {
            return isCovered(server.state().lease(), server.id(), arbiter, time);
        }
    }
}
