package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.Objects.requireNonNull;

import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.protocols.loader.Library;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;

/// Resumes the checkpoints that released versions wrote for the samples.
///
/// The archive has a folder `SAMPLE[+CASE]/RELEASE` for each, written by
/// `check SAMPLE [OPTIONS] --max-states N --workers 1 --format json --checkpoint FOLDER`.
/// It is a `zip -0` that is compressed as a whole, because releases write similar files.
@Tag("integration")
class ReleasedCheckpointsTest {

    private static final SortedSet<String> CHECKPOINT_NAMES = new TreeSet<>();

    /// The samples that were added after the latest release.
    private static final List<String> UNRELEASED = List.of("chain-store");

    @TempDir static Path folder;

    @BeforeAll
    static void unpack() throws IOException {
        try (var archive =
                        ReleasedCheckpointsTest.class.getResourceAsStream(
                                "released-checkpoints.zip.gz");
                var zip = new ZipInputStream(new GZIPInputStream(requireNonNull(archive)))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    var name = entry.getName().substring(0, entry.getName().lastIndexOf('/'));
                    CHECKPOINT_NAMES.add(name);
                    Files.createDirectories(folder.resolve(name));
                    Files.copy(zip, folder.resolve(entry.getName()));
                }
            }
        }
    }

    static List<String> checkpointNames() {
        return List.copyOf(CHECKPOINT_NAMES);
    }

    @Test
    void everyReleasedSampleHasACheckpoint() {
        assertEquals(
                UNRELEASED,
                Library.builtIn().entries().stream()
                        .map(Library.Entry::name)
                        .filter(name -> !Files.isDirectory(folder.resolve(name)))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("checkpointNames")
    void checkpointKeepsItsStatesAndContinuesLikeANewSearch(String name) {
        var checkpoint = folder.resolve(name).toString();
        var manifest = CheckpointFolder.readManifest(Path.of(checkpoint));
        long savedStates =
                manifest.counts().distinctInitialStates() + manifest.counts().distinctStates();

        var restored = Run.of("resume", checkpoint, "--max-states=1");
        assertFalse(restored.unwrappedErr().contains("starts again"), restored::err);
        assertTrue(restored.json().get("distinctStates").getAsLong() >= savedStates, restored::out);

        var maxDepth = "--max-depth=" + (manifest.searchPosition().depth() + 2);
        var resumed = Run.of("resume", checkpoint, "--max-states=1000000", maxDepth);
        assertFalse(resumed.unwrappedErr().contains("starts again"), resumed::err);

        var arguments = new ArrayList<>(List.of("check"));
        arguments.addAll(manifest.commandArguments());
        arguments.set(arguments.indexOf("--max-states") + 1, "1000000");
        arguments.addAll(List.of(maxDepth, "--checkpoint", checkpoint + "-new"));
        var expected = Run.of(arguments.toArray(String[]::new));
        assertEquals(expected.exit(), resumed.exit(), resumed::err);
        for (var key :
                List.of("verdict", "property", "distinctStates", "generatedStates", "depth")) {
            assertEquals(expected.json().get(key), resumed.json().get(key), key);
        }
    }
}
