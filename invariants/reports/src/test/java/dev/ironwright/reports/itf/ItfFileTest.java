package dev.ironwright.reports.itf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Network;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class ItfFileTest {

    @TempDir private Path folder;

    @Test
    void controlCharactersAndSurrogatesSurviveRoundTrip() throws IOException {
        var text =
                "half \ud83d, other half \ude00, whole \ud83d\ude00, \u0000\u0007\u0085\u2028\n"
                        + "\"\\";
        var host = new ValueTree.Text(text);
        var nothing = new ValueTree.Sequence(List.of());
        var none = Optional.<ValueTree>empty();
        var trace =
                new TraceTree(
                        new StateSnapshot(Map.of("host0", host), nothing, none, none, none),
                        List.of());
        var origin =
                new TraceOrigin(
                        "model",
                        Optional.empty(),
                        Map.of("label", text),
                        Network.UNORDERED,
                        "violated",
                        Optional.empty());
        var file =
                Files.writeString(
                        folder.resolve("x.itf.json"),
                        ItfFile.formatTrace(ItfWriter.traceJson(origin, trace)));
        var written = Files.readString(file);
        assertTrue(
                written.contains("half \\ud83d, other half \\ude00, whole \ud83d\ude00"), written);
        var read = ItfFile.read(written);
        assertEquals(trace, read.trace());
        assertEquals(Map.of("label", text), read.boundSettings());
    }
}
