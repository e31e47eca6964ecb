package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.internal.Spaces;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.reports.options.OptionException;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The options of `mutate --save`, which saves mutants as seeded bugs or as jars without
/// source.
///
/// @param outputFolder the output folder; empty to save nothing
/// @param selectedOutcomes the outcomes for which a mutant is saved
/// @param writesJars whether to also write a jar per mutant
/// @param studentNames the students who each receive a jar with one mutant
record MutantSaveOptions(
        Optional<Path> outputFolder,
        Set<String> selectedOutcomes,
        boolean writesJars,
        List<String> studentNames) {

    private static final String SAVE_OPTION = "--save";
    private static final String OUTCOME_OPTION = "--fate";
    private static final String JARS_OPTION = "--jars";
    private static final String STUDENTS_OPTION = "--for";
    static final String CLAIM_OUTCOME = "claim";
    private static final List<String> OUTCOME_NAMES =
            List.of(CLAIM_OUTCOME, "liveness", "goal", "deadlock", "error", "survived", "stopped");
    private static final Pattern VALID_FILE_NAME = Pattern.compile("[^/\\\\:*?\"<>|\\p{Cntrl}]+");

    MutantSaveOptions {
        selectedOutcomes = Set.copyOf(selectedOutcomes);
        studentNames = List.copyOf(studentNames);
    }

    static List<OptionSpec> optionSpecs() {
        return OptionSpecs.listOf(
                OptionSpecs.valueOption(
                        SAVE_OPTION,
                        "DIR",
                        "saves the model, with the mutants killed by a safety claim",
                        "as seeded bugs: ./ironwright check DIR:m11"),
                OptionSpecs.repeatableOption(
                        OUTCOME_OPTION,
                        String.join("|", OUTCOME_NAMES),
                        "with --save: selects mutants by outcome (may be repeated)"),
                OptionSpecs.flagOption(
                        JARS_OPTION,
                        "with --save: also writes each mutant as a jar without source"),
                OptionSpecs.valueOption(
                        STUDENTS_OPTION,
                        "FILE",
                        "with --save: writes a mutant jar for each name in FILE (one per",
                        "line); adding or removing names does not affect the others"));
    }

    static MutantSaveOptions of(ParsedOptions options) throws IOException {
        var outputFolder = options.stringValue(SAVE_OPTION).map(Path::of);
        for (var option : List.of(OUTCOME_OPTION, JARS_OPTION, STUDENTS_OPTION)) {
            if (outputFolder.isEmpty() && options.hasOption(option)) {
                throw CommandFailure.usageError(option + " requires " + SAVE_OPTION + " DIR");
            }
        }
        if (outputFolder.isPresent()) {
            requireEmptyOrAbsent(outputFolder.get());
            if (options.hasOption("--network")) {
                throw CommandFailure.usageError(
                        "--save cannot be combined with --network; set the"
                                + " network in the model instead");
            }
        }
        var outcomeFilters = options.allValues(OUTCOME_OPTION);
        for (var outcomeFilter : outcomeFilters) {
            if (!OUTCOME_NAMES.contains(outcomeFilter)) {
                throw OptionException.invalidValue(
                        OUTCOME_OPTION,
                        outcomeFilter,
                        "one of " + String.join(", ", OUTCOME_NAMES));
            }
        }
        return new MutantSaveOptions(
                outputFolder,
                outcomeFilters.isEmpty() ? Set.of(CLAIM_OUTCOME) : Set.copyOf(outcomeFilters),
                options.hasOption(JARS_OPTION),
                options.hasOption(STUDENTS_OPTION)
                        ? readStudentNames(
                                Path.of(options.stringValue(STUDENTS_OPTION).orElseThrow()))
                        : List.of());
    }

    private static void requireEmptyOrAbsent(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                if (files.findAny().isEmpty()) {
                    return;
                }
            }
        }
        if (Files.exists(folder)) {
            throw CommandFailure.usageError(
                    "the target of --save exists and is not an empty folder: " + folder,
                    "Specify a new or empty folder.");
        }
    }

    private static List<String> readStudentNames(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw OptionException.invalidValue(
                    STUDENTS_OPTION, file.toString(), "a file with a name on each line");
        }
        var studentNames =
                TextFile.read(file)
                        .lines()
                        .map(name -> Spaces.normalize(name).strip())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
        for (var name : studentNames) {
            if (!VALID_FILE_NAME.matcher(name).matches() || name.startsWith(".")) {
                throw OptionException.invalidValue(
                        STUDENTS_OPTION, name, "names that are valid file names");
            }
        }
        return studentNames;
    }

    /// Saves the mutants with a selected outcome, if `--save` was given.
    Optional<SavedMutants> saveMutants(LoadedModel loadedModel, List<MutantTrial> trials)
            throws IOException {
        if (outputFolder.isEmpty()) {
            return Optional.empty();
        }
        var selectedTrials =
                trials.stream()
                        .filter(trial ->
                                selectedOutcomes.contains(
                                        MutantWriter.outcomeName(loadedModel, trial.outcome())))
                        .toList();
        return Optional.of(
                new MutantWriter(outputFolder.get(), loadedModel)
                        .writeMutants(selectedTrials, writesJars, studentNames));
    }
}
