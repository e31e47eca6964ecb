package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.launcher.json.MutationJson;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.mutation.MutantTrial;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The mutants saved by `mutate --save`, and the mutant assigned to each student.
record SavedMutants(
        Path folder, List<MutantTrial> mutants, Map<String, MutantTrial> mutantByStudent) {

    String summary() {
        if (mutants.isEmpty()) {
            return "No mutants were saved, because none had the selected outcome. Select"
                    + " another with --fate.";
        }
        var firstMutant = folder + ":" + MutantWriter.mutantName(mutants.getFirst());
        var savedSentence =
                "Saved %s in %s. Check the first with ./ironwright check %s."
                        .formatted(
                                TextFormat.formatCount(mutants.size(), "mutant"),
                                folder,
                                Shell.current().quote(firstMutant));
        return mutantByStudent.isEmpty()
                ? savedSentence
                : savedSentence
                        + (" Wrote a jar for each of %s; students.csv lists the assigned"
                                        + " mutants.")
                                .formatted(
                                        TextFormat.formatCount(mutantByStudent.size(), "student"));
    }

    MutationJson.SavedMutantsJson toJson() {
        return MutationJson.SavedMutantsJson.of(folder, mutants, mutantByStudent);
    }
}
