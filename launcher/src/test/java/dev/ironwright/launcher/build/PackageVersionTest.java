package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.Version;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class PackageVersionTest {

    @Test
    void packageVersionEqualsProgramVersion() throws IOException {
        assertEquals(Version.NUMBER, Packages.readProjectVersion(Path.of("..")));
    }

    @Test
    void releaseHasArchivesWithAndWithoutAJavaRuntimeForEveryPlatform() throws IOException {
        var release = Files.readString(Path.of("src/package/jreleaser.yml"));
        for (var platform :
                List.of(
                        List.of("Linux", "amd64", ".tar.gz"),
                        List.of("Mac OS X", "aarch64", ".tar.gz"),
                        List.of("Windows Server 2025", "amd64", ".zip"))) {
            var name = Packages.archiveName("{{projectVersion}}", platform.get(0), platform.get(1));
            assertTrue(release.contains("/" + name + platform.get(2) + '"'), name);
            assertTrue(release.contains("/" + name + "-no-runtime.zip\""), name);
        }
    }
}
