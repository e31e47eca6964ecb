package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.loader.TextFile;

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
/// @param folder the output folder; empty to save nothing
/// @param fates the outcomes for which a mutant is saved
/// @param jars whether to also write a jar per mutant
/// @param students the students who each receive a jar with one mutant
record MutantFiles(Optional<Path> folder, Set<String> fates, boolean jars, List<String> students) {

    private static final String SAVE = "--save";
    private static final String FATE = "--fate";
    private static final String JARS = "--jars";
    private static final String FOR = "--for";
    static final String CLAIM = "claim";
    private static final List<String> FATES =
            List.of(CLAIM, "liveness", "goal", "deadlock", "error", "survived", "stopped");
    private static final Pattern FILE_NAME = Pattern.compile("[^/\\\\:*?\"<>|\\p{Cntrl}]+");

    MutantFiles {
        fates = Set.copyOf(fates);
        students = List.copyOf(students);
    }

    static List<OptionSpec> options() {
        return Options.list(
                Options.value(
                        SAVE,
                        "DIR",
                        "saves the model, with the mutants killed by a safety claim",
                        "as seeded bugs: ./ironwright check DIR:m11"),
                Options.repeatable(
                        FATE,
                        String.join("|", FATES),
                        "with --save: selects mutants by outcome (may be repeated)"),
                Options.flag(JARS, "with --save: also writes each mutant as a jar without source"),
                Options.value(
                        FOR,
                        "FILE",
                        "with --save: writes a mutant jar for each name in FILE (one per",
                        "line); adding or removing names does not affect the others"));
    }

    static MutantFiles of(ParsedOptions options) throws IOException {
        var folder = options.text(SAVE).map(Path::of);
        for (var option : List.of(FATE, JARS, FOR)) {
            if (folder.isEmpty() && options.has(option)) {
                throw Failure.refused(option + " requires " + SAVE + " DIR");
            }
        }
        if (folder.isPresent()) {
            requireEmptyOrAbsent(folder.get());
            if (options.has("--network")) {
                throw Failure.refused(
                        "--save cannot be combined with --network; set the"
                                + " network in the model instead");
            }
        }
        var outcomeFilters = options.all(FATE);
        for (var outcomeFilter : outcomeFilters) {
            if (!FATES.contains(outcomeFilter)) {
                throw OptionException.noSuchValue(
                        FATE, outcomeFilter, "one of " + String.join(", ", FATES));
            }
        }
        return new MutantFiles(
                folder,
                outcomeFilters.isEmpty() ? Set.of(CLAIM) : Set.copyOf(outcomeFilters),
                options.has(JARS),
                options.has(FOR) ? students(Path.of(options.text(FOR).orElseThrow())) : List.of());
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
            throw Failure.refused(
                    "the target of --save exists and is not an empty folder: " + folder,
                    "Specify a new or empty folder.");
        }
    }

    private static List<String> students(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw OptionException.noSuchValue(
                    FOR, file.toString(), "a file with a name on each line");
        }
        var names =
                TextFile.read(file)
                        .lines()
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
        for (var name : names) {
            if (!FILE_NAME.matcher(name).matches() || name.startsWith(".")) {
                throw OptionException.noSuchValue(FOR, name, "names that are valid file names");
            }
        }
        return names;
    }

    /// Saves the mutants with a selected outcome, if `--save` was given.
    Optional<SavedMutants> save(LoadedModel loadedModel, List<Trial> trials) throws IOException {
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        var selectedTrials =
                trials.stream()
                        .filter(each ->
                                fates.contains(MutantWriter.outcomeName(loadedModel, each.fate())))
                        .toList();
        return Optional.of(
                new MutantWriter(folder.get(), loadedModel).write(selectedTrials, jars, students));
    }
}
