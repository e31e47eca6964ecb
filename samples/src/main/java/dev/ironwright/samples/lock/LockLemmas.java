package dev.ironwright.samples.lock;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.lock.Lock.History;
import dev.ironwright.samples.lock.Lock.Host;
import dev.ironwright.samples.lock.Lock.Transfer;

/// The lemmas for the proof of liveness. They say where the lock is, so that some step is enabled.
@ProofOnly
interface LockLemmas {

    /// A host knows only an epoch in which it had the lock.
    record HostEpochMatchesHistory(At<Host> host, History history) implements Invariant {
        @Override
        public boolean holds() {
            long epoch = host.state().epoch();
            return !history.holders().isEmpty()
                    && (epoch == 0 || history.wasHeldBy(epoch, host.id()));
        }
    }

    /// The last host in the history holds the lock, or can accept it.
    record LockIsHeldOrInFlight(At<Host> host, History history, Packets<Transfer> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            int epoch = history.holders().size();
            if (!history.wasHeldBy(epoch, host.id()) || host.state().held()) return true;
            return host.state().epoch() < epoch
                    && sent.messages().anyMatch(it -> it.epoch() == epoch);
        }
    }

    /// The first round visits the hosts in order.
    record FirstRoundIsInOrder(At<Host> host, History history) implements Invariant {
        @Override
        public boolean holds() {
            int epoch = host.id().index() + 1;
            int last = history.holders().size();
            if (epoch > last) return true;
            return history.wasHeldBy(epoch, host.id())
                    && (epoch == last || host.state().epoch() >= epoch);
        }
    }
}
