package dev.ironwright.launcher.cli.course;

import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.grading.Grade;
import dev.ironwright.launcher.grading.GradeJson;
import dev.ironwright.launcher.grading.GradeTable;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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

    /// Refuses at once what could not be written at the end.
    ///
    /// @param several the submissions of --all; none when there is only one
    static GradeFiles of(ParsedOptions given, List<Path> several) {
        var gradescope = new ArrayList<OutputFile>();
        given.text(GRADESCOPE)
                .ifPresent(name -> {
                    if (several.isEmpty()) {
                        gradescope.add(OutputFile.of(GRADESCOPE, name, given));
                    }
                    var file =
                            new OutputFile(Path.of(name), GRADESCOPE, OutputFile.isForced(given));
                    for (var place : several) {
                        var own = file.beside(String.valueOf(place.getFileName())).path();
                        gradescope.add(OutputFile.of(GRADESCOPE, own.toString(), given));
                    }
                });
        return new GradeFiles(file(CSV, given), file(JUNIT, given), gradescope);
    }

    private static Optional<OutputFile> file(String option, ParsedOptions given) {
        return given.text(option).map(name -> OutputFile.of(option, name, given));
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
            gradescope.get(i).write(GradeJson.gradescope(grade).toString());
        }
    }
}
