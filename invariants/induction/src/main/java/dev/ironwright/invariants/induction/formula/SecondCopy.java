package dev.ironwright.invariants.induction.formula;

import dev.ironwright.protocols.Packet;

/// The fact that at least two copies of a packet are in flight on a non-duplicating network.
public record SecondCopy(Packet<?> packet) {}
