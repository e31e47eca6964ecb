package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.grader.CourseLab;
import dev.ironwright.grader.LabLevel;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the student archive that `course pack` builds.
class CourseTest {

    private static final Path COURSE = Path.of("../course/lock");
    private static final String SOLVED =
            """
            import dev.ironwright.protocols.*;

            public interface HandOver {

                record GiveLock(LockLab.Bounds bounds) implements HostAction<LockLab.Host> {
                    @Override
                    public Outcome<LockLab.Host> step(LockLab.Host self, Local at) {
                        // gap: When may a host do this?
                        // gap: What does it send to at.next()?
                        if (!self.holds()) return skip("does not hold the lock");
                        // The next turn begins.
                        return to(new LockLab.Host(false, self.turn()))
                                .send(at.next(), new LockLab.Grant(self.turn() + 1));
                        // end
                    }
                }

                static int later(int turn) {
                    // gap: Which turn comes next?
                    return turn + 1;
                    // end: return turn;
                }
            }
            """;

    private static final String CUT =
            """
            import dev.ironwright.protocols.*;

            public interface HandOver {

                record GiveLock(LockLab.Bounds bounds) implements HostAction<LockLab.Host> {
                    @Override
                    public Outcome<LockLab.Host> step(LockLab.Host self, Local at) {
                        // Gap 1. When may a host do this?
                        // What does it send to at.next()?
                        return skip("gap 1 is open");
                    }
                }

                static int later(int turn) {
                    // Gap 2. Which turn comes next?
                    return turn;
                }
            }
            """;

    @TempDir private Path folder;
    private Path lab;

    @BeforeEach
    void copy() throws IOException {
        lab = folder.resolve("lock");
        try (var files = Files.walk(COURSE)) {
            for (var file : files.toList()) {
                Files.copy(file, lab.resolve(COURSE.relativize(file).toString()));
            }
        }
    }

    private Run pack(String... options) {
        var arguments =
                new java.util.ArrayList<>(List.of("course", "pack", lab.toString(), "--to"));
        arguments.add(folder.resolve("lock.zip").toString());
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }

    private String read(String name) throws IOException {
        try (var zip = FileSystems.newFileSystem(folder.resolve("lock.zip"))) {
            return Files.readString(zip.getPath(name));
        }
    }

    private List<String> packed() throws IOException {
        try (var zip = FileSystems.newFileSystem(folder.resolve("lock.zip"));
                var files = Files.walk(zip.getPath("/"))) {
            return files.filter(Files::isRegularFile).map(Path::toString).sorted().toList();
        }
    }

    @Test
    void packedLabReplacesSolutionsWithPlaceholdersAndOmitsHiddenFiles() throws IOException {
        Files.writeString(lab.resolve("handout/HandOver.java"), SOLVED);
        Files.writeString(
                lab.resolve("handout/two-holders.scenario"),
                "Explain\n\nmodel: lock\n\nhost0: Grant\nask: host0.held == false\n");
        var run = pack();
        assertEquals(0, run.exit(), run.err());
        assertEquals(
                List.of(
                        "/lock/.grading/handout/GradedClaims.java",
                        "/lock/.grading/handout/HandOver.java",
                        "/lock/.grading/handout/LockLab.java",
                        "/lock/.grading/handout/two-holders.scenario",
                        "/lock/.grading/lab.json",
                        "/lock/handout/GradedClaims.java",
                        "/lock/handout/HandOver.java",
                        "/lock/handout/LockLab.java",
                        "/lock/handout/two-holders.scenario",
                        "/lock/lab.md"),
                packed());
        assertEquals(CUT, read("/lock/handout/HandOver.java"));
        assertEquals(CUT, read("/lock/.grading/handout/HandOver.java"));
        assertTrue(read("/lock/handout/two-holders.scenario").endsWith("\nask: host0.held\n"));
        assertEquals(
                Files.readString(lab.resolve("handout/GradedClaims.java")),
                read("/lock/handout/GradedClaims.java"));
    }

    @Tag("integration")
    @Test
    void studentsCanGradeTheNonHiddenLevelsFromTheLabArchive() throws IOException {
        assertEquals(0, pack().exit());
        var student = folder.resolve("student");
        for (var name : packed()) {
            var file = student.resolve(name.substring("/lock/".length()));
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, read(name));
        }
        var handout = student.resolve("handout");
        var studentFile = handout.resolve("HandOver.java");
        String[] grade = {"grade", student.toString(), handout.toString()};
        var starter = Run.of(grade);
        assertTrue(starter.out().contains("Hint: "), starter.out() + starter.err());

