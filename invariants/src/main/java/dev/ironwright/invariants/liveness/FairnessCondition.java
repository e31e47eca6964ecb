package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Packet;

/// A fairness condition for one action of one host, or for the delivery of one packet.
///
/// @param declarationIndex the index of the fairness declaration in the model's setup, or -1
/// @param isStrong whether the fairness is strong rather than weak
/// @param actionOrPacket a description such as `Take1 of philosopher0`, or a packet
record FairnessCondition(int declarationIndex, boolean isStrong, Object actionOrPacket) {

    String label() {
        var strengthPrefix = isStrong ? "strongly fair " : "weakly fair ";
        return actionOrPacket instanceof Packet<?> packet
                ? "fair delivery of " + packet
                : strengthPrefix + actionOrPacket;
    }
}
