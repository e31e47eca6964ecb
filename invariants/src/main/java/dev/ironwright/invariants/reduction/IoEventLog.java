package dev.ironwright.invariants.reduction;

import dev.ironwright.invariants.reduction.IoEvent.LoggedPacket;

import java.util.List;
import java.util.Set;

/// A totally ordered log of sends, receives and clock reads, in which the steps of different
/// hosts may overlap.
///
/// @param initialPackets the packets in flight in the initial state
public record IoEventLog(Set<LoggedPacket> initialPackets, List<IoEvent> events) {

    public IoEventLog {
        initialPackets = Set.copyOf(initialPackets);
        events = List.copyOf(events);
    }
}