        Files.writeString(studentFile, "public interface HandOver { void }");
        var failedRun = Run.of(grade);
        assertEquals(0, failedRun.exit(), failedRun.err());
        assertTrue(failedRun.out().contains("The submission does not compile."), failedRun.out());

        Files.writeString(
                studentFile,
                Files.readString(Path.of("src/test/resources/course/lock/HandOver.java")));
        int points =
                CourseLab.read(lab).levels().stream()
                        .filter(level -> !level.usesHiddenClaims())
                        .mapToInt(LabLevel::maxPoints)
                        .sum();
        assertEquals("%d of %1$d points.".formatted(points), Run.of(grade).verdict());
    }

    @Test
    void packWithProgramOptionBundlesTheCheckerInTheLabArchive() throws IOException {
        var program = folder.resolve("ironwright-0.1.0.zip");
        try (var zip = FileSystems.newFileSystem(program, java.util.Map.of("create", "true"))) {
            Files.createDirectories(zip.getPath("/ironwright/bin"));
            Files.writeString(zip.getPath("/ironwright/bin/ironwright"), "#!/bin/sh");
        }
        var run = pack("--program", program.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(packed().contains("/lock/program/bin/ironwright"), run.out());
        assertTrue(read("/lock/ironwright").contains("program/bin/ironwright"));
    }

    @Test
    void includedProgramLacksTheHiddenPartsOfItsCourse() throws IOException {
        var program = folder.resolve("ironwright.zip");
        try (var zip = FileSystems.newFileSystem(program, java.util.Map.of("create", "true"))) {
            for (var name :
                    List.of(
                            "course/README.md",
                            "course/lock/lab.json",
                            "course/lock/hidden/Rules.java",
                            "docs/course.md")) {
                var file = zip.getPath("/ironwright", name);
                Files.createDirectories(file.getParent());
                Files.createFile(file);
            }
        }
        assertEquals(0, pack("--program", program.toString()).exit());
        assertEquals(
                List.of("/lock/program/course/README.md", "/lock/program/docs/course.md"),
                packed().stream()
                        .filter(it -> it.matches("/lock/program/.*\\..*"))
                        .sorted()
                        .toList());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void archiveNamesThePlatformOfItsProgramAndWarnsOnAnother() throws IOException {
        var program = folder.resolve("renamed.zip");
        try (var zip = FileSystems.newFileSystem(program, java.util.Map.of("create", "true"))) {
            var javaFx = Files.createDirectories(zip.getPath("/ironwright/app/javafx"));
            Files.createFile(javaFx.resolve("javafx-base-26-mac-aarch64.jar"));
        }
        var platform = "macOS on Apple silicon";
        var run = pack("--program", program.toString());
        assertTrue(run.out().contains(platform), run.out() + run.err());
        assertEquals(platform + "\n", read("/lock/PLATFORM.txt"));
        var warning = "This copy of Ironwright is for " + platform;
        assertTrue(read("/lock/ironwright.cmd").startsWith("@echo " + warning));
        var script = Files.writeString(folder.resolve("ironwright"), read("/lock/ironwright"));
        try (var errors = new ProcessBuilder("sh", script.toString()).start().errorReader()) {
            var text = errors.readAllAsString();
            assertTrue(text.startsWith(warning), text);
        }
    }

    @Test
    void unmatchedSolutionMarkerIsReportedWithItsLine() throws IOException {
        Files.writeString(lab.resolve("handout/HandOver.java"), SOLVED.replace("// end\n", "\n"));
        var run = pack();
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("handout/HandOver.java:9"), run.err());
        assertFalse(Files.exists(folder.resolve("lock.zip")));
    }

    @Test
    void uncompilableSolutionPlaceholderIsReportedWithARemedy() throws IOException {
        var editedSolution = SOLVED.replace("// end: return turn;", "// end");
        Files.writeString(lab.resolve("handout/HandOver.java"), editedSolution);
        var run = pack();
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("`// end: return …;`"), run.err());
    }

    @Test
    void existingArchiveIsReplacedOnlyWithForce() {
        assertEquals(0, pack().exit());
        assertEquals(151, pack().exit());
        assertEquals(0, pack("--force").exit());
    }
}
