package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Exploring;

/// The search bounds for Viewstamped Replication.
///
/// @param requests the number of sequential requests per client
/// @param lastView the highest view number, counted from 0
/// @param crashes the total number of crashes among all replicas
/// @param stateTransfer whether lagging replicas request missing operations
public record Bounds(
        @Default("3") @Range(min = 3, max = 7) int replicas,
        @Default("1") @Range(min = 1, max = 4) int clients,
        @Default("2") @Exploring("30") @Range(min = 1, max = 99) int requests,
        @Default("1") @Exploring("30") @Range(min = 0, max = 99) int lastView,
        @Default("1") @Exploring("30") @Range(min = 0, max = 99) int crashes,
        @Default("false") @Exploring("true") boolean stateTransfer) {

    boolean allowsViewChange() {
        return lastView > 0;
    }

    boolean allowsCrashes() {
        return crashes > 0;
    }

    /// The size of a quorum, less one. Of 2f + 1 replicas, f may fail at a time. With an even
    /// number, a quorum is still a majority, and so one failure fewer is tolerated.
    public int f() {
        return replicas / 2;
    }

    /// The primary of this view: the replicas take turns.
    public HostId primary(int view) {
        return HostId.of(Replica.class, view % replicas);
    }

    /// Whether this replica has status normal and is the primary of its view.
    boolean isPrimary(Replica replica, HostId id) {
        return replica.status() == Status.NORMAL && primary(replica.view()).equals(id);
    }
}
