package dev.ironwright.samples.chainstore;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.chainstore.ChainStore.*;

/// Keeps the search finite. Proofs and servers ignore these limits.
interface Limits {

    /// Limits the requests of each user.
    record FewRequests(At<User> user, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return user.state().id() <= bounds.requests();
        }
    }

    /// Limits the retries that overlap.
    record FewPackets(PacketCopies<Traffic> traffic, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return traffic.size() <= bounds.packets();
        }
    }

    /// Allows one ping or announcement at a time. The last epoch has no pings, and so never ends.
    record FewPings(
            At<Master> master, PacketCopies<Ping> pings, PacketCopies<NewView> views, Bounds bounds)
            implements Constraint {
        @Override
        public boolean holds() {
            boolean isLast = master.state().view().epoch() >= bounds.lastEpoch();
            return pings.size() + views.size() <= 1 && (!isLast || pings.size() == 0);
        }
    }
}
