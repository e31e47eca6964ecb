package dev.ironwright.junit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.Driver;
import dev.ironwright.junit.ImplementationCheck;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

@Tag("integration")
class TransitionCoverageTest {

    private final Set<String> injected = new TreeSet<>();

    private final class RelayDriver implements Driver {
        private final int[] sends = new int[2];
        private final Map<HostId, Set<Relay.Colour>> colours = new HashMap<>();
        private boolean on;

        @Override
        public void perform(HostId host, Action<?> action) {
            assertEquals(1, ++sends[host.index()], "the constraint bounds executions");
        }

        @Override
        public void deliver(Packet<?> packet) {
            colours.put(
                    packet.destination(),
                    Set.of(((Relay.Paint) packet.message()).colours().first()));
        }

        @Override
        public void inject(Step step) {
            injected.add(step.getClass().getSimpleName());
            on ^= step instanceof Step.Shared(Relay.Toggle _);
        }

        @Override
        public Map<String, ?> observe(HostId host) {
            return Map.of(
                    "sends",
                    sends[host.index()],
                    "last.colours",
                    colours.getOrDefault(host, Set.of()));
        }

        @Override
        public Map<String, ?> observeShared() {
            return Map.of("on", on);
        }
    }

    @Test
    void coversEveryTransitionOfADeterministicModelWithoutTheHelpOfWalks() {
        var bounds = new Relay.Bounds(1);
        var coverage =
                ImplementationCheck.of(new Relay(), bounds, _ -> new RelayDriver())
                        .walks(bounds, 1, 1)
                        .run();
        assertTrue(coverage.exhaustive());
        assertEquals(coverage.transitions(), coverage.covered());
        assertTrue(coverage.report().contains("host1: Emit 6/6, Store 8/8"), coverage.report());
        assertEquals(Set.of("Drop", "Duplicate", "Heal", "Partition", "Shared"), injected);
    }
}
