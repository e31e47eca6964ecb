package dev.ironwright.workbench.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.services.Threads;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.util.ArrayList;
import java.util.List;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "uses the programs true and false")
class DesktopOpenerTest {

    private static final String ADDRESS = "file:///manual/window.html#claims";

    private static List<Throwable> failuresWith(String... programs) {
        var failures = new ArrayList<Throwable>();
        new DesktopOpener(
                        List.of(programs), new Threads(Runnable::run, Runnable::run, failures::add))
                .open(ADDRESS);
        return failures;
    }

    @Test
    void errorNamesTheAddressIfEveryProgramIsMissingOrFails() {
        var failures = failuresWith("no-such-browser", "false");
        assertEquals(1, failures.size());
        assertTrue(String.valueOf(failures.getFirst().getMessage()).contains(ADDRESS));
    }

    @Test
    void laterProgramIsUsedIfEarlierOnesFail() {
        assertEquals(List.of(), failuresWith("no-such-browser", "false", "true"));
    }
}
