package dev.ironwright.workbench.services;

import dev.ironwright.reports.itf.PortableTrace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// The course and its grader. The launcher implements this interface with the code of the
/// `course` and `grade` commands. Methods that throw [IOException] may block, so call them in the
/// background.
public interface CourseService {

    /// A lesson of the included course.
    ///
    /// @param presentedNames the parts to present, each a scenario or model path, or the name of a
    ///     built-in scenario
    record Lesson(Path folder, String title, List<String> presentedNames, boolean hasLab) {

        /// Returns the name of the lesson's folder, such as `paxos`.
        public String name() {
            return String.valueOf(folder.getFileName());
        }
    }

    /// A lab that a student works on.
    ///
    /// @param instructions Markdown text
    /// @param submittedFiles the files that are graded, which need not exist yet
    /// @param gradeCommandLine the command that grades the same levels
    /// @param allowsSuspects whether counterexamples may be shown with their suspects
    record Lab(
            Path folder,
            String title,
            String instructions,
            List<Path> submittedFiles,
            List<Level> levels,
            String gradeCommandLine,
            boolean allowsSuspects) {}

    /// A separately graded part of a lab.
    record Level(String name, int maxPoints) {}

    /// The grader's feedback on one level.
    ///
    /// @param hint advice for the student; may be empty
    /// @param detailLines preformatted evidence, such as compiler errors or a failing input
    /// @param isUngraded whether time or memory ran out, so that the level has no score
    record LevelResult(
            int points,
            boolean hasPassed,
            String message,
            String hint,
            List<String> detailLines,
            Optional<PortableTrace> counterexample,
            boolean isUngraded) {}

    /// Returns the lessons in teaching order, or none if the course is not installed.
    List<Lesson> lessons() throws IOException;

    /// Returns the lab folder that a model belongs to, or that is the given path itself.
    Optional<Path> findLabFolder(Path modelPath);

    /// Returns the path of a lab's model, which a student may still have to supply.
    Path modelPathOf(Path labFolder);

    Lab readLab(Path labFolder) throws IOException;

    /// Writes the student's version of a lesson's lab to a new or empty folder. Leaves an existing
    /// copy of the same lab unchanged.
    ///
    /// @throws java.nio.file.FileAlreadyExistsException if anything else is at that path
    void createWorkingCopy(Lesson lesson, Path targetFolder) throws IOException;

    /// Grades the saved files, and returns one result for each level.
    ///
    /// @param timeFactor multiplies all time limits
    /// @param cancellation stops the grader when it completes
    /// @param progressListener receives the results so far after each level, on any thread
    List<LevelResult> grade(
            Lab lab,
            int timeFactor,
            CompletionStage<?> cancellation,
            Consumer<List<LevelResult>> progressListener)
            throws IOException;
}
