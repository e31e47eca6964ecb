package dev.ironwright.invariants.claims;

import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.internal.collect.ObservedList;

import java.util.List;

/// A list of packets that records how one evaluation reads it, and is invalid afterwards.
public interface RecordingList extends ObservedList {

    /// Returns the underlying list, without recording a read.
    List<? extends Packet<?>> underlyingPackets();
}
