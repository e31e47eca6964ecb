package dev.ironwright.launcher.cli.course;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.grader.CourseLab;
import dev.ironwright.launcher.cli.common.CommandFailure;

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
    void labPathResolvesIntoTheInstallationOnlyIfItNamesABundledLab() {
        assertEquals(ROOT.resolve("course/lock"), course.resolveLab(Path.of("course/lock")));
        for (var unshippedPath : List.of("course/none", "docs", ".", "course/../docs")) {
            assertEquals(Path.of(unshippedPath), course.resolveLab(Path.of(unshippedPath)));
        }
    }

    @Test
    void copiedCourseIncludesTheLabsAndTheirLinkedPages(@TempDir Path folder) throws IOException {
        course.copyTo(folder);
        assertEquals(100, CourseLab.read(folder.resolve("course/lock")).totalPoints());
        for (var page :
                List.of("docs/language.md", "docs/images/window.png", "samples/README.md")) {
            assertEquals(-1, Files.mismatch(ROOT.resolve(page), folder.resolve(page)), page);
        }
    }

    @Test
    void copyingTheCourseOverwritesNoFile(@TempDir Path folder) throws IOException {
        var userFile = Files.createDirectories(folder.resolve("docs")).resolve("window.md");
        Files.writeString(userFile, "mine");
        assertThrows(CommandFailure.class, () -> course.copyTo(folder));
        assertThrows(CommandFailure.class, () -> course.copyTo(userFile));
        assertEquals("mine", Files.readString(userFile));
        assertArrayEquals(new String[] {"docs"}, folder.toFile().list());
    }
}
