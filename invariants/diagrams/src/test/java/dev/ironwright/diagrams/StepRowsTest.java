package dev.ironwright.diagrams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// Tests which steps share a row of a sequence diagram.
class StepRowsTest {
    private final List<DiagramRow> steps = new ArrayList<>(List.of(new DiagramRow(0, -1, "Start")));
    private final List<Arrow> arrows = new ArrayList<>();

    /// Adds a step that receives a packet from each of some earlier steps, and returns its index.
    private int step(int lane, int... senders) {
        int index = steps.size();
        steps.add(new DiagramRow(index, lane, "Step"));
        for (int sender : senders) {
            int senderLane = steps.get(sender).laneIndex();
            arrows.add(
                    new Arrow("Message", senderLane, sender, lane, index, PacketOutcome.RECEIVED));
        }
        return index;
    }

    private SequenceDiagram diagram() {
        var lanes = IntStream.range(0, 5).mapToObj(i -> new Lane("host" + i, 0)).toList();
        return new SequenceDiagram(lanes, steps, arrows);
    }

    private List<Integer> rows(VisibleSequence visible) {
        return IntStream.range(1, steps.size()).mapToObj(StepRows.shared(visible)::rowOf).toList();
    }

    private List<Integer> rows() {
        return rows(VisibleSequence.of(diagram()));
    }

    private void broadcast() {
        int sender = step(0);
        IntStream.range(1, 5).forEach(lane -> step(lane, sender));
    }

    @Test
    void broadcastAndItsRepliesTakeTwoRows() {
        broadcast();
        assertEquals(List.of(1, 2, 2, 2, 2), rows());

        step(0, 2, 3);
        assertEquals(List.of(1, 2, 2, 2, 2, 3), rows());
    }

    @Test
    void hostsThatReactOneAfterAnotherShareTheirRows() {
        int sender = step(0);
        for (int lane = 1; lane <= 2; lane++) {
            step(lane, sender);
            step(lane);
        }
        assertEquals(List.of(1, 2, 3, 2, 3), rows());
    }

    @Test
    void timeoutsShareARowBelowEarlierReactions() {
        int sender = step(0);
        step(1, sender);
        step(2);
        step(3);
        step(4, sender);
        assertEquals(List.of(1, 2, 3, 3, 3), rows());
    }

    @Test
    void globalStepSeparatesTheStepsAroundIt() {
        step(0);
        steps.add(new DiagramRow(2, 1, "Write", true));
        step(2);
        assertEquals(List.of(1, 2, 3), rows());
    }

    @Test
    void noStepMovesAcrossAFaultALoopOrHiddenSteps() {
        broadcast();
        var fault = new DiagramEvents.EventNote(3, -1, DiagramEvents.EventKind.FAULT, "Partition");
        var partitioned = diagram().withEvents(DiagramEvents.NONE.withNotes(List.of(fault)));
        var condensed =
                new VisibleSequence(diagram(), ImmutableIntArray.of(0, 1, 2, 3, 7, 8), false);

        var expected = List.of(1, 2, 2, 3, 3);
        assertEquals(expected, rows(VisibleSequence.of(partitioned)));
        assertEquals(expected, rows(VisibleSequence.of(diagram().withLoopTo(OptionalInt.of(3)))));
        assertEquals(expected, rows(condensed));
    }

    @Test
    void violatingStepHasTheLastRowToItself() {
        broadcast();
        assertEquals(
                List.of(1, 2, 2, 2, 3), rows(VisibleSequence.of(diagram()).withEndsInError(true)));
    }
}
