package dev.ironwright.launcher.cli.course;

import dev.ironwright.grader.BatchGrader;
import dev.ironwright.grader.ClassSubmissions;
import dev.ironwright.grader.CourseLab;
import dev.ironwright.grader.Grade;
import dev.ironwright.grader.GradeJson;
import dev.ironwright.grader.GradeTable;
import dev.ironwright.grader.GradeText;
import dev.ironwright.grader.Grader;
import dev.ironwright.grader.LabException;
import dev.ironwright.grader.PublicLab;
import dev.ironwright.grader.Sandbox;
import dev.ironwright.grader.Submission;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.reports.options.OptionValueParser;
import dev.ironwright.reports.text.LineWrapper;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The `grade` command, which grades student submissions for a course exercise.
public final class GradeCommand implements Command {

    private static final String ALL_OPTION = "--all";
    private static final String NO_SANDBOX_WARNING =
            "Submissions will run with your permissions and no sandbox, because"
                    + " bubblewrap (bwrap) is missing or does not work. Install it to isolate"
                    + " them.";
    private static final int MAX_TIME_FACTOR = 1000;
    static final long DEFAULT_MEMORY_BYTES = 1L << 30;
    static final Duration DEFAULT_TIME_LIMIT = Duration.ofMinutes(2);

    @Override
    public CommandSpec commandSpec() {
        var gradingOptions =
                OptionSpecs.listOf(
                        OptionSpecs.valueOption(
                                ALL_OPTION,
                                "FOLDER",
                                "grades every submission in a folder or zip archive,",
                                "such as a Canvas or Moodle export"),
                        OptionSpecs.timeOption(
                                "--max-time",
                                "time limit per submission, such as 60s (default: 2m)"),
                        OptionSpecs.countOption(
                                "--time-factor",
                                MAX_TIME_FACTOR,
                                "multiplies --max-time and the time limits of all levels,",
                                "for a slow machine (default: 1)"),
                        OptionSpecs.memoryOption("memory limit per submission (default: 1g)"),
                        OptionSpecs.formatOption());
        return OptionSpecs.commandSpec(
                "Grades student submissions for a lab.",
                Stream.concat(gradingOptions.stream(), GradeOutputFiles.optionSpecs().stream())
                        .toList(),
                List.of(
                        "grade course/lock course/lock/handout",
                        "grade course/lock HandOver.java --format json",
                        "grade course/lock --all submissions --csv points.csv",
                        "grade course/lock --all submissions.zip --csv points.csv"),
                OptionSpecs.positionalParameter(
                        0,
                        "1",
                        "LAB",
                        "a folder with lab.json, an unpacked student archive, or a",
                        "lab of the included course, such as course/lock"),
                OptionSpecs.positionalParameter(
                        1,
                        "0..1",
                        "SUBMISSION",
                        "a folder or zip archive with the submitted files, or the",
                        "file itself if the lab requires only one"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        if (parsedOptions.positionalArgument(1).isPresent()
                == parsedOptions.hasOption(ALL_OPTION)) {
            throw CommandFailure.usageError(
                    "grade requires either one submission or --all, but not both",
                    "Use ./ironwright grade LAB SUBMISSION, or grade LAB" + " --all FOLDER.");
        }
        try {
            var lab =
                    CourseLab.read(
                            ShippedCourse.findLabFolder(
                                    parsedOptions.positionalArgument(0).orElseThrow()));
            return parsedOptions.hasOption(ALL_OPTION)
                    ? gradeAllSubmissions(lab, parsedOptions, console)
                    : gradeSubmission(lab, parsedOptions, console);
        } catch (LabException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        }
    }

    private static ExitCode gradeSubmission(
            CourseLab lab, ParsedOptions parsedOptions, Console console) throws IOException {
        var path = requireExisting(parsedOptions.positionalArgument(1).orElseThrow());
        var outputFiles = GradeOutputFiles.of(parsedOptions, List.of());
        var grader =
                createGrader(
                        lab, parsedOptions, Runtime.getRuntime().availableProcessors(), console);
        var grade = grader.grade(Submission.read(path, lab));
        if (grader.isStopped()) {
            throw CommandFailure.interrupted();
        }
        if (parsedOptions.outputFormat() == OutputFormat.JSON) {
            console.print(Json.serialize(GradeJson.of(grade)));
        } else {
            console.print(new GradeText(grade, console.outStyle()).lines());
        }
        outputFiles.write(new GradeTable(lab, List.of(grade)));
        return grade.isComplete() ? ExitCode.OK : ExitCode.LIMIT;
    }

    private static ExitCode gradeAllSubmissions(
            CourseLab lab, ParsedOptions parsedOptions, Console console) throws IOException {
        var folder = requireExisting(parsedOptions.stringValue(ALL_OPTION).orElseThrow());
        var classExport = readClassExport(folder, lab);
        var submissions = classExport.submissions();
        if (submissions.isEmpty()) {
            console.printErr(classExport.unassignedLines());
            throw CommandFailure.usageError(
                    "no submissions found; add a folder or file for each student to " + folder);
        }
        var outputFiles = GradeOutputFiles.of(parsedOptions, submissions);
        int processorCount = Runtime.getRuntime().availableProcessors();
        int parallelism = Math.min(processorCount, submissions.size());
        var grader = createGrader(lab, parsedOptions, processorCount / parallelism, console);
        var isTextFormat = parsedOptions.outputFormat() == OutputFormat.TEXT;
        var grades =
                new BatchGrader(grader, parallelism)
                        .gradeAll(
                                submissions,
                                grade -> {
                                    if (isTextFormat) {
                                        console.print(GradeTable.scoreLineWithNotes(grade));
                                    }
                                });
        if (grader.isStopped()) {
            throw CommandFailure.interrupted();
        }
        var gradeTable = new GradeTable(lab, grades);
        if (isTextFormat) {
            console.print("");
            if (!classExport.unassignedFiles().isEmpty()) {
                console.print("Files that belong to no submission:");
                classExport.unassignedLines().forEach(line -> console.print("  " + line));
                console.print("");
            }
            console.print(gradeTable.summaryLines(classExport.unassignedFiles()));
        } else {
            console.print(Json.serialize(GradeJson.of(lab, grades, classExport.unassignedFiles())));
        }
        outputFiles.write(gradeTable);
        return grades.stream().allMatch(Grade::isComplete) ? ExitCode.OK : ExitCode.LIMIT;
    }

    private static ClassSubmissions readClassExport(Path path, CourseLab lab) {
        try {
            return ClassSubmissions.read(path, lab);
        } catch (IOException e) {
            throw CommandFailure.usageError(
                    "cannot read %s: %s".formatted(path, e.getMessage()),
                    "--all requires a folder or zip archive of submissions.");
        }
    }

    private static Path requireExisting(String pathName) {
        var path = Path.of(pathName);
        if (!Files.exists(path)) {
            throw CommandFailure.usageError("no such file or folder: " + pathName);
        }
        return path;
    }

    /// Creates a grader with the limits from the command line, and warns if no sandbox is
    /// available.
    ///
    /// @param workerCount the number of search threads for each submission
    private static Grader createGrader(
            CourseLab lab, ParsedOptions parsedOptions, int workerCount, Console console) {
        var memoryLimitBytes =
                parsedOptions
                        .stringValue("--memory")
                        .map(text -> OptionValueParser.parseMemoryBytes("--memory", text))
                        .orElse(DEFAULT_MEMORY_BYTES);
        var timeLimit = parsedOptions.durationValue("--max-time").orElse(DEFAULT_TIME_LIMIT);
        int timeFactor = parsedOptions.positiveInt("--time-factor", MAX_TIME_FACTOR).orElse(1);
        var sandbox = Sandbox.find();
        // Students who grade their own work need no protection from it.
        if (!sandbox.isAvailable()
                && (parsedOptions.hasOption(ALL_OPTION) || !PublicLab.isPublic(lab))) {
            console.printErr(LineWrapper.wrap(NO_SANDBOX_WARNING, "  "));
        }
        var grader =
                new Grader(
                        lab,
                        new Grader.ResourceLimits(timeLimit, memoryLimitBytes, workerCount, 1)
                                .withTimeFactor(timeFactor),
                        sandbox);
        InterruptHandler.onFirstInterrupt(grader::stop);
        return grader;
    }
}
