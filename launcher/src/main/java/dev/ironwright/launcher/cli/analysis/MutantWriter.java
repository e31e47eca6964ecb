package dev.ironwright.launcher.cli.analysis;

import com.google.common.hash.Hashing;

import dev.ironwright.invariants.mutation.MutantOutcome;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.launcher.cli.common.ModelChoice.Ready;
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
record MutantWriter(Path folder, Ready ready) {

    /// Writes these; nothing at all when there are none.
    ///
    /// @param jars whether each is also a jar
    /// @param students each gets a jar with one of them
    SavedMutants write(List<Trial> mutants, boolean jars, List<String> students)
            throws IOException {
        var given = new LinkedHashMap<String, Trial>();
        if (mutants.isEmpty()) {
            return new SavedMutants(folder, mutants, given);
        }
        var sources = ready.loaded().sources().files();
        var names = names(sources);
        for (int i = 0; i < sources.size(); i++) {
            write(names.get(i), sources.get(i).text());
        }
        for (var trial : mutants) {
            write(name(trial) + ".variant", variant(trial, sources));
            if (jars) {
                jar(name(trial), trial.mutant());
            }
        }
        for (var student : students) {
            var own = own(student, mutants);
            given.put(student, own);
            jar(student, own.mutant());
        }
        if (!given.isEmpty()) {
            write("students.csv", table(given));
        }
        return new SavedMutants(folder, mutants, given);
    }

    static String name(Trial trial) {
        return "m" + trial.mutant().id();
    }

    /// What `--fate` calls it.
    static String fate(Ready ready, MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var claim, var _) ->
                    switch (ClaimKind.of(ready.instance().model(), claim)) {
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
        expected(trial.fate()).ifPresent(it -> lines.add("expect: " + it));
        settings().forEach((name, value) -> lines.add("set: " + name + "=" + value));
        lines.add("");
        lines.addAll(mutant.hunk(sources));
        return String.join("\n", lines) + "\n";
    }

    /// The bounds that differ from the model's own.
    private Map<String, String> settings() {
        var type = ready.instance().model().bounds();
        var values = type.values(ready.instance().bounds());
        var settings = new LinkedHashMap<String, String>();
        for (var bound : type.bounds()) {
            var value = values.get(bound.name());
            if (value != null && !value.equals(bound.parse(bound.initial()))) {
                settings.put(bound.name(), BoundsType.setting(value));
            }
        }
        return settings;
    }

    private Optional<String> expected(MutantOutcome outcome) {
        return switch (outcome) {
            case MutantOutcome.ByClaim(var claim, var steps) ->
                    Optional.of(
                            fate(ready, outcome).equals(MutantFiles.CLAIM)
                                    ? "violated %s %d".formatted(claim, steps + 1)
                                    : "liveness " + claim);
            case MutantOutcome.ByGoal(var goals) -> Optional.of("unreached " + goals.getFirst());
            case MutantOutcome.ByDeadlock _ -> Optional.of("deadlock");
            case MutantOutcome.ByMistake _ -> Optional.of("error");
            case MutantOutcome.Survived _, MutantOutcome.Same _ -> Optional.of("holds");
            case MutantOutcome.Stopped _, MutantOutcome.Uncompilable _ -> Optional.empty();
        };
    }

    /// By rendezvous hashing: others who come or go, and other mutants, change nothing for a student whose own
    /// mutant is still there.
    private static Trial own(String student, List<Trial> mutants) {
        return mutants.stream()
                .max(Comparator.comparing(each -> hash(student, each.mutant())))
                .orElseThrow();
    }

    private static String hash(String student, Mutant mutant) {
        var text = String.join("\n", student, mutant.where(), mutant.what(), "" + mutant.diff());
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }

    private static String table(Map<String, Trial> students) {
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

    /// The names of the files below the folder that they share.
    private static List<String> names(List<SourceFile> files) {
        var paths =
                files.stream()
                        .map(file -> Path.of(file.name()).toAbsolutePath().normalize())
                        .toList();
        int shared = paths.getFirst().getNameCount() - 1;
        while (!share(paths, shared)) {
            shared--;
        }
        int from = shared;
        return paths.stream()
                .map(path -> path.subpath(from, path.getNameCount()).toString())
                .toList();
    }

    /// True when all begin with so many names of the first.
    private static boolean share(List<Path> paths, int names) {
        return names == 0
                || paths.stream()
                        .allMatch(path ->
                                path.getNameCount() > names
                                        && path.subpath(0, names)
                                                .equals(paths.getFirst().subpath(0, names)));
    }

    private void jar(String name, Mutant mutant) throws IOException {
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
