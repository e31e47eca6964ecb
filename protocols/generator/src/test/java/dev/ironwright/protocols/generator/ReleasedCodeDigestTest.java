package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;

/// Pins the code digests of the built-in services. A server with another digest refuses to replay
/// a released journal, so neither these models nor their generated code may change unnoticed.
@Tag("integration")
class ReleasedCodeDigestTest {

    private static final String SAMPLES = "../../samples/src/main/java/dev/ironwright/samples/";

    @ParameterizedTest
    @CsvSource({
        "ironrsl, e7d63a37603bcf96",
        "ironkv, c385d1dfd6adf2c5",
        "raftservice, 1447248e3a23c9d8"
    })
    void builtInServiceHasItsReleasedCodeDigest(String folder, String digest, @TempDir Path classes)
            throws IOException {
        var project = Generator.generate(Loader.load(SAMPLES + folder));
        assertEquals(digest, GeneratedServers.compile(project, classes).code().codeDigest());
    }
}
