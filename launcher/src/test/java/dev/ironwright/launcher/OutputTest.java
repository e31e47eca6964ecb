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

    private Run check(String option, Path file, String... more) {
        var words = new String[4 + more.length];
        words[0] = "check";
        words[1] = "die-hard";
        words[2] = option;
        words[3] = file.toString();
        System.arraycopy(more, 0, words, 4, more.length);
        return Run.of(words);
    }

    @ParameterizedTest
    @CsvSource({"--trace, bug.itf.json", "--scenario, bug.scenario"})
    void outputFileIsReplacedOnlyIfIronwrightWroteIt(String option, String name)
            throws IOException {
        var file = folder.resolve(name);
        Files.createFile(file);
        assertEquals(FOUND, check(option, file).exit(), "an empty file");
        var written = Files.readString(file);
        assertEquals(FOUND, check(option, file).exit(), "its own file");
        assertEquals(written, Files.readString(file));
        Files.writeString(file, written.replace("\n", "\r\n"));
        assertEquals(FOUND, check(option, file).exit(), "with other line ends");

        for (var foreign : new String[] {written.replace("die", "dye"), "notes\n", "{}", "\0"}) {
            Files.writeString(file, foreign);
            var refused = check(option, file);
            assertEquals(REFUSED, refused.exit(), refused::err);
            assertTrue(refused.err().contains("--force"), refused.err());
            assertEquals(foreign, Files.readString(file));
        }
        assertEquals(FOUND, check(option, file, "--force").exit());
        assertEquals(written, Files.readString(file));
    }

    /// Earlier releases wrote these files without a checksum.
    @ParameterizedTest
    @CsvSource({"--trace, bug.itf.json", "--scenario, bug.scenario"})
    void ownFileWithoutChecksumIsRecognizedByItsFormat(String option, String name)
            throws IOException {
        var file = folder.resolve(name);
        assertEquals(FOUND, check(option, file).exit());
        var written = Files.readString(file);
        var old =
                written.replaceFirst("\"ironwright-checksum\":\"\\w+\",", "")
                        .replaceFirst("# ironwright-checksum: .*\\R", "");
        assertNotEquals(written, old);
        Files.writeString(file, old);
        assertEquals(FOUND, check(option, file).exit());
        assertEquals(written, Files.readString(file));
    }

    @Test
    void foreignLogFileIsNotOverwritten() throws IOException {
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
    void foreignFilesWithCheckpointNamesAreNotOverwritten(String name) throws IOException {
        var file = Files.writeString(folder.resolve(name), "dear diary");
        var refused = check("--checkpoint", folder);
        assertEquals(REFUSED, refused.exit(), refused::err);
        assertTrue(refused.err().contains("--force"), refused.err());
        assertEquals("dear diary", Files.readString(file));
        assertEquals(FOUND, check("--checkpoint", folder, "--force").exit());
        assertEquals(REFUSED, check("--checkpoint", folder).exit(), "a checkpoint");
        assertEquals(FOUND, check("--checkpoint", folder, "--force").exit());
    }
}
