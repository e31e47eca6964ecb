package dev.ironwright.launcher.cli.course;

import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.grading.Grade;
import dev.ironwright.launcher.grading.GradeJson;
import dev.ironwright.launcher.grading.GradeTable;
import dev.ironwright.launcher.grading.Submission;
import dev.ironwright.launcher.json.Json;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The CSV, JUnit XML and Gradescope output files of the `grade` command.
///
/// @param gradescope one file per submission, in order; empty if not requested
record GradeFiles(
        Optional<OutputFile> csv, Optional<OutputFile> junit, List<OutputFile> gradescope) {

    private static final String CSV = "--csv";
    private static final String JUNIT = "--junit";
    private static final String GRADESCOPE = "--gradescope";

    GradeFiles {
        gradescope = List.copyOf(gradescope);
    }

    static List<OptionSpec> options() {
        return Options.list(
                Options.value(CSV, "FILE.csv", "writes each submission's points per level as CSV"),
                Options.value(
                        JUNIT,
                        "FILE.xml",
                        "writes a JUnit XML report with one suite per submission"),
                Options.value(
                        GRADESCOPE,
                        "FILE.json",
                        "writes results in Gradescope's autograder format;",
                        "with --all, one FILE-NAME.json per submission"),
                OutputFile.forceOption());
    }

    /// Validates the output files before grading starts.
    ///
    /// @param submissions the submissions of --all; none when there is only one
    static GradeFiles of(ParsedOptions parsedOptions, List<Submission> submissions) {
        var gradescope = new ArrayList<OutputFile>();
        parsedOptions
                .text(GRADESCOPE)
                .ifPresent(name -> {
                    if (submissions.isEmpty()) {
                        gradescope.add(OutputFile.of(GRADESCOPE, name, parsedOptions));
                    }
                    var file =
                            new OutputFile(
                                    Path.of(name), GRADESCOPE, OutputFile.isForced(parsedOptions));
                    var usedNames = new HashSet<String>();
                    for (var submission : submissions) {
                        var path =
                                file.sibling(uniqueFileName(submission.name(), usedNames)).path();
                        gradescope.add(OutputFile.of(GRADESCOPE, path.toString(), parsedOptions));
                    }
                });
        return new GradeFiles(file(CSV, parsedOptions), file(JUNIT, parsedOptions), gradescope);
    }

    /// Converts a submission's name to a file name that is valid on this file system and
    /// differs, ignoring case, from those in `usedNames`.
    private static String uniqueFileName(String name, Set<String> usedNames) {
        var validName = name.replaceAll("[\\\\/:*?\"<>|\\p{Cntrl}]", "_");
        try {
            var _ = Path.of(validName);
        } catch (InvalidPathException _) {
            validName = validName.replaceAll("\\P{ASCII}", "_");
        }
        var unique = validName;
        for (int copy = 2; !usedNames.add(unique.toLowerCase(Locale.ROOT)); copy++) {
            unique = validName + "-" + copy;
        }
        return unique;
    }

    private static Optional<OutputFile> file(String option, ParsedOptions parsedOptions) {
        return parsedOptions.text(option).map(name -> OutputFile.of(option, name, parsedOptions));
    }

    void write(GradeTable table) throws IOException {
        if (csv.isPresent()) {
            csv.get().write(table.csv());
        }
        if (junit.isPresent()) {
            junit.get().write(table.junit());
        }
        for (int i = 0; i < gradescope.size(); i++) {
            Grade grade = table.grades().get(i);
            gradescope.get(i).write(Json.write(GradeJson.gradescope(grade)));
        }
    }
}
