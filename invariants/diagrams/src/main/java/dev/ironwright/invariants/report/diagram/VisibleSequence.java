package dev.ironwright.invariants.report.diagram;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.report.TraceTree;

import java.util.Optional;
import java.util.stream.IntStream;

/// The part of a sequence diagram that is displayed, after hosts are hidden and repeated steps are
/// collapsed.
///
/// @param steps each row's step index in the trace; for a collapsed row, that of its last step
/// @param failing whether the last row is an error
public record VisibleSequence(Sequence sequence, ImmutableIntArray steps, boolean failing) {

    /// Returns a diagram in which every step is visible.
    public static VisibleSequence of(Sequence fullSequence) {
        return new VisibleSequence(
                fullSequence,
                ImmutableIntArray.copyOf(IntStream.range(0, fullSequence.rows().size())),
                false);
    }

    public VisibleSequence withFailing(boolean endsInError) {
        return new VisibleSequence(sequence, steps, endsInError);
    }

    /// Returns the step that a row shows, or the argument if there is no such row.
    public int step(int row) {
        return row >= 0 && row < steps.length() ? steps.get(row) : row;
    }

    /// Returns the row that shows a step, or the preceding row if the step is hidden.
    public int near(int step) {
        int low = 0;
        int high = steps.length();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (steps.get(middle) <= step) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Math.max(0, low - 1);
    }

    /// Returns the row that shows a step, or -1 if the step is hidden.
    public int row(int step) {
        int nearestRow = near(step);
        return nearestRow < steps.length() && steps.get(nearestRow) == step ? nearestRow : -1;
    }

    /// Returns the number that is printed next to a row.
    String number(int row) {
        return String.valueOf(TraceTree.number(step(row)));
    }

    /// Describes the cycle of an infinite trace.
    Optional<String> loopCaption() {
        if (sequence.loop().isEmpty()) {
            return Optional.empty();
        }
        int first = sequence.loop().getAsInt() + 1;
        int last = sequence.rows().size() - 1;
        if (first > last) {
            return Optional.of("stutters forever");
        }
        return Optional.of(
                first == last
                        ? "step %s repeats forever".formatted(number(first))
                        : "steps %s to %s repeat forever".formatted(number(first), number(last)));
    }
}
