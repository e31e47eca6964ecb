package dev.ironwright.launcher.cli.analysis;

import com.google.common.hash.Hashing;

import dev.ironwright.grader.Csv;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.mutator.Mutant;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.mutation.MutantOutcome;
import dev.ironwright.reports.mutation.MutantTrial;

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
record MutantWriter(Path outputFolder, LoadedModel loadedModel) {

    /// Writes the model and the mutants, or nothing if there are no mutants.
    ///
    /// @param writesJars whether to also write each mutant as a jar
    ///
    /// @param studentNames the students who each receive a jar with one mutant
    SavedMutants writeMutants(
            List<MutantTrial> mutants, boolean writesJars, List<String> studentNames)
            throws IOException {
        var mutantByStudent = new LinkedHashMap<String, MutantTrial>();
        if (mutants.isEmpty()) {
            return new SavedMutants(outputFolder, mutants, mutantByStudent);
        }
        var sources = loadedModel.compiledModel().sources().files();
        var sourcePaths = relativePaths(sources);
        for (int i = 0; i < sources.size(); i++) {
            writeFile(sourcePaths.get(i), sources.get(i).text());
        }
        for (var trial : mutants) {
            writeFile(mutantName(trial) + ".variant", variantFileText(trial, sources));
            if (writesJars) {
                writeJar(mutantName(trial), trial.mutant());
            }
        }
        for (var student : studentNames) {
            var assignedMutant = assignMutant(student, mutants);
            mutantByStudent.put(student, assignedMutant);
            writeJar(student, assignedMutant.mutant());
        }
        if (!mutantByStudent.isEmpty()) {
            writeFile("students.csv", assignmentsCsv(mutantByStudent));
        }
        return new SavedMutants(outputFolder, mutants, mutantByStudent);
    }

    static String mutantName(MutantTrial trial) {
        return "m" + trial.mutant().id();
    }

    /// Returns the value of `--fate` that selects an outcome.
    static String outcomeName(LoadedModel loadedModel, MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.KilledByClaim(var claim, var _) ->
                    switch (ClaimKind.of(loadedModel.instance().model(), claim)) {
                        case TEMPORAL, CHAIN, LIVENESS_LEMMA, TIME_BOUND -> "liveness";
                        case INVARIANT, STEP_INVARIANT, REFINEMENT, GOAL, CONSTRAINT, FINAL ->
                                MutantSaveOptions.CLAIM_OUTCOME;
                    };
            case MutantOutcome.KilledByGoal _ -> "goal";
            case MutantOutcome.KilledByDeadlock _ -> "deadlock";
            case MutantOutcome.KilledByError _ -> "error";
            case MutantOutcome.Survived _,
                    MutantOutcome.Equivalent _,
                    MutantOutcome.StoppedAtLimit _,
                    MutantOutcome.Uncompilable _ ->
                    outcome.label();
        };
    }

    private String variantFileText(MutantTrial trial, List<SourceFile> sources) {
        var mutant = trial.mutant();
        var lines = new ArrayList<String>();
        lines.add("%s %s.".formatted(mutant.where(), mutant.what()));
        expectedVerdict(trial.outcome()).ifPresent(it -> lines.add("expect: " + it));
        nonDefaultSettings().forEach((name, value) -> lines.add("set: " + name + "=" + value));
        lines.add("");
        lines.addAll(mutant.hunk(sources));
        return String.join("\n", lines) + "\n";
    }

    /// Returns the bounds whose values differ from the model's defaults.
    private Map<String, String> nonDefaultSettings() {
        var boundsType = loadedModel.instance().model().bounds();
        var boundValues = boundsType.values(loadedModel.instance().bounds());
        var settings = new LinkedHashMap<String, String>();
        for (var bound : boundsType.bounds()) {
            var boundValue = boundValues.get(bound.name());
            if (boundValue != null && !boundValue.equals(bound.parse(bound.initial()))) {
                settings.put(bound.name(), BoundsType.setting(boundValue));
            }
        }
        return settings;
    }

    private Optional<String> expectedVerdict(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.KilledByClaim(var claim, var stepCount) ->
                    Optional.of(
                            outcomeName(loadedModel, outcome)
                                            .equals(MutantSaveOptions.CLAIM_OUTCOME)
                                    ? "violated %s %s".formatted(claim, stepCount + 1)
                                    : "liveness " + claim);
            case MutantOutcome.KilledByGoal(var goals) ->
                    Optional.of("unreached " + goals.getFirst());
            case MutantOutcome.KilledByDeadlock _ -> Optional.of("deadlock");
            case MutantOutcome.KilledByError _ -> Optional.of("error");
            case MutantOutcome.Survived _, MutantOutcome.Equivalent _ -> Optional.of("holds");
            case MutantOutcome.StoppedAtLimit _, MutantOutcome.Uncompilable _ -> Optional.empty();
        };
    }

    /// Picks a mutant for a student by rendezvous hashing. The choice therefore stays the same
    /// when students are added or other mutants are removed.
    private static MutantTrial assignMutant(String student, List<MutantTrial> mutants) {
        return mutants.stream()
                .max(Comparator.comparing(trial -> assignmentHash(student, trial.mutant())))
                .orElseThrow();
    }

    private static String assignmentHash(String student, Mutant mutant) {
        var hashInput =
                String.join("\n", student, mutant.where(), mutant.what(), "" + mutant.diff());
        return Hashing.sha256().hashString(hashInput, StandardCharsets.UTF_8).toString();
    }

    private static String assignmentsCsv(Map<String, MutantTrial> mutantByStudent) {
        var csv = new StringBuilder("student,mutant,where,what,killed by\r\n");
        mutantByStudent.forEach((student, trial) ->
                csv.append(
                        Csv.formatRow(
                                student,
                                mutantName(trial),
                                trial.mutant().where(),
                                trial.mutant().what(),
                                String.join(" ", trial.outcome().killerNames()))));
        return csv.toString();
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
        int commonPrefixLength = prefixLength;
        return paths.stream()
                .map(path -> path.subpath(commonPrefixLength, path.getNameCount()).toString())
                .toList();
    }

    /// Returns true if the first `prefixLength` elements of all paths are equal, and every path is
    /// longer than that.
    private static boolean haveCommonPrefix(List<Path> paths, int prefixLength) {
        return prefixLength == 0
                || paths.stream()
                        .allMatch(path ->
                                path.getNameCount() > prefixLength
                                        && path.subpath(0, prefixLength)
                                                .equals(paths.getFirst().subpath(0, prefixLength)));
    }

    private void writeJar(String name, Mutant mutant) throws IOException {
        try (var out = Files.newOutputStream(outputFolder.resolve(name + ".jar"))) {
            ModelJar.write(mutant.sources(), out);
        }
    }

    private void writeFile(String relativePath, String text) throws IOException {
        var file = outputFolder.resolve(relativePath);
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, text);
    }
}
