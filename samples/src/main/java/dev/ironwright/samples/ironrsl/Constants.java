package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;

import java.util.List;

/// A replica's fixed configuration: its index, the membership and the protocol parameters.
record Constants(int myIndex, List<HostId> replicas, Parameters parameters) {

    static Constants of(Local at, Parameters parameters) {
        return new Constants(at.index(), at.role(), parameters);
    }

    int quorum() {
        return replicas.size() / 2 + 1;
    }

    boolean isReplica(HostId host) {
        return replicas.contains(host);
    }

    /// Whether this ballot is led by this replica.
    boolean isLeaderOf(Ballot ballot) {
        return ballot.proposerId() == myIndex;
    }
}
