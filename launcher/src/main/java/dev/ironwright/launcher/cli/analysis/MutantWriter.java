package dev.ironwright.launcher.cli.analysis;

import com.google.common.hash.Hashing;

import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.grading.Csv;
import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.mutator.Mutant;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes a model's sources to a folder, with a `.variant` patch and optional jar per mutant.
record MutantWriter(Path folder, LoadedModel loadedModel) {

    /// Writes the model and the mutants, or nothing if there are no mutants.
    ///
    /// @param jars whether to also write each mutant as a jar
    ///
    /// @param students the students who each receive a jar with one mutant
    SavedMutants write(List<Trial> mutants, boolean jars, List<String> students)
            throws IOException {
        var assignments = new LinkedHashMap<String, Trial>();
        if (mutants.isEmpty()) {
            return new SavedMutants(folder, mutants, assignments);
        }
        var sources = loadedModel.loaded().sources().files();
        var names = relativePaths(sources);
        for (int i = 0; i < sources.size(); i++) {
            write(names.get(i), sources.get(i).text());
        }
        for (var trial : mutants) {
            write(name(trial) + ".variant", variant(trial, sources));
            if (jars) {
                writeJar(name(trial), trial.mutant());
            }
        }
        for (var student : students) {
            var assignedMutant = assignMutant(student, mutants);
            assignments.put(student, assignedMutant);
            writeJar(student, assignedMutant.mutant());
        }
        if (!assignments.isEmpty()) {
            write("students.csv", assignmentsCsv(assignments));
        }
        return new SavedMutants(folder, mutants, assignments);
    }

    static String name(Trial trial) {
        return "m" + trial.mutant().id();
    }

    /// Returns the value of `--fate` that selects an outcome.
    static String outcomeName(LoadedModel loadedModel, MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var claim, var _) ->
                    switch (ClaimKind.of(loadedModel.instance().model(), claim)) {
                        case TEMPORAL, CHAIN -> "liveness";
                        case INVARIANT, STEP_INVARIANT, REFINEMENT, GOAL, CONSTRAINT, FINAL ->
                                MutantFiles.CLAIM;
                    };
            case MutantOutcome.ByGoal _ -> "goal";
            case MutantOutcome.ByDeadlock _ -> "deadlock";
            case MutantOutcome.ByMistake _ -> "error";
            case MutantOutcome.Survived _,
                    MutantOutcome.Same _,
                    MutantOutcome.Stopped _,
                    MutantOutcome.Uncompilable _ ->
                    outcome.label();
        };
    }

    private String variant(Trial trial, List<SourceFile> sources) {
        var mutant = trial.mutant();
        var lines = new ArrayList<String>();
        lines.add("%s %s.".formatted(mutant.where(), mutant.what()));
        expectedVerdict(trial.fate()).ifPresent(it -> lines.add("expect: " + it));
        settings().forEach((name, value) -> lines.add("set: " + name + "=" + value));
        lines.add("");
        lines.addAll(mutant.hunk(sources));
        return String.join("\n", lines) + "\n";
    }

    /// Returns the bounds whose values differ from the model's defaults.
    private Map<String, String> settings() {
        var type = loadedModel.instance().model().bounds();
        var values = type.values(loadedModel.instance().bounds());
        var settings = new LinkedHashMap<String, String>();
        for (var bound : type.bounds()) {
            var value = values.get(bound.name());
            if (value != null && !value.equals(bound.parse(bound.initial()))) {
                settings.put(bound.name(), BoundsType.setting(value));
            }
        }
        return settings;
    }

    private Optional<String> expectedVerdict(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var claim, var steps) ->
                    Optional.of(
                            outcomeName(loadedModel, outcome).equals(MutantFiles.CLAIM)
                                    ? "violated %s %d".formatted(claim, steps + 1)
                                    : "liveness " + claim);
            case MutantOutcome.ByGoal(var goals) -> Optional.of("unreached " + goals.getFirst());
            case MutantOutcome.ByDeadlock _ -> Optional.of("deadlock");
            case MutantOutcome.ByMistake _ -> Optional.of("error");
            case MutantOutcome.Survived _, MutantOutcome.Same _ -> Optional.of("holds");
            case MutantOutcome.Stopped _, MutantOutcome.Uncompilable _ -> Optional.empty();
        };
    }

    /// Picks a mutant for a student by rendezvous hashing. The choice therefore stays the same
    /// when students are added or other mutants are removed.
    private static Trial assignMutant(String student, List<Trial> mutants) {
        return mutants.stream()
                .max(Comparator.comparing(each -> hash(student, each.mutant())))
                .orElseThrow();
    }

    private static String hash(String student, Mutant mutant) {
        var text = String.join("\n", student, mutant.where(), mutant.what(), "" + mutant.diff());
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }

    private static String assignmentsCsv(Map<String, Trial> students) {
        var table = new StringBuilder("student,mutant,where,what,killed by\r\n");
        students.forEach((student, each) ->
                table.append(
                        Csv.row(
                                student,
                                name(each),
                                each.mutant().where(),
                                each.mutant().what(),
                                String.join(" ", each.fate().killers()))));
        return table.toString();
    }

    /// Returns the paths of the files relative to their deepest common folder.
    private static List<String> relativePaths(List<SourceFile> files) {
        var paths =
                files.stream()
                        .map(file -> Path.of(file.name()).toAbsolutePath().normalize())
                        .toList();
        int prefixLength = paths.getFirst().getNameCount() - 1;
        while (!haveCommonPrefix(paths, prefixLength)) {
            prefixLength--;
        }
        int from = prefixLength;
        return paths.stream()
                .map(path -> path.subpath(from, path.getNameCount()).toString())
                .toList();
    }

    /// Returns true if the first `names` elements of all paths are equal, and every path is
    /// longer than that.
    private static boolean haveCommonPrefix(List<Path> paths, int names) {
        return names == 0
                || paths.stream()
                        .allMatch(path ->
                                path.getNameCount() > names
                                        && path.subpath(0, names)
                                                .equals(paths.getFirst().subpath(0, names)));
    }

    private void writeJar(String name, Mutant mutant) throws IOException {
        try (var out = Files.newOutputStream(folder.resolve(name + ".jar"))) {
            ModelJar.write(mutant.sources(), out);
        }
    }

    private void write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, text);
    }
}
