package dev.ironwright.samples.hermes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests the state counts of Hermes, and compares them with the reference explorer.
class HermesTest {

    private static final Instance THREE_NODES =
            Model.of(Hermes.class).within(new Hermes.Bounds(3, 1, 1));

    private static Report check(Instance instance) {
        return Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
    }

    @Test
    void threeNodesWithOneFailureHold() {
        var report = check(THREE_NODES);
        assertEquals("holds", report.verdict().label());
        assertEquals(
                List.of(22_335L, 74_424L),
                List.of(report.census().distinct(), report.census().generated()));
    }

    @Tag("long")
    @Test
    void checkerMatchesReferenceExplorer() {
        assertEquals(
                ReferenceExplorer.explore(THREE_NODES, Plan.DEFAULT),
                ReferenceExplorer.Findings.of(check(THREE_NODES)));
    }
}
