package dev.ironwright.workbench.explore.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.steps.Offer;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.Test;

import java.util.List;

class ExplorationTreeTest {

    private final Trace trace = Relays.lostToken();
    private final ExplorationTree tree = new ExplorationTree(trace.initial());

    @Test
    void goingBackKeepsTheWayForward() {
        walk();
        tree.back();
        tree.back();
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
        assertEquals(2, tree.current().depth());
        tree.forward();
        assertEquals(3, tree.current().depth());
    }

    @Test
    void anotherStepIsABranchAndTheOldOneStays() {
        walk();
        var end = tree.current();
        tree.go(tree.path().get(1));
        tree.step(new Offer(trace.transitions().get(3), false));
        assertEquals(List.of(0, 1, 2), depths());
        assertEquals(6, tree.count());
        tree.go(end);
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
    }

    @Test
    void theSameStepLeadsToTheSameVisit() {
        walk();
        var end = tree.current();
        tree.go(tree.roots().getFirst());
        walk();
        assertSame(end, tree.current());
        assertEquals(5, tree.count());
    }

    @Test
    void anotherInitialStateIsAnotherRoot() {
        walk();
        tree.begin(trace.last());
        assertEquals(2, tree.roots().size());
        tree.begin(trace.initial());
        assertEquals(2, tree.roots().size());
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
    }

    @Test
    void aFollowedTraceLiesAhead() {
        var way = tree.follow(trace);
        assertEquals(5, way.size());
        assertEquals(0, tree.current().depth());
        assertEquals(List.of(0, 1, 2, 3, 4), depths());
        assertEquals(trace, way.getLast().trace());
    }

    private void walk() {
        trace.transitions().forEach(it -> tree.step(new Offer(it, false)));
    }

    private List<Integer> depths() {
        return tree.path().stream().map(ExplorationNode::depth).toList();
    }
}
