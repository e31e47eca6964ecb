package dev.ironwright.junit.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.HostId;
import dev.ironwright.reports.ValueTrees;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

class DriverErrorsTest {
    sealed interface Phase {}

    record Idle() implements Phase {}

    record Leading(int term) implements Phase {}

    record Node(Phase phase, Optional<HostId> vote, Map<String, List<Long>> logs, Object any) {}

    private static void assertError(boolean expected, String path, Object value) {
        var node = new Node(new Idle(), Optional.empty(), Map.of(), 0);
        var error =
                DriverErrors.in(
                        new Observation(
                                Map.of("shared", Map.of(path, ValueTrees.of(value))),
                                Optional.empty()),
                        new GlobalState(
                                List.of(),
                                List.of(),
                                Optional.of(node),
                                Optional.empty(),
                                Optional.empty()));
        assertEquals(expected, error.isPresent(), path + " = " + value + ": " + error);
    }

    @Test
    void valuesOfAnotherStateAreDivergences() {
        assertError(false, "phase", new Leading(1));
        assertError(false, "phase.term", 1L);
        assertError(false, "vote", Optional.of("host1"));
        assertError(false, "logs", Map.of("a", List.of(1)));
        assertError(false, "logs", null);
        assertError(false, "any", "text");
        assertError(false, "any.field", 1);
    }

    @Test
    void valuesOfNoStateAreDriverErrors() {
        assertError(true, "phase", "Idle");
        assertError(true, "phase.trem", 1);
        assertError(true, "phase.term", new AtomicInteger());
        assertError(true, "vote", "host1");
        assertError(true, "vote", null);
        assertError(true, "vote", Optional.of(1));
        assertError(true, "logs", Map.of("a", Set.of()));
        assertError(true, "logs", Map.of("a", List.of("1")));
        assertError(true, "logs.size", 0);
    }
}
