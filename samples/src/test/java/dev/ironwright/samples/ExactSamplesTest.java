package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ironwright.samples.lock.Lock;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that the build adds overflow checks to the samples, which the loader does not rewrite.
class ExactSamplesTest {

    @Test
    void compiledSamplesContainOverflowChecks() throws IOException, URISyntaxException {
        var classes =
                Path.of(Lock.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        assumeTrue(classes.endsWith("target/classes"), "the classes are not Maven's");
        var grant = classes.resolve("dev/ironwright/samples/lock/Lock$Grant.class");
        assertTrue(Files.readString(grant, StandardCharsets.ISO_8859_1).contains("addExact"));
    }
}
