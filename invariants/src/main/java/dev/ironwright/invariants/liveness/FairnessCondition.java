package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Packet;

/// A fairness condition for one action of one host, or for the delivery of one packet.
///
/// @param declared the index of the fairness declaration in the model's setup
/// @param strong whether the fairness is strong rather than weak
/// @param subject a description such as `Take1 of philosopher0`, or a packet
record FairnessCondition(int declared, boolean strong, Object subject) {

    String label() {
        var strengthPrefix = strong ? "strongly fair " : "weakly fair ";
        return subject instanceof Packet<?> packet
                ? "fair delivery of " + packet
                : strengthPrefix + subject;
    }
}
