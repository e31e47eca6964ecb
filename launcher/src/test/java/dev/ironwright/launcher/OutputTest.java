package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that commands overwrite only unmodified files that Ironwright wrote.
class OutputTest {

    private static final int FOUND = 12;
    private static final int REFUSED = 151;

    @TempDir private Path folder;

    private Run check(String option, Path file, String... extraArguments) {
        var arguments = new String[4 + extraArguments.length];
        arguments[0] = "check";
        arguments[1] = "die-hard";
        arguments[2] = option;
        arguments[3] = file.toString();
        System.arraycopy(extraArguments, 0, arguments, 4, extraArguments.length);
        return Run.of(arguments);
    }

    @ParameterizedTest
    @CsvSource({"--trace, bug.itf.json", "--scenario, bug.scenario"})
    void outputFileIsReplacedOnlyIfIronwrightWroteIt(String option, String name)
            throws IOException {
        var file = folder.resolve(name);
        Files.createFile(file);
        assertEquals(FOUND, check(option, file).exit(), "an empty file");
        var originalOutput = Files.readString(file);
        assertEquals(FOUND, check(option, file).exit(), "its own file");
        assertEquals(originalOutput, Files.readString(file));
        Files.writeString(file, originalOutput.replace("\n", "\r\n"));
        assertEquals(FOUND, check(option, file).exit(), "with other line ends");

        for (var foreignContent :
                new String[] {originalOutput.replace("die", "dye"), "notes\n", "{}", "\0"}) {
            Files.writeString(file, foreignContent);
            var rejectedRun = check(option, file);
            assertEquals(REFUSED, rejectedRun.exit(), rejectedRun::err);
            assertTrue(rejectedRun.unwrappedErr().contains("--force"), rejectedRun.err());
            assertEquals(foreignContent, Files.readString(file));
        }
        assertEquals(FOUND, check(option, file, "--force").exit());
        assertEquals(originalOutput, Files.readString(file));
    }

    /// Without its checksum, a file cannot be distinguished from one that a user has written.
    @ParameterizedTest
    @CsvSource({"--trace, bug.itf.json", "--scenario, bug.scenario"})
    void otherOutputWithoutChecksumIsOverwrittenOnlyWithForce(String option, String name)
            throws IOException {
        var file = folder.resolve(name);
        assertEquals(FOUND, check(option, file).exit());
        var originalOutput = Files.readString(file);
        var withoutChecksum =
                originalOutput
                        .replaceFirst("\"ironwright-checksum\":\"\\w+\",", "")
                        .replaceFirst("# ironwright-checksum: .*\\R", "");
        assertNotEquals(originalOutput, withoutChecksum);
        var otherOutput = withoutChecksum.replace("die-hard", "other");
        Files.writeString(file, otherOutput);
        assertEquals(REFUSED, check(option, file).exit());
        assertEquals(otherOutput, Files.readString(file));
        assertEquals(FOUND, check(option, file, "--force").exit());
        assertEquals(originalOutput, Files.readString(file));
    }

    @Test
    void logFileFromAnotherProgramIsNotOverwritten() throws IOException {
        var trace = folder.resolve("bug.itf.json");
        assertEquals(
                FOUND, Run.of("check", "lock:keeps-the-lock", "--trace", trace.toString()).exit());
        var log = folder.resolve("log.jsonl");
        var reduce = new String[] {"reduce", trace.toString(), "--events", log.toString()};
        assertEquals(0, Run.of(reduce).exit());
        assertEquals(0, Run.of(reduce).exit());
        assertEquals(0, Run.of("reduce", log.toString()).exit());
        var own = "{\"host\":\"a\",\"step\":1,\"kind\":\"clock\"}\n";
        Files.writeString(log, own);
        assertEquals(REFUSED, Run.of(reduce).exit());
        assertEquals(own, Files.readString(log));
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal", "states", "lock"})
    void checkpointDoesNotOverwriteUserFilesWithTheSameNames(String name) throws IOException {
        var file = Files.writeString(folder.resolve(name), "dear diary");
        var rejectedRun = check("--checkpoint", folder);
        assertEquals(REFUSED, rejectedRun.exit(), rejectedRun::err);
        assertTrue(rejectedRun.unwrappedErr().contains("--force"), rejectedRun.err());
        assertEquals("dear diary", Files.readString(file));
        assertEquals(FOUND, check("--checkpoint", folder, "--force").exit());
        assertEquals(REFUSED, check("--checkpoint", folder).exit(), "a checkpoint");
        assertEquals(FOUND, check("--checkpoint", folder, "--force").exit());
    }
}
