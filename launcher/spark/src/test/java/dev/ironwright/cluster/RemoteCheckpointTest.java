package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.cluster.CheckpointLocations;
import dev.ironwright.launcher.Main;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Tests checkpoints at a Hadoop URL through the command line.
@Tag("extended")
class RemoteCheckpointTest {

    @TempDir Path folder;

    private static String run(int exit, String... arguments) {
        var bytes = new ByteArrayOutputStream();
        var stream = new PrintStream(bytes, true, UTF_8);
        int status = Main.run(arguments, stream, stream);
        var output = bytes.toString(UTF_8).replaceAll("\\s+", " ");
        assertEquals(exit, status, output);
        return output;
    }

    private static String check(int exit, String url, String... extraArguments) {
        var arguments =
                Stream.of(
                        "check",
                        "paxos:small-quorum",
                        "--cluster",
                        "local[2]",
                        "--checkpoint",
                        url);
        return run(
                exit, Stream.concat(arguments, Stream.of(extraArguments)).toArray(String[]::new));
    }

    @Test
    void searchResumesAfterCrashDuringManifestReplacement() throws Exception {
        var local = folder.resolve("größe 100%");
        var url = MockFileSystem.url(local);
        var _ = check(78, url, "--max-depth", "3", "--partitions", "5");
        assertTrue(Files.exists(local.resolve("levels/00003/4.found")));
        Files.move(local.resolve("manifest"), local.resolve("manifest.new"));
        assertTrue(check(151, url).contains("already contains a checkpoint"));
        var resumed = run(12, "resume", url, "--max-depth", "100");
        assertTrue(resumed.contains("Violated"), resumed);
        var _ = check(78, url, "--max-depth", "2", "--force");
        assertFalse(Files.exists(local.resolve("levels/00003")));
    }

    @Test
    void localCheckpointResumesThroughAUrlUnlessOneOfItsFilesIsDamaged() throws Exception {
        var url = MockFileSystem.url(folder);
        var _ = check(78, "file:" + folder, "--max-depth", "3");
        var _ = run(78, "resume", url, "--max-depth", "4");
        Files.write(folder.resolve("levels/00002/0.found"), new byte[20]);
        assertTrue(run(151, "resume", url).contains("levels/00002/0.found is missing, unreadable"));
    }

    @Test
    void remoteCheckpointInUseCannotBeDiscarded() {
        var remote = CheckpointLocations.toPath(MockFileSystem.url(folder.resolve("a/b")));
        try (var _ = CheckpointFolder.create(remote)) {
            var error =
                    assertThrows(
                            CheckpointException.class,
                            () -> CheckpointFolder.deleteCheckpoint(remote));
            assertTrue(
                    error.getMessage().contains("delete " + remote + "/in-use"),
                    error.getMessage());
        }
        CheckpointFolder.reopen(remote).close();
    }

    @Test
    void checkpointUrlWithUnknownSchemeIsRejected() throws Exception {
        var _ = MockFileSystem.url(folder);
        assertTrue(
                check(151, "unknown:///search")
                        .contains("cannot open the file system of unknown:///search"));
        assertFalse(Files.exists(Path.of("unknown:")));
    }

    @ParameterizedTest
    @CsvSource({
        "hdfs:///a, true",
        "s3a://bucket/a, true",
        "file:/a, true",
        "C:/a, false",
        "./hdfs:/a, false",
        "run:1, false"
    })
    void locationIsUrlOnlyIfItStartsWithAScheme(String location, boolean isUrl) {
        assertEquals(isUrl, CheckpointLocations.isUrl(location));
    }
}
