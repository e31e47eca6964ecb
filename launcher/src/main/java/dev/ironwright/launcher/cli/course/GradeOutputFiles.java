package dev.ironwright.launcher.cli.course;

import dev.ironwright.grader.Grade;
import dev.ironwright.grader.GradeJson;
import dev.ironwright.grader.GradeTable;
import dev.ironwright.grader.Submission;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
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
/// @param gradescopeFiles one file per submission, in order; empty if not requested
record GradeOutputFiles(
        Optional<OutputFile> csvFile,
        Optional<OutputFile> junitFile,
        List<OutputFile> gradescopeFiles) {

    private static final String CSV_OPTION = "--csv";
    private static final String JUNIT_OPTION = "--junit";
    private static final String GRADESCOPE_OPTION = "--gradescope";

    GradeOutputFiles {
        gradescopeFiles = List.copyOf(gradescopeFiles);
    }

    static List<OptionSpec> optionSpecs() {
        return OptionSpecs.listOf(
                OptionSpecs.valueOption(
                        CSV_OPTION, "FILE.csv", "writes each submission's points per level as CSV"),
                OptionSpecs.valueOption(
                        JUNIT_OPTION,
                        "FILE.xml",
                        "writes a JUnit XML report with one suite per submission"),
                OptionSpecs.valueOption(
                        GRADESCOPE_OPTION,
                        "FILE.json",
                        "writes results in Gradescope's autograder format;",
                        "with --all, one FILE-NAME.json per submission"),
                OutputFile.forceOption());
    }

    /// Validates the output files before grading starts.
    ///
    /// @param submissions the submissions of --all; none when there is only one
    static GradeOutputFiles of(ParsedOptions parsedOptions, List<Submission> submissions) {
        var gradescopeFiles = new ArrayList<OutputFile>();
        parsedOptions
                .stringValue(GRADESCOPE_OPTION)
                .ifPresent(name -> {
                    if (submissions.isEmpty()) {
                        gradescopeFiles.add(OutputFile.of(GRADESCOPE_OPTION, name, parsedOptions));
                    }
                    var baseFile =
                            new OutputFile(
                                    Path.of(name),
                                    GRADESCOPE_OPTION,
                                    OutputFile.isForced(parsedOptions));
                    var usedNames = new HashSet<String>();
                    for (var submission : submissions) {
                        var path =
                                baseFile.sibling(uniqueFileName(submission.name(), usedNames))
                                        .path();
                        gradescopeFiles.add(
                                OutputFile.of(GRADESCOPE_OPTION, path.toString(), parsedOptions));
                    }
                });
        return new GradeOutputFiles(
                outputFile(CSV_OPTION, parsedOptions),
                outputFile(JUNIT_OPTION, parsedOptions),
                gradescopeFiles);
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
        var uniqueName = validName;
        for (int copyNumber = 2;
                !usedNames.add(uniqueName.toLowerCase(Locale.ROOT));
                copyNumber++) {
            uniqueName = validName + "-" + copyNumber;
        }
        return uniqueName;
    }

    private static Optional<OutputFile> outputFile(String option, ParsedOptions parsedOptions) {
        return parsedOptions
                .stringValue(option)
                .map(name -> OutputFile.of(option, name, parsedOptions));
    }

    void write(GradeTable table) throws IOException {
        if (csvFile.isPresent()) {
            csvFile.get().write(table.toCsv());
        }
        if (junitFile.isPresent()) {
            junitFile.get().write(table.toJUnitXml());
        }
        for (int i = 0; i < gradescopeFiles.size(); i++) {
            Grade grade = table.grades().get(i);
            gradescopeFiles.get(i).write(Json.serialize(GradeJson.gradescopeResults(grade)));
        }
    }
}
