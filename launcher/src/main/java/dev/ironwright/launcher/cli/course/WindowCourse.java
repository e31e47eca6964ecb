package dev.ironwright.launcher.cli.course;

import com.google.gson.Gson;

import dev.ironwright.grader.CourseLab;
import dev.ironwright.grader.Grader;
import dev.ironwright.grader.LabException;
import dev.ironwright.grader.LabFolder;
import dev.ironwright.grader.LevelOutcome;
import dev.ironwright.grader.Sandbox;
import dev.ironwright.grader.Submission;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.workbench.services.CourseService;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Gives the window the included course, and the grader of the `grade` command.
///
/// @param courseFolder the folder of the included course, if there is one
public record WindowCourse(Optional<Path> courseFolder) implements CourseService {

    private static final String TIMEOUT_MESSAGE =
            "Time ran out. The computer may be busy, or your code may never finish.";

    /// An element of `lessons.json`.
    private record LessonEntry(String folder, List<String> presents) {}

    /// Returns the course of the package or checkout that this process runs from.
    public static WindowCourse included() {
        return new WindowCourse(
                ShippedCourse.find().map(course -> course.installationRoot().resolve("course")));
    }

    @Override
    public List<Lesson> lessons() throws IOException {
        var indexFile =
                courseFolder.map(folder -> folder.resolve("lessons.json")).filter(Files::exists);
        if (indexFile.isEmpty()) {
            return List.of();
        }
        var lessons = new ArrayList<Lesson>();
        for (var entry : new Gson().fromJson(TextFile.read(indexFile.get()), LessonEntry[].class)) {
            var folder = indexFile.get().resolveSibling(entry.folder());
            var presentedNames =
                    entry.presents().stream()
                            .map(name ->
                                    Files.exists(folder.resolve(name))
                                            ? folder.resolve(name).toString()
                                            : name)
                            .toList();
            var title = firstHeading(TextFile.read(folder.resolve("lesson.md")));
            lessons.add(new Lesson(folder, title, presentedNames, new LabFolder(folder).isLab()));
        }
        return lessons;
    }

    private static String firstHeading(String markdown) {
        return markdown.lines().findFirst().orElse("").replaceFirst("^#+", "").strip();
    }

    @Override
    public Optional<Path> findLabFolder(Path modelPath) {
        return LabFolder.containing(modelPath).map(LabFolder::path);
    }

    @Override
    public Path modelPathOf(Path labFolder) {
        return new LabFolder(labFolder).modelPath();
    }

    @Override
    public Lab readLab(Path folder) throws IOException {
        var labFolder = new LabFolder(folder);
        var instructions = labFolder.readInstructions();
        var gradedLabFolder = labFolder.gradedLabFolder(courseFolder);
        try {
            var lab = CourseLab.read(gradedLabFolder);
            var commandLine =
                    new CommandLineBuilder("grade")
                            .addArgument(gradedLabFolder.toString())
                            .addArgument(labFolder.submissionFolder(lab).toString());
            return new Lab(
                    folder,
                    lab.title(),
                    instructions,
                    labFolder.submittedFiles(lab),
                    lab.levels().stream()
                            .map(level -> new Level(level.name(), level.maxPoints()))
                            .toList(),
                    commandLine.toString(),
                    labFolder.allowsSuspects());
        } catch (LabException _) {
            // A lab without public levels still has instructions. Grading reports the problem.
            return new Lab(
                    folder,
                    firstHeading(instructions),
                    instructions,
                    List.of(),
                    List.of(),
                    "",
                    labFolder.allowsSuspects());
        }
    }

    @Override
    public void createWorkingCopy(Lesson lesson, Path targetFolder) throws IOException {
        new LabFolder(targetFolder).createWorkingCopyOf(CourseLab.read(lesson.folder()));
    }

    @Override
    public List<LevelResult> grade(
            Lab studentLab,
            int timeFactor,
            CompletionStage<?> cancellation,
            Consumer<List<LevelResult>> progressListener)
            throws IOException {
        var labFolder = new LabFolder(studentLab.folder());
        var lab = CourseLab.read(labFolder.gradedLabFolder(courseFolder));
        var limits =
                new Grader.ResourceLimits(
                        GradeCommand.DEFAULT_TIME_LIMIT.multipliedBy(timeFactor),
                        GradeCommand.DEFAULT_MEMORY_BYTES,
                        Runtime.getRuntime().availableProcessors(),
                        timeFactor);
        var grader = new Grader(lab, limits, Sandbox.find());
        var _ = cancellation.thenRun(grader::stop);
        var grade =
                grader.grade(
                        Submission.read(labFolder.submissionFolder(lab), lab),
                        outcomes -> progressListener.accept(toResults(lab, outcomes)));
        return toResults(lab, grade.levelOutcomes());
    }

    private static List<LevelResult> toResults(CourseLab lab, List<LevelOutcome> outcomes) {
        return IntStream.range(0, outcomes.size())
                .mapToObj(i -> toResult(outcomes.get(i), lab.levels().get(i).maxPoints()))
                .toList();
    }

    private static LevelResult toResult(LevelOutcome outcome, int maxPoints) {
        return new LevelResult(
                outcome.earnedPoints(maxPoints),
                outcome.hasPassed(),
                // The grader's message names options that the window does not have.
                outcome.timedOut() ? TIMEOUT_MESSAGE : outcome.message(),
                outcome.hint(),
                outcome.detail(),
                Optional.ofNullable(outcome.counterexample()),
                !outcome.isGraded());
    }
}
