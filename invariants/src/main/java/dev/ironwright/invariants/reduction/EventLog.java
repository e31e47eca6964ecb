package dev.ironwright.invariants.reduction;

import dev.ironwright.invariants.reduction.IoEvent.Parcel;

import java.util.List;
import java.util.Set;

/// A totally ordered log of sends, receives and clock reads, in which the steps of different
/// hosts may overlap.
///
/// @param initially the packets in flight in the initial state
public record EventLog(Set<Parcel> initially, List<IoEvent> events) {

    public EventLog {
        initially = Set.copyOf(initially);
        events = List.copyOf(events);
    }
}
