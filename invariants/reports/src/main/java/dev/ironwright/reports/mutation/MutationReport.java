package dev.ironwright.reports.mutation;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.mutator.Mutant;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The results of mutation testing for one model.
///
/// @param originalReport the result of checking the original model
/// @param mutantPlan the limits for each mutant
/// @param mutantCount the number of mutants selected
/// @param trials the mutants whose check finished
public record MutationReport(
        Report originalReport, Plan mutantPlan, int mutantCount, List<MutantTrial> trials) {

    public MutationReport {
        trials = List.copyOf(trials);
    }

    /// Returns whether the unmodified model passed its check. If not, no mutant was tested.
    public boolean originalPasses() {
        return MutantRunner.isValidBaseline(originalReport.verdict());
    }

    /// Returns the mutants detected by a claim, a goal, a deadlock or an error.
    public List<MutantTrial> killedTrials() {
        return trials.stream().filter(trial -> !trial.outcome().killerNames().isEmpty()).toList();
    }

    public List<MutantTrial> survivingTrials() {
        return trialsWithOutcome(MutantOutcome.Survived.class);
    }

    /// Returns the mutants whose check reached a limit.
    public List<MutantTrial> trialsStoppedAtLimit() {
        return trialsWithOutcome(MutantOutcome.StoppedAtLimit.class);
    }

    /// Returns the mutants that are equivalent to the original model.
    public List<MutantTrial> equivalentTrials() {
        return trialsWithOutcome(MutantOutcome.Equivalent.class);
    }

    public List<MutantTrial> uncompilableTrials() {
        return trialsWithOutcome(MutantOutcome.Uncompilable.class);
    }

    private List<MutantTrial> trialsWithOutcome(Class<? extends MutantOutcome> outcomeType) {
        return trials.stream().filter(trial -> outcomeType.isInstance(trial.outcome())).toList();
    }

    /// Returns the denominator of the score, which excludes equivalent and invalid mutants.
    public int scoredMutantCount() {
        return killedTrials().size() + survivingTrials().size() + trialsStoppedAtLimit().size();
    }

    /// Returns the fraction of counted mutants that were killed, or 1 if none is counted.
    public double mutationScore() {
        return scoredMutantCount() == 0 ? 1 : (double) killedTrials().size() / scoredMutantCount();
    }

    /// Returns the reasons why the score may be too high. A mutant that reached a limit, as
    /// one without its bounding guard always does, counts as not killed.
    public List<Doubt> doubts() {
        if (!originalPasses() || originalReport.verdict() instanceof Verdict.Holds) {
            return List.of();
        }
        return List.of(
                new Doubt(
                        Doubt.Kind.UNCHECKED_CLAIM,
                        "The original model was not fully checked, so it may share a mutant's"
                            + " violation or behaviour. Lower the bounds, or raise the limits."));
    }

    public boolean wasInterrupted() {
        return trials.size() < mutantCount;
    }

    /// Returns the mutants by killer, most kills first. A check stops at its first violation,
    /// so other claims might kill the same mutant.
    public Map<String, List<Mutant>> mutantsByKiller() {
        var mutantsByKiller = new LinkedHashMap<String, List<Mutant>>();
        for (var trial : killedTrials()) {
            for (var killerName : trial.outcome().killerNames()) {
                mutantsByKiller
                        .computeIfAbsent(killerName, _ -> new ArrayList<>())
                        .add(trial.mutant());
            }
        }
        var sortedByKillCount = new LinkedHashMap<String, List<Mutant>>();
        mutantsByKiller.entrySet().stream()
                .sorted((firstEntry, secondEntry) ->
                        secondEntry.getValue().size() - firstEntry.getValue().size())
                .forEach(entry -> sortedByKillCount.put(entry.getKey(), entry.getValue()));
        return sortedByKillCount;
    }
}
