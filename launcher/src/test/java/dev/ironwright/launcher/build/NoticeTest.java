package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Compares `NOTICE` with the launcher's class path. A long test compares it with the packages.
class NoticeTest {

    @Test
    void noticeFileListsEveryLibraryAndNoUnusedOnes() throws IOException {
        var jars =
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> entry.endsWith(".jar"))
                        .map(entry -> Path.of(entry).getFileName().toString())
                        .toList();
        assertEquals(List.of(), Notice.shippedOrTested().missing(jars), "add these to NOTICE");
        assertEquals(List.of(), Notice.shipped().unused(jars), "remove these from NOTICE");
    }

    @Test
    void libraryMissingFromTheNoticeFileIsDetected() throws IOException {
        assertEquals(
                List.of("guava-extras-1.0.jar"),
                Notice.shipped().missing(List.of("guava-1.0.jar", "guava-extras-1.0.jar")));
    }
}
