package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfReplay;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;

/// Replays traces that earlier releases wrote. In the Raft trace, a single voter waits for a
/// non-voter before it serves a read, which the current model does not do.
@Tag("integration")
class ReleasedServiceTracesTest {

    @ParameterizedTest
    @ValueSource(strings = {"iron-kv", "raft-service"})
    void traceReplaysWithoutChanges(String service) throws Exception {
        var path = Path.of(getClass().getResource("released-" + service + ".itf.json").toURI());
        var run = Run.of("trace", path.toString());
        assertTrue(run.out().contains("Accepted"), () -> run.out() + run.err());

        var file = ItfFile.read(Files.readString(path));
        var replay =
                new ItfReplay(
                        file.instantiate(Loader.load(file.modelName().orElseThrow()).model()));
        assertInstanceOf(ItfReplay.ReplayResult.Accepted.class, replay.replay(file.trace()));
    }
}
