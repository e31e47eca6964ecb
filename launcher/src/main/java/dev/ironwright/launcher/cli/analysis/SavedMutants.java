package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.launcher.json.MutationJson;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The mutants saved by `mutate --save`, and the mutant assigned to each student.
record SavedMutants(Path folder, List<Trial> mutants, Map<String, Trial> students) {

    String summary() {
        if (mutants.isEmpty()) {
            return "No mutants were saved, because none had the selected outcome. Select"
                    + " another with --fate.";
        }
        var sentence =
                "Saved %s in %s. Check the first with ./ironwright check %s:%s."
                        .formatted(
                                Words.count(mutants.size(), "mutant"),
                                folder,
                                folder,
                                MutantWriter.name(mutants.getFirst()));
        return students.isEmpty()
                ? sentence
                : sentence
                        + (" Wrote a jar for each of %s; students.csv lists the assigned"
                                        + " mutants.")
                                .formatted(Words.count(students.size(), "student"));
    }

    MutationJson.Saved json() {
        return MutationJson.Saved.of(folder, mutants, students);
    }
}
