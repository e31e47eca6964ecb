package dev.ironwright.reports.flow;

import java.util.List;

/// How a step computed one of its results.
///
/// @param statements the statement that stored the value, followed by the calls that led to it
/// @param origins the values from which it was copied or computed; none for a constant
/// @param isKept whether the value was merely copied from the same field of the previous state
public record ValueSource(
        List<SourceLine> statements, List<ValueLocation> origins, boolean isKept) {
    public static final ValueSource UNKNOWN = new ValueSource(List.of(), List.of(), true);
}
