package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class VersionTest {

    @Test
    void versionNumberMatchesThePom() throws IOException {
        var pom = Files.readString(Path.of("..", "..", "pom.xml"));
        assertTrue(pom.contains("<version>" + Version.NUMBER + "</version>"));
    }
}
