package dev.ironwright.invariants.mutation;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.protocols.mutator.Mutant;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The results of mutation testing for one model.
///
/// @param original the result of checking the original model
/// @param plan the limits for each mutant
/// @param mutants the number of mutants selected
/// @param trials the mutants whose check finished
public record MutationReport(Report original, Plan plan, int mutants, List<Trial> trials) {

    public MutationReport {
        trials = List.copyOf(trials);
    }

    /// Returns whether the unmodified model passed its check. If not, no mutant was tested.
    public boolean originalPasses() {
        return MutantRunner.isSound(original.verdict());
    }

    /// Returns the mutants detected by a claim, a goal, a deadlock or an error.
    public List<Trial> killed() {
        return trials.stream().filter(each -> !each.fate().killers().isEmpty()).toList();
    }

    public List<Trial> survived() {
        return trialsWithOutcome(MutantOutcome.Survived.class);
    }

    /// Returns the mutants whose check reached a limit.
    public List<Trial> stopped() {
        return trialsWithOutcome(MutantOutcome.Stopped.class);
    }

    /// Returns the mutants that are equivalent to the original model.
    public List<Trial> same() {
        return trialsWithOutcome(MutantOutcome.Same.class);
    }

    public List<Trial> uncompilable() {
        return trialsWithOutcome(MutantOutcome.Uncompilable.class);
    }

    private List<Trial> trialsWithOutcome(Class<? extends MutantOutcome> outcomeType) {
        return trials.stream().filter(each -> outcomeType.isInstance(each.fate())).toList();
    }

    /// Returns the denominator of the score, which excludes equivalent and invalid mutants.
    public int counted() {
        return killed().size() + survived().size() + stopped().size();
    }

    /// Returns the fraction of counted mutants that were killed, or 1 if none is counted.
    public double score() {
        return counted() == 0 ? 1 : (double) killed().size() / counted();
    }

    public boolean interrupted() {
        return trials.size() < mutants;
    }

    /// Returns the mutants by killer, most kills first. A check stops at its first violation,
    /// so other claims might kill the same mutant.
    public Map<String, List<Mutant>> kills() {
        var mutantsByKiller = new LinkedHashMap<String, List<Mutant>>();
        for (var trial : killed()) {
            for (var killer : trial.fate().killers()) {
                mutantsByKiller.computeIfAbsent(killer, _ -> new ArrayList<>()).add(trial.mutant());
            }
        }
        var sorted = new LinkedHashMap<String, List<Mutant>>();
        mutantsByKiller.entrySet().stream()
                .sorted((one, other) -> other.getValue().size() - one.getValue().size())
                .forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
        return sorted;
    }
}
