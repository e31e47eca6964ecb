package dev.ironwright.operations.induct;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

/// Reports that induction and proofs treat an ordered network as unordered.
public final class PacketOrder {
    private PacketOrder() {}

    /// Returns whether the network orders packets, which induction and proofs ignore.
    public static boolean isIgnoredIn(Instance instance) {
        return instance.setup().network().ordered();
    }

    /// Explains how to find out whether a failure is due to the ignored order of packets.
    public static String advice(Instance instance) {
        var network =
                instance.setup().network().loses() ? Network.UNORDERED_LOSSY : Network.UNORDERED;
        return "The order of packets is ignored, although the network is ordered. "
                + Advice.CHECK_ON_NETWORK.text(network.label())
                + ": if a claim fails there, no stronger invariant can help.";
    }
}
