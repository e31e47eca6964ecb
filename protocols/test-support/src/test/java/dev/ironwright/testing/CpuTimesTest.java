package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.time.Duration;

class CpuTimesTest {

    /// Spins until the kernel has charged it 30 clock ticks, however busy the machine is.
    private static final String SPIN =
            "until read -r line </proc/$$/stat && set -- $line && [ $((${14} + ${15})) -ge 30 ];"
                    + " do :; done";

    @Test
    @EnabledOnOs(OS.LINUX)
    void endedChildProcessIsCharged() throws Exception {
        var before = CpuTimes.cpuTimeOfEndedChildren();
        assertEquals(0, new ProcessBuilder("sh", "-c", SPIN).start().waitFor());
        var charged = CpuTimes.cpuTimeOfEndedChildren().minus(before);
        // Each of the two totals is rounded down to a tick.
        assertTrue(charged.compareTo(Duration.ofMillis(280)) >= 0, charged::toString);
    }
}
