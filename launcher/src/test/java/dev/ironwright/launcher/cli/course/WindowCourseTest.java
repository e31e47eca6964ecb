package dev.ironwright.launcher.cli.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.workbench.services.CourseService.Lesson;
import dev.ironwright.workbench.services.CourseService.Level;
import dev.ironwright.workbench.services.CourseService.LevelResult;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

class WindowCourseTest {

    private static final Path COURSE_FOLDER = Path.of("../course").toAbsolutePath().normalize();
    private static final WindowCourse COURSE = new WindowCourse(Optional.of(COURSE_FOLDER));

    @TempDir private Path folder;

    @Test
    void allLessonsAreListedInWeekOrder() throws IOException {
        var lessons = COURSE.lessons();
        try (var folders = Files.list(COURSE_FOLDER)) {
            assertEquals(
                    folders.filter(it -> Files.exists(it.resolve("lesson.md"))).count(),
                    lessons.size());
        }
        for (int i = 0; i < lessons.size(); i++) {
            assertTrue(lessons.get(i).title().startsWith("Week " + (i + 1) + ": "));
        }
        assertEquals(List.of(), new WindowCourse(Optional.of(folder)).lessons());
    }

    @Test
    void creatingAWorkingCopyOfALabNeverOverwritesExistingFiles() throws IOException {
        var workingCopy = Files.createDirectory(folder.resolve("copy"));
        COURSE.createWorkingCopy(lesson("paxos"), workingCopy);
        var rulesFile = Files.writeString(workingCopy.resolve("handout/Rules.java"), "my work");
        COURSE.createWorkingCopy(lesson("paxos"), workingCopy);
        for (var occupiedPath : List.of(workingCopy, rulesFile, folder)) {
            assertThrows(
                    FileAlreadyExistsException.class,
                    () -> COURSE.createWorkingCopy(lesson("lock"), occupiedPath));
        }
        assertEquals("my work", Files.readString(rulesFile));
        assertFalse(Files.exists(workingCopy.resolve("hidden")));
        try (var entries = Files.list(folder)) {
            assertEquals(List.of(workingCopy), entries.toList());
        }
    }

    @Test
    void findLabFolderSucceedsOnlyForTheLabFolderAndItsHandout() {
        var labFolder = COURSE_FOLDER.resolve("paxos");
        for (var name : List.of(".", "handout", "handout/Rules.java")) {
            assertEquals(Optional.of(labFolder), COURSE.findLabFolder(labFolder.resolve(name)));
        }
        for (var name : List.of("..", "hidden", "two-ballots.scenario", "../time/Letters.java")) {
            assertEquals(Optional.empty(), COURSE.findLabFolder(labFolder.resolve(name)));
        }
    }

    @Test
    void workingCopyOfALabHasHiddenGradingLevelsOnlyIfTheCourseIsInstalled() throws IOException {
        var workingCopy = folder.resolve("copy");
        COURSE.createWorkingCopy(lesson("lock"), workingCopy);
        var allLevels = COURSE.readLab(workingCopy).levels();
        assertEquals(100, allLevels.stream().mapToInt(Level::maxPoints).sum());
        var publicLevels = new WindowCourse(Optional.empty()).readLab(workingCopy).levels();
        assertTrue(publicLevels.size() < allLevels.size());
        assertTrue(allLevels.containsAll(publicLevels));
    }

    @Test
    void labWithoutStarterCodeExpectsModelAndScenarioInTheWorkingCopyRoot() throws IOException {
        var workingCopy = folder.resolve("copy");
        COURSE.createWorkingCopy(lesson("broken-paxos"), workingCopy);
        assertEquals(workingCopy.resolve("own-model.jar"), COURSE.modelPathOf(workingCopy));
        assertEquals(
                List.of(workingCopy.resolve("found.scenario")),
                COURSE.readLab(workingCopy).submittedFiles());
    }

    @Tag("integration")
    @Test
    void gradingReportsProgressAndStopsWhenCancelled() throws IOException {
        var workingCopy = folder.resolve("copy");
        COURSE.createWorkingCopy(lesson("paxos"), workingCopy);
        Files.writeString(
                workingCopy.resolve("handout/Rules.java"),
                Files.readString(Path.of("src/test/resources/course/paxos/Rules.java")));
        var cancellation = new CompletableFuture<Boolean>();
        var progressReports = new CopyOnWriteArrayList<List<LevelResult>>();
        var results =
                COURSE.grade(
                        COURSE.readLab(workingCopy),
                        1,
                        cancellation,
                        partialResults -> {
                            progressReports.add(partialResults);
                            cancellation.complete(true);
                        });
        assertEquals(List.of(results.getFirst()), progressReports.getFirst());
        assertTrue(results.getFirst().hasPassed());
        assertFalse(results.getLast().hasPassed());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {"lock", "two-phase-commit", "paxos", "raft", "view-changes", "sharding"})
    void counterexamplesFromGradingAnUnsolvedLabReplayOnTheStudentsModel(String labName)
            throws IOException {
        var workingCopy = folder.resolve("copy");
        COURSE.createWorkingCopy(lesson(labName), workingCopy);
        var results =
                COURSE.grade(COURSE.readLab(workingCopy), 1, new CompletableFuture<>(), _ -> {});
        assertEquals(Optional.empty(), results.getLast().counterexample(), "the hidden level");
        var counterexamples = results.stream().flatMap(it -> it.counterexample().stream()).toList();
        assertFalse(counterexamples.isEmpty());
        var model = Loader.load(COURSE.modelPathOf(workingCopy).toString()).model();
        for (var counterexample : counterexamples) {
            assertTrue(
                    counterexample.replay(counterexample.instantiate(model)).isPresent(),
                    counterexample::title);
        }
    }

    private static Lesson lesson(String name) throws IOException {
        return COURSE.lessons().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
