package dev.ironwright.launcher.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostName;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class SingleHostsTest {
    @Test
    void onlyARoleThatNoBoundEnlargesIsNamed() {
        var lease =
                Loader.load("leader-lease")
                        .model()
                        .within(Map.of("servers", "1"), Optional.empty());
        var servers =
                List.of(
                        new HostName("arbiter", 0),
                        new HostName("server", 0),
                        new HostName("server", 1));
        assertEquals(List.of(), SingleHosts.warnings(lease, servers));

        var warnings =
                SingleHosts.warnings(lease, Values.append(servers, new HostName("arbiter", 1)));
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().contains("one arbiter, but this cluster has 2"));
    }
}
