package dev.ironwright.diagrams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.StateMachine.Edge;
import dev.ironwright.diagrams.machine.StateMachine.Node;
import dev.ironwright.diagrams.machine.TransitionLabel;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tests that the elements of a state machine diagram do not overlap.
class StateDiagramTest {

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({"3, 5", "9, 20", "16, 45", "40, 100"})
    void nodesLabelsAndEdgesDoNotOverlap(int nodes, int edges) {
        var machine = machine(nodes, edges);
        var diagram = StateDiagram.of(machine);
        assertEquals(machine.edges().size(), diagram.edgeLines().size());
        var obstacles = new ArrayList<Rectangle2D>();
        diagram.nodeBoxes().forEach(box -> obstacles.add(interior(box.bounds())));
        diagram.edgeLines().forEach(line -> obstacles.add(interior(line.labelBounds())));
        for (int i = 0; i < obstacles.size(); i++) {
            for (int j = 0; j < i; j++) {
                assertFalse(obstacles.get(i).intersects(obstacles.get(j)), i + " on " + j);
            }
            for (var line : diagram.edgeLines()) {
                var points = line.points();
                for (int p = 1; p < points.size(); p++) {
                    var part = new Line2D.Double(points.get(p - 1), points.get(p));
                    assertFalse(part.intersects(obstacles.get(i)), "a line through " + i);
                }
            }
        }
    }

    /// Returns the rectangle shrunk by one pixel on each side, so that an edge which ends on
    /// its border does not count as overlapping it.
    private static Rectangle2D interior(Pen.Bounds at) {
        return new Rectangle2D.Double(at.x() + 1, at.y() + 1, at.width() - 2, at.height() - 2);
    }

    private static StateMachine machine(int nodes, int edges) {
        var random = new SplittableRandom(Seeds.of(7));
        var all = new ArrayList<Node>();
        for (int i = 0; i < nodes; i++) {
            var staying = new TreeSet<>(labels(random, i % 3));
            all.add(
                    new Node(
                            Map.of("place", new ValueTree.Text("PLACE_" + i)), 1, i == 0, staying));
        }
        var between = new TreeMap<Integer, Edge>();
        for (int i = 0; i < edges; i++) {
            int from = random.nextInt(nodes);
            int to = random.nextInt(nodes);
            if (from != to) {
                var steps = new TreeSet<>(labels(random, 1 + i % 3));
                between.put(from * nodes + to, new Edge(from, to, steps));
            }
        }
        return new StateMachine(
                "host", List.of("place"), all, List.copyOf(between.values()), nodes);
    }

    private static List<TransitionLabel> labels(SplittableRandom random, int count) {
        return random.ints(count, 0, 50)
                .mapToObj(i ->
                        new TransitionLabel("Action" + i, i % 2 == 0 ? "" : "SomeMessage", false))
                .toList();
    }

    @Test
    void mermaidAndPlantUmlEachSeparateTransitionLabelsWithTheirOwnLineBreak() {
        var machine = machine(9, 20);
        var mermaid = StateMachineSource.toMermaid(machine);
        assertTrue(mermaid.contains("<br>Action") && !mermaid.contains("\\n"), mermaid);
        var plantUml = StateMachineSource.toPlantUml(machine);
        assertTrue(plantUml.contains("\\nAction") && !plantUml.contains("<br>"), plantUml);
    }

    @Test
    void plantUmlIsScaledToFitTheImageSizeLimit() {
        var plantUml = StateMachineSource.toPlantUml(machine(3, 5));
        assertTrue(plantUml.startsWith("@startuml\nscale max 4000*4000\n"), plantUml);
    }
}
