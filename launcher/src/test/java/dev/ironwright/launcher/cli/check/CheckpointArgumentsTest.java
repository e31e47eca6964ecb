package dev.ironwright.launcher.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.launcher.cli.CommandDispatcher;
import dev.ironwright.launcher.cli.common.ParsedOptions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class CheckpointArgumentsTest {

    private static final String LOCK = "dev.ironwright.samples.lock.Lock";

    @TempDir private Path folder;

    private static List<String> savedArguments(String... words) {
        var line = new CommandLine(CommandDispatcher.commandSpecOf("check"));
        return CheckpointArguments.argumentsToSave(new ParsedOptions(line.parseArgs(words)));
    }

    @Test
    void savedArgumentsOmitTheCheckpointLocation() {
        assertEquals(
                List.of("lock", "--set", "hosts=3", "--set", "lastEpoch=2", "--exact"),
                savedArguments(
                        "lock",
                        "--set",
                        "hosts=3",
                        "--checkpoint=lock",
                        "--force",
                        "--set",
                        "lastEpoch=2",
                        "--exact"));
    }

    @Test
    void savedArgumentsUseAbsoluteFilePathsAndKeepTheVariantSuffix() {
        var pom = Path.of("pom.xml").toAbsolutePath().toString();
        assertEquals(List.of(pom + ":bug"), savedArguments("pom.xml:bug"));
        assertEquals(List.of("lock", "--trace", pom), savedArguments("lock", "--trace", "pom.xml"));
    }

    /// Earlier releases saved a folder's path if it had the name of the built-in protocol.
    @Test
    void resumeUsesTheBuiltInModelWhenTheSavedFolderOfThatNameHasNoModel() throws IOException {
        var folderNamedLikeBuiltIn = Files.createDirectory(folder.resolve("lock")).toString();
        var newOptions = Map.of("--workers", List.of("2"));
        assertEquals(
                List.of("lock", "--exact", "--workers", "2"),
                CheckpointArguments.argumentsToResume(
                        List.of(folderNamedLikeBuiltIn, "--exact"), LOCK, newOptions));
        assertEquals(
                List.of(folderNamedLikeBuiltIn),
                CheckpointArguments.argumentsToResume(
                        List.of(folderNamedLikeBuiltIn), "Lock", Map.of()));
    }
}
