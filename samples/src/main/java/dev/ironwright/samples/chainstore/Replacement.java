package dev.ironwright.samples.chainstore;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.samples.chainstore.ChainStore.Replica;
import dev.ironwright.samples.chainstore.ChainStore.Store;
import dev.ironwright.samples.chainstore.ChainStore.View;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reports a replica's role to operators, and rebuilds a replica that lost its disk.
public final class Replacement {

    private Replacement() {}

    static boolean isLeader(Replica replica, Local at) {
        return replica.serving() && replica.view().isHead(at.self());
    }

    static long term(Replica replica) {
        return replica.view().epoch();
    }

    static boolean canServe(Replica replica, Set<HostId> responsive) {
        return responsive.containsAll(replica.view().chain());
    }

    /// Returns an empty spare that ignores all earlier epochs. No state is safe until the lost
    /// replica has been evicted, because the master could still make it the head.
    public static Optional<Replica> rebuild(
            Replica initial, Map<HostId, Replica> survivors, Local at) {
        var latest = initial.view();
        for (var survivor : survivors.values()) {
            if (survivor.view().epoch() > latest.epoch()) latest = survivor.view();
        }
        if (latest.chain().contains(at.self())) return Optional.empty();
        return Optional.of(new Replica(new View(latest.epoch(), List.of()), false, Store.EMPTY));
    }
}
