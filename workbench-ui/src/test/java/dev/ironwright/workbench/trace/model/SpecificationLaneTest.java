package dev.ironwright.workbench.trace.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.AbstractRun.Attempt;
import dev.ironwright.explorer.AbstractRun.Difference;
import dev.ironwright.workbench.fixtures.Relay;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

class SpecificationLaneTest {

    private record Passed(long laps) {}

    private final SpecificationLane lane =
            new SpecificationLane(
                    new AbstractRun(
                            List.of(
                                    new Passed(0),
                                    new Passed(0),
                                    new Passed(1),
                                    new Passed(1),
                                    new Passed(3)),
                            List.of(List.of(), List.of(new Relay.Take()), List.of()),
                            List.of(
                                    new Attempt(
                                            List.of(new Relay.Take()),
                                            new Passed(2),
                                            List.of(new Difference("laps", "2", "3"))))));

    @Test
    void refinementDiagramAddsALaneForTheSpecification() {
        var withoutLane = SequenceDiagramBuilder.of(Relays.lostToken(), Relays.instance());
        var withLane = lane.addTo(withoutLane);
        assertEquals(
                List.of("runner0", "runner1", "specification"),
                withLane.lanes().stream().map(SequenceDiagram.Lane::name).toList());
        assertEquals(
                List.of(
                        new SequenceDiagram.DiagramRow(2, 2, "Take"),
                        new SequenceDiagram.DiagramRow(4, 2, "not allowed")),
                withLane.specificationRows());
    }

    @Test
    void refinementViolationShowsTheAbstractStateAndTheStepAllowedInstead() {
        assertEquals(List.of(Optional.empty(), Optional.of("0")), List.of(before(1), before(2)));
        var last = lane.stateCardsAt(4);
        assertEquals(
                List.of("specification", "allowed instead: Take"),
                last.stream().map(StateCard::name).toList());
        assertEquals(
                new FieldDiff(0, "laps", "2", Optional.of("3"), FieldDiff.ChangeKind.CHANGED),
                last.getLast().fieldDiffs().getFirst());
    }

    private Optional<String> before(int index) {
        return lane.stateCardsAt(index).getFirst().fieldDiffs().getFirst().oldValueText();
    }
}
