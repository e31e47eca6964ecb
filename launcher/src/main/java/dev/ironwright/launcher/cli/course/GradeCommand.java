package dev.ironwright.launcher.cli.course;

import dev.ironwright.invariants.options.OptionValues;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.grading.Batch;
import dev.ironwright.launcher.grading.ClassExport;
import dev.ironwright.launcher.grading.GradeJson;
import dev.ironwright.launcher.grading.GradeTable;
import dev.ironwright.launcher.grading.GradeText;
import dev.ironwright.launcher.grading.Grader;
import dev.ironwright.launcher.grading.Lab;
import dev.ironwright.launcher.grading.LabException;
import dev.ironwright.launcher.grading.PublicLab;
import dev.ironwright.launcher.grading.Sandbox;
import dev.ironwright.launcher.grading.Submission;
import dev.ironwright.launcher.json.Json;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The `grade` command, which grades student submissions for a course exercise.
public final class GradeCommand implements Command {

    private static final String ALL = "--all";
    private static final String NO_SANDBOX_WARNING =
            "Submissions will run with your permissions and no sandbox, because"
                    + " bubblewrap (bwrap) is missing or does not work. Install it to isolate"
                    + " them.";
    private static final Duration DEFAULT_TIME_LIMIT = Duration.ofMinutes(2);

    @Override
    public CommandSpec spec() {
        var gradingOptions =
                Options.list(
                        Options.value(
                                ALL,
                                "FOLDER",
                                "grades every submission in a folder or zip archive,",
                                "such as a Canvas or Moodle export"),
                        Options.value(
                                "--max-time",
                                "TIME",
                                "time limit per submission, such as 60s (default: 2m)"),
                        Options.value(
                                "--memory", "SIZE", "memory limit per submission (default: 1g)"),
                        Options.format());
        return Options.spec(
                        "Grades student submissions for a lab.",
                        Stream.concat(gradingOptions.stream(), GradeFiles.options().stream())
                                .toList(),
                        List.of(
                                "grade course/lock course/lock/handout",
                                "grade course/lock HandOver.java --format json",
                                "grade course/lock --all submissions --csv points.csv",
                                "grade course/lock --all submissions.zip --csv points.csv"))
                .addPositional(
                        Options.parameter(
                                0,
                                "1",
                                "LAB",
                                "a folder with lab.json, an unpacked student archive, or a",
                                "lab of the included course, such as course/lock"))
                .addPositional(
                        Options.parameter(
                                1,
                                "0..1",
                                "SUBMISSION",
                                "a folder or zip archive with the submitted files, or the",
                                "file itself if the lab requires only one"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        if (parsedOptions.parameter(1).isPresent() == parsedOptions.has(ALL)) {
            throw Failure.refused(
                    "grade requires either one submission or --all, but not both",
                    "Use ./ironwright grade LAB SUBMISSION, or grade LAB" + " --all FOLDER.");
        }
        try {
            var lab = Lab.read(ShippedCourse.lab(parsedOptions.parameter(0).orElseThrow()));
            return parsedOptions.has(ALL)
                    ? gradeAll(lab, parsedOptions, console)
                    : gradeOne(lab, parsedOptions, console);
        } catch (LabException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    private static ExitCode gradeOne(Lab lab, ParsedOptions parsedOptions, Console console)
            throws IOException {
        var path = requireExisting(parsedOptions.parameter(1).orElseThrow());
        var files = GradeFiles.of(parsedOptions, List.of());
        var grader =
                grader(lab, parsedOptions, Runtime.getRuntime().availableProcessors(), console);
        var grade = grader.grade(Submission.read(path, lab));
        if (grader.isStopped()) {
            throw Failure.interrupted();
        }
        if (parsedOptions.format() == Format.JSON) {
            console.print(Json.write(GradeJson.of(grade)));
        } else {
            console.print(new GradeText(grade, console.style()).lines());
        }
        files.write(new GradeTable(lab, List.of(grade)));
        return ExitCode.OK;
    }

    private static ExitCode gradeAll(Lab lab, ParsedOptions parsedOptions, Console console)
            throws IOException {
        var folder = requireExisting(parsedOptions.text(ALL).orElseThrow());
        var export = read(folder, lab);
        var submissions = export.submissions();
        if (submissions.isEmpty()) {
            console.printErr(export.unassignedLines());
            throw Failure.refused(
                    "no submissions found; add a folder or file for each student to " + folder);
        }
        var files = GradeFiles.of(parsedOptions, submissions);
        int processors = Runtime.getRuntime().availableProcessors();
        int parallelism = Math.min(processors, submissions.size());
        var grader = grader(lab, parsedOptions, processors / parallelism, console);
        var isText = parsedOptions.format() == Format.TEXT;
        var grades =
                new Batch(grader, parallelism)
                        .grade(
                                submissions,
                                grade -> {
                                    if (isText) {
                                        console.print(GradeTable.lines(grade));
                                    }
                                });
        if (grader.isStopped()) {
            throw Failure.interrupted();
        }
        var table = new GradeTable(lab, grades);
        if (isText) {
            console.print("");
            if (!export.unassigned().isEmpty()) {
                console.print("Files that belong to no submission:");
                export.unassignedLines().forEach(line -> console.print("  " + line));
                console.print("");
            }
            console.print(table.summary(export.unassigned()));
        } else {
            console.print(Json.write(GradeJson.of(lab, grades, export.unassigned())));
        }
        files.write(table);
        return ExitCode.OK;
    }

    private static ClassExport read(Path path, Lab lab) {
        try {
            return ClassExport.read(path, lab);
        } catch (IOException e) {
            throw Failure.refused(
                    "cannot read %s: %s".formatted(path, e.getMessage()),
                    "--all requires a folder or zip archive of submissions.");
        }
    }

    private static Path requireExisting(String name) {
        var path = Path.of(name);
        if (!Files.exists(path)) {
            throw Failure.refused("no such file or folder: " + name);
        }
        return path;
    }

    /// Creates a grader with the limits from the command line, and warns if no sandbox is
    /// available.
    ///
    /// @param workers the number of search threads for each submission
    private static Grader grader(
            Lab lab, ParsedOptions parsedOptions, int workers, Console console) {
        var memory =
                parsedOptions
                        .text("--memory")
                        .map(text -> OptionValues.memory("--memory", text))
                        .orElse(1L << 30);
        var time = parsedOptions.time("--max-time").orElse(DEFAULT_TIME_LIMIT);
        var sandbox = Sandbox.find();
        // Students who grade their own work need no protection from it.
        if (!sandbox.isAvailable() && (parsedOptions.has(ALL) || !PublicLab.isPublic(lab))) {
            console.printErr(LineWrapper.fold(NO_SANDBOX_WARNING, "  "));
        }
        var grader = new Grader(lab, new Grader.Limits(time, memory, workers), sandbox);
        Interruption.onFirst(grader::stop);
        return grader;
    }
}
