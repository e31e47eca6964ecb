package dev.ironwright.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

import java.time.Duration;

class PlanTest {

    @Test
    void nonPositiveLimitIsRejectedWithItsValue() {
        assertRejected("workers must be at least 1, but is 0", () -> Plan.DEFAULT.withWorkers(0));
        assertRejected(
                "max-depth must be at least 1, but is -1", () -> Plan.DEFAULT.withMaxDepth(-1));
        assertRejected(
                "max-states must be at least 1, but is 0", () -> Plan.DEFAULT.withMaxStates(0));
        assertRejected(
                "max-time in milliseconds must be at least 1, but is 0",
                () -> Plan.DEFAULT.withMaxTime(Duration.ofNanos(1)));
        assertRejected(
                "step-time in milliseconds must be at least 1, but is 0",
                () -> Plan.DEFAULT.withStepTime(Duration.ZERO));
    }

    @Test
    void exactStateIdentityRejectsDepthFirstOrder() {
        var exact = Plan.DEFAULT.withStorage(Storage.DEFAULT.withIdentity(Storage.Identity.EXACT));
        assertThrows(IllegalArgumentException.class, () -> exact.withOrder(Order.DEPTH_FIRST));
    }

    private static void assertRejected(String expectedMessage, Runnable plan) {
        var thrown = assertThrows(IllegalArgumentException.class, plan::run);
        assertEquals(expectedMessage, thrown.getMessage());
    }

    @Test
    void changingOneSettingLeavesOtherSettingsUnchanged() {
        var storage = Storage.DEFAULT.withRoom(8);
        var plan =
                Plan.DEFAULT
                        .withWorkers(3)
                        .withMaxDepth(4)
                        .withMaxStates(5)
                        .withMaxTime(Duration.ofSeconds(6))
                        .withDeadlock(false)
                        .withStepTime(Duration.ofSeconds(7))
                        .withSymmetry(Plan.Symmetry.ON)
                        .withStorage(storage)
                        .withOrder(Order.DEPTH_FIRST)
                        .withPartialOrder(Plan.PartialOrder.ON)
                        .withMany(9);
        assertEquals(
                new Plan(
                        3,
                        new Plan.Limits(4, 5, Duration.ofSeconds(6), Duration.ofSeconds(7), true),
                        false,
                        new Plan.Reductions(
                                Plan.Symmetry.ON, Plan.PartialOrder.ON, 9, Optimizations.ON, false),
                        storage,
                        Order.DEPTH_FIRST,
                        true),
                plan);
    }
}
