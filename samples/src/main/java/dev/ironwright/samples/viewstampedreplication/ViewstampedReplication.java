package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.Request;

/// Viewstamped Replication: primary-backup replication with view changes and diskless recovery.
///
/// Based on Liskov and Cowling's "Viewstamped Replication Revisited" (2012). A crashed replica
/// restores its state from the others. Hosts count quorums directly in their inboxes, so the
/// counts are not part of their state.
public final class ViewstampedReplication
        implements Protocol<Bounds>,
                NormalOperation,
                ViewChanges,
                CrashRecovery,
                StateTransfer,
                Safety,
                Goals,
                Pictures {

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Replica.class, bounds.replicas(), _ -> Outcome.to(Replica.INITIAL))
                        .hosts(
                                Client.class,
                                bounds.clients(),
                                ViewstampedReplication::initialClient)
                        .over(Network.UNORDERED_DUPLICATING);
        return bounds.clients() > 1 ? setup.symmetric(Client.class) : setup;
    }

    /// Returns a client's initial state, in which its first request is in flight.
    private static Outcome<Client> initialClient(Local at) {
        return Outcome.to(new Client(1))
                .broadcast(at.hosts(Replica.class), new Request(new Operation(at.self(), 1)));
    }
}
