package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

/// A sharded key-value store whose hosts transfer key ranges to each other.
///
/// This is IronFleet's IronKV. Each key belongs to exactly one host or is in flight between
/// two, and a request to the wrong host is redirected. Messages are numbered, acknowledged and
/// retransmitted, because the network may lose, duplicate, delay and reorder packets.
@KeyValueService(transactions = true)
public final class IronKv
        implements Protocol<Bounds>,
                HostActions,
                ClientActions,
                CallerActions,
                DelegationInvariants,
                DeliveryInvariants,
                DeliveryLiveness,
                ServiceClaims,
                CallerClaims,
                Goals,
                Pictures {

    /// A search has one administrator, but proofs cover any number, which servers accept.
    static int administratorCount(Bounds bounds) {
        return bounds.clients() > Bounds.MAX_SEARCHED_CLIENTS ? bounds.clients() : 1;
    }

    @Override
    public Setup setup(Bounds bounds) {
        var initialHost = Host.initial(new HostId("host", 0));
        var setup =
                new Setup()
                        .hosts(Host.class, bounds.hosts(), at -> Outcome.to(initialHost))
                        .hosts(Client.class, bounds.clients(), at -> Outcome.to(Client.INITIAL))
                        .hosts(
                                Administrator.class,
                                administratorCount(bounds),
                                at -> Outcome.to(Administrator.INITIAL))
                        .hosts(
                                Caller.class,
                                bounds.callers(),
                                at -> Outcome.to(Caller.initial(at.self(), bounds.servers())))
                        .programs(Visitor.class, Client.class, Administrator.class, Caller.class)
                        .ghost(Deliveries.initial(bounds));
        // A history lists its clients by number.
        if (!bounds.recordsHistory()) {
            setup = setup.symmetric(Client.class);
        }
        return bounds.lossy()
                ? setup.over(Network.UNORDERED_LOSSY).roundRobin().fairDelivery().fairLoss()
                : setup.over(Network.UNORDERED_DUPLICATING);
    }
}
