package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.ReplayedNetwork.Delivery;
import dev.ironwright.protocols.Packet;

import java.util.List;
import java.util.Optional;

/// An event of the model that could explain a log line.
sealed interface Candidate {

    /// The host takes a step.
    ///
    /// @param tick the host's latest clock reading, including this step
    record Take(Step.Taken step, Optional<Delivery> delivery, Object state, int tick)
            implements Candidate {}

    /// The host stores a packet in its inbox.
    record Keep(Delivery delivery) implements Candidate {}

    /// The host restarts.
    ///
    /// @param isCrash whether this is one of the model's crashes
    /// @param unreceived the packets of the steps that were rolled back, the latest first
    record Restart(int hostIndex, Object state, boolean isCrash, List<Packet<?>> unreceived)
            implements Candidate {}
}
