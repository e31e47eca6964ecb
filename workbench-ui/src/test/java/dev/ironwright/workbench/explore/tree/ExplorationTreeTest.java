package dev.ironwright.workbench.explore.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.Test;

import java.util.List;

class ExplorationTreeTest {

    private final Trace trace = Relays.lostToken();
    private final ExplorationTree tree = new ExplorationTree(trace.initial());

    @Test
    void steppingBackKeepsLaterStatesOnThePath() {
        takeAllSteps();
        tree.stepBack();
        tree.stepBack();
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
        assertEquals(2, tree.currentNode().depth());
        tree.stepForward();
        assertEquals(3, tree.currentNode().depth());
    }

    @Test
    void takingADifferentStepAddsABranchAndKeepsTheOldBranch() {
        takeAllSteps();
        var end = tree.currentNode();
        tree.moveTo(tree.activePath().get(1));
        tree.takeStep(new EnabledStep(trace.transitions().get(3), false));
        assertEquals(List.of(0, 1, 2), depths());
        assertEquals(6, tree.nodeCount());
        tree.moveTo(end);
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
    }

    @Test
    void repeatingAStepReusesItsNode() {
        takeAllSteps();
        var end = tree.currentNode();
        tree.moveTo(tree.roots().getFirst());
        takeAllSteps();
        assertSame(end, tree.currentNode());
        assertEquals(5, tree.nodeCount());
    }

    @Test
    void differentInitialStateAddsARoot() {
        takeAllSteps();
        tree.moveToRoot(trace.last());
        assertEquals(2, tree.roots().size());
        tree.moveToRoot(trace.initial());
        assertEquals(2, tree.roots().size());
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
    }

    @Test
    void addingATraceSelectsItsInitialState() {
        var nodes = tree.addTrace(trace);
        assertEquals(5, nodes.size());
        assertEquals(0, tree.currentNode().depth());
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
        assertEquals(trace, nodes.getLast().traceFromRoot());
    }

    private void takeAllSteps() {
        trace.transitions().forEach(it -> tree.takeStep(new EnabledStep(it, false)));
    }

    private List<Integer> depths() {
        return tree.activePath().stream().map(ExplorationNode::depth).toList();
    }
}
