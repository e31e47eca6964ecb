package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;

import java.io.IOException;
import java.util.List;

/// Finds the peers that currently run a state machine.
@FunctionalInterface
public interface PeerMachines {

    /// For a host that is recovered without a network.
    PeerMachines NO_PEERS = _ -> List.of();

    /// Returns the reachable peers whose machine has this part of a [CodeDigest].
    List<HostName> peersWithMachine(String digest) throws IOException;
}
