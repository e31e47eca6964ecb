package dev.ironwright.reports;

import dev.ironwright.invariants.liveness.Stall;

import java.util.ArrayList;
import java.util.List;

/// The states of a stall's trace that reports point out, as zero-based indexes.
///
/// @param start the state from which no fair run recovered
/// @param lastingFaults the states that result from faults that are never undone
public record StallMarks(int start, List<Integer> lastingFaults) {
    public StallMarks {
        lastingFaults = List.copyOf(lastingFaults);
    }

    public static StallMarks of(Stall stall) {
        return new StallMarks(stall.start(), stall.lastingFaults());
    }

    /// Returns the notes on a state and the step that leads to it.
    public List<String> notesAt(int stateIndex) {
        var notes = new ArrayList<String>();
        if (lastingFaults.contains(stateIndex)) {
            notes.add("this fault lasts");
        }
        if (stateIndex == start) {
            notes.add("no fair run recovered from here");
        }
        return notes;
    }
}
