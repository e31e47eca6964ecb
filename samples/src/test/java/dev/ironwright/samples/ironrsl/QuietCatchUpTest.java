package dev.ironwright.samples.ironrsl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.io.Resources;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs the scenario of the seeded bug `waits-for-transfer` on the correct model.
class QuietCatchUpTest {
    private static final String FILE = "catch-up-stalls.scenario";
    private static final String TIMEOUT_IS_SUSPENDED =
            "check: not enabled replica2: CheckForViewTimeout because needs a state transfer"
                    + " first\n";

    private static String stepsBefore(String line) throws IOException {
        var text =
                Resources.toString(
                        Resources.getResource(IronRsl.class, FILE), StandardCharsets.UTF_8);
        return text.substring(0, text.indexOf(line));
    }

    private static void assertReplays(String text, Map<String, String> otherSettings) {
        var settings = new HashMap<>(otherSettings);
        settings.putAll(Map.of("catchesUp", "true", "catchesUpQuietly", "true"));
        var scenario = Scenario.parse(FILE, text);
        var instance = scenario.instantiate(Model.of(IronRsl.class), settings);
        assertEquals(List.of(), new ScenarioReplayer(instance).replay(scenario).failureMessages());
    }

    @Test
    void laggingReplicaJoinsTheSuspicionAndCatchesUp() throws IOException {
        var recovery =
                """
                replica2: CheckForViewTimeout(clock=3)
                replica2: CheckForViewTimeout(clock=4)
                replica2: MaybeSendHeartbeat(clock=4)
                replica0: ProcessHeartbeat(clock=4) <- replica2 Heartbeat
                replica0: CheckForQuorumOfViewSuspicions(clock=4)
                replica0: MaybeSendHeartbeat(clock=4)
                replica2: ProcessHeartbeat(clock=4) <- replica0 Heartbeat[bal=1.1]
                replica0: ProcessAppStateRequest <- replica2 AppStateRequest[bal=1.1]
                replica2: ProcessAppStateSupply <- replica0 AppStateSupply
                check: replica2.executor.opsComplete == 2
                """;
        assertReplays(stepsBefore(TIMEOUT_IS_SUSPENDED) + recovery, Map.of());
    }

    @Test
    void timeoutIsSuspendedWhileNoSuspicionIsKnown() throws IOException {
        assertReplays(
                stepsBefore("replica0: MaybeSendHeartbeat(clock=3)") + TIMEOUT_IS_SUSPENDED,
                Map.of());
    }

    @Tag("integration")
    @Test
    void settingOfEarlierJournalsKeepsTheTimeoutSuspended() throws IOException {
        assertReplays(
                stepsBefore(TIMEOUT_IS_SUSPENDED) + TIMEOUT_IS_SUSPENDED,
                Map.of("joinsSuspicion", "false"));
    }
}
