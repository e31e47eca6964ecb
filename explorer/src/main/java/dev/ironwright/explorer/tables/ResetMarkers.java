package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;

import java.util.List;

/// Encodes the effect of a fault on connections as sends of a [ConnectionReset] marker.
///
/// A crash and a reset send a marker in both directions. If its receiver is then down, the marker
/// replaces the channel's content, so a crash also discards the host's incoming packets.
record ResetMarkers(Tables tables) {

    /// Returns pairs of a channel's slot and a bundle. The caller must hold the lock on the tables.
    ImmutableIntArray sentBy(Step.Environmental step) {
        assert Thread.holdsLock(tables);
        if (tables.instance().setup().network() != Network.CONNECTIONS) {
            return ImmutableIntArray.of();
        }
        return switch (step) {
            case Step.Crash(var host) -> send(host, tables.instance().hosts(), true);
            // A peer must learn of a loss after it, and packets are lost until the restart.
            case Step.Restart(var host) -> send(host, tables.instance().hosts(), false);
            case Step.Reset(var one, var other) -> send(one, List.of(other), true);
            case Step.Close(var host, var peer, var _) -> send(host, List.of(peer), false);
            case Step.Drop _, Step.Duplicate _, Step.Partition _, Step.Heal _, Step.Tick _ ->
                    ImmutableIntArray.of();
        };
    }

    private ImmutableIntArray send(HostId host, List<HostId> peers, boolean isMutual) {
        var sends = ImmutableIntArray.builder();
        int hostIndex = tables.instance().indexOf(host);
        for (var peer : peers) {
            int peerIndex = tables.instance().indexOf(peer);
            if (peerIndex != hostIndex) {
                addMarker(hostIndex, peerIndex, sends);
                if (isMutual) {
                    addMarker(peerIndex, hostIndex, sends);
                }
            }
        }
        return sends.build();
    }

    private void addMarker(int sender, int receiver, ImmutableIntArray.Builder sends) {
        var channel = tables.channel(sender, receiver);
        sends.add(channel.slot()).add(channel.bundle(List.of(new ConnectionReset())));
    }
}
