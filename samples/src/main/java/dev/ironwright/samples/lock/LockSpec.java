package dev.ironwright.samples.lock;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// The specification of the lock service: a growing sequence of lock holders.
public final class LockSpec implements Specification<LockSpec.Bounds> {

    /// The numbers of hosts and epochs.
    public record Bounds(
            @Default("3") @Range(min = 1, max = 50) int hosts,
            @Default("6") @Range(min = 1, max = 1000) long lastEpoch) {

        /// The hosts of the service.
        public List<HostId> servers() {
            return HostId.all(Lock.Host.class, hosts);
        }
    }

    /// The holder in each epoch, the first of which is 1; the last one has the lock now.
    public record Service(List<HostId> history) {

        /// Whether this host was the holder in this epoch.
        boolean wasHeldBy(long epoch, HostId host) {
            return 1 <= epoch
                    && epoch <= history.size()
                    && history.get((int) epoch - 1).equals(host);
        }
    }

    /// Any host has the lock first.
    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(map(bounds.servers(), host -> new Service(List.of(host))));
    }

    /// The lock goes to some host.
    public record Give(@In("servers") HostId host, Bounds bounds) implements SharedAction<Service> {
        @Override
        public Outcome<Service> step(Service service) {
            if (service.history.size() >= bounds.lastEpoch) {
                return skip("has reached the epoch limit");
            }
            return to(new Service(append(service.history, host)));
        }
    }

    /// The protocol may terminate in the last epoch.
    public record LastEpoch(Service service, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return service.history.size() == bounds.lastEpoch;
        }
    }
}
