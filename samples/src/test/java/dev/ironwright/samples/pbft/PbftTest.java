package dev.ironwright.samples.pbft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Optional;

class PbftTest {

    @Tag("integration")
    @Test
    void searchOfOneViewAgreesWithTheReferenceExplorer() {
        var report = check(Map.of("lastView", "0"));
        assertEquals("holds", report.verdict().label());
        assertEquals(
                ReferenceExplorer.explore(report.instance(), report.plan()),
                ReferenceExplorer.Findings.of(report));
    }

    @Tag("integration")
    @Test
    void defaultSearchHoldsAndReachesEveryGoal() {
        var report = check(Map.of());
        assertEquals("holds", report.verdict().label());
        assertEquals(284_448, report.census().distinct());
        assertEquals(3, report.goals().size());
    }

    @Test
    void boundsRejectAThirdOfFaultyReplicas() {
        assertThrows(IllegalArgumentException.class, () -> new Pbft.Bounds(6, 2, 1, 0));
    }

    @Test
    void exactlyTheByzantineActionsAreManual() {
        for (var action : Model.of(Pbft.class).actions()) {
            assertEquals(
                    action.record().getEnclosingClass() == Byzantine.class,
                    Trigger.of(action.record()) == Trigger.MANUAL,
                    action.name());
        }
    }

    private static Report check(Map<String, String> settings) {
        var instance = Model.of(Pbft.class).within(settings, Optional.empty());
        return Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
    }
}
