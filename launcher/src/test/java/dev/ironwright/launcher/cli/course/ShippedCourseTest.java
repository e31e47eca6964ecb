package dev.ironwright.launcher.cli.course;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.grading.Lab;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class ShippedCourseTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private final ShippedCourse course = new ShippedCourse(ROOT);

    @Test
    void onlyShippedLabsResolveToTheInstallation() {
        assertEquals(ROOT.resolve("course/lock"), course.resolve(Path.of("course/lock")));
        for (var other : List.of("course/none", "docs", ".", "course/../docs")) {
            assertEquals(Path.of(other), course.resolve(Path.of(other)));
        }
    }

    @Test
    void aCopyHasTheLabsAndThePagesThatTheyLinkTo(@TempDir Path folder) throws IOException {
        course.copyTo(folder);
        assertEquals(100, Lab.read(folder.resolve("course/lock")).points());
        for (var page : List.of("docs/language.md", "docs/window.png", "samples/README.md")) {
            assertEquals(-1, Files.mismatch(ROOT.resolve(page), folder.resolve(page)), page);
        }
    }

    @Test
    void copyingTheCourseOverwritesNoFile(@TempDir Path folder) throws IOException {
        var mine = Files.createDirectories(folder.resolve("docs")).resolve("window.md");
        Files.writeString(mine, "mine");
        assertThrows(Failure.class, () -> course.copyTo(folder));
        assertThrows(Failure.class, () -> course.copyTo(mine));
        assertEquals("mine", Files.readString(mine));
        assertArrayEquals(new String[] {"docs"}, folder.toFile().list());
    }
}
