package dev.ironwright.workbench.trace.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.StepRow;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

class CondensedSequenceTest {

    /// A start, five rounds of a heartbeat and its receipt, and two final steps.
    private static final List<String> TITLES =
            Stream.of(
                            List.of("Initial state", "Start"),
                            List.of("Beat(1)", "Hear", "Beat(2)", "Hear", "Beat(3)", "Hear"),
                            List.of("Beat(4)", "Hear", "Beat(5)", "Hear", "End", "Late"))
                    .flatMap(List::stream)
                    .toList();

    private static List<StepRow> steps() {
        var rows = new ArrayList<StepRow>();
        for (int i = 0; i < TITLES.size(); i++) {
            var host = TITLES.get(i).equals("Hear") ? "b0" : "a0";
            rows.add(new StepRow(i, TITLES.get(i), host, 0, "", Optional.empty(), false));
        }
        return rows;
    }

    private static SequenceDiagram fullSequence() {
        var lanes = List.of(new Lane("a0", 0), new Lane("b0", 1), new Lane("c0", 2));
        var rows = new ArrayList<DiagramRow>();
        for (int i = 0; i < TITLES.size(); i++) {
            rows.add(
                    new DiagramRow(
                            i, i == 0 ? -1 : TITLES.get(i).equals("Hear") ? 1 : 0, TITLES.get(i)));
        }
        var arrows =
                List.of(
                        new Arrow("beat", 0, 2, 1, 3, PacketOutcome.RECEIVED),
                        new Arrow("start", 0, 1, 1, 5, PacketOutcome.RECEIVED),
                        new Arrow("end", 0, 12, 2, 14, PacketOutcome.PENDING));
        return new SequenceDiagram(lanes, rows, arrows);
    }

    @Test
    void repetitionsAreDetectedByActionNameIgnoringArguments() {
        var found = RepeatedSteps.findAll(steps());
        assertEquals(List.of(new RepeatedSteps(2, 11, List.of("Beat", "Hear"))), found);
        assertEquals("5 × (Beat, Hear)", found.getFirst().title());
        assertEquals("a0, b0", found.getFirst().joinedHostNames(steps()));
    }

    @Test
    void repeatedStepsCollapseIntoOneRow() {
        var condensed =
                CondensedSequence.of(fullSequence(), Set.of(), RepeatedSteps.findAll(steps()));
        assertEquals(
                List.of(
                        new DiagramRow(0, -1, "Initial state"),
                        new DiagramRow(1, 0, "Start"),
                        new DiagramRow(2, -1, "5 × (Beat, Hear)"),
                        new DiagramRow(3, 0, "End"),
                        new DiagramRow(4, 0, "Late")),
                condensed.sequence().rows());
        assertEquals(
                List.of(
                        new Arrow("start", 0, 1, 1, 2, PacketOutcome.RECEIVED),
                        new Arrow("end", 0, 3, 2, 5, PacketOutcome.PENDING)),
                condensed.sequence().arrows());
        assertEquals(List.of(0, 1, 11, 12, 13), condensed.stepIndexByRow().asList());
        assertEquals(2, condensed.rowOfStep(11));
        assertEquals(-1, condensed.rowOfStep(5));
    }

    @Test
    void hidingAHostHidesItsStepsAndPackets() {
        var condensed = CondensedSequence.of(fullSequence(), Set.of("b0"), List.of());
        assertEquals(
                List.of("a0", "c0"),
                condensed.sequence().lanes().stream().map(Lane::name).toList());
        assertEquals(9, condensed.sequence().rows().size());
        assertEquals(
                List.of(new Arrow("end", 0, 7, 1, 9, PacketOutcome.PENDING)),
                condensed.sequence().arrows());
        assertEquals(2, condensed.nearestRowOfStep(3));
        assertEquals(4, condensed.stepOfRow(3));
    }

    @Test
    void collapsedStepsAppearInTheirHostsLaneUnlessThatHostIsHidden() {
        var beats = List.of(new RepeatedSteps(2, 11, List.of("Beat")));
        var rows = new ArrayList<DiagramRow>();
        fullSequence()
                .rows()
                .forEach(it ->
                        rows.add(
                                new DiagramRow(
                                        it.index(),
                                        beats.getFirst().contains(it.index()) ? 1 : it.laneIndex(),
                                        it.title())));
        var fullSequence = new SequenceDiagram(fullSequence().lanes(), rows, List.of());
        assertEquals(
                new DiagramRow(2, 1, "10 × Beat", true),
                CondensedSequence.of(fullSequence, Set.of(), beats).sequence().rows().get(2));
        var condensed = CondensedSequence.of(fullSequence, Set.of("b0"), beats);
        assertEquals(List.of(0, 1, 12, 13), condensed.stepIndexByRow().asList());
    }

    @Test
    void collapsedTicksShowAllClocks() {
        var fast = new HostId("node", 0);
        var slow = new HostId("node", 1);
        List<At<?>> hosts = List.of(new At<>(fast, 0), new At<>(slow, 0));
        var budget = new Environment.Budget(Map.of(), 0, 0, 0);
        var ticks = new ArrayList<Trace.Transition>();
        for (int time = 0; time <= 3; time++) {
            var clocks = Map.of(fast, new Clock(time), slow, new Clock(0));
            var environment = Optional.of(new Environment(budget, Set.of(), Set.of(), clocks));
            var state =
                    new GlobalState(
                            hosts, List.of(), Optional.empty(), Optional.empty(), environment);
            ticks.add(new Trace.Transition(new Step.Tick(fast), state));
        }
        var trace = new Trace(ticks.getFirst().after(), ticks.subList(1, 4));

        var runs = RepeatedSteps.findTicks(trace, List.of());

        assertEquals("3 × tick: node0 at 3, node1 at 0", runs.getFirst().title());
    }
}
