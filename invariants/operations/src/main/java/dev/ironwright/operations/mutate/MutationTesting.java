package dev.ironwright.operations.mutate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.mutator.Kind;
import dev.ironwright.protocols.mutator.Mutator;
import dev.ironwright.reports.mutation.MutantRunner;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.reports.mutation.MutationReport;

import java.util.ArrayList;
import java.util.Set;
import java.util.function.Consumer;

/// A request to test a model's claims by checking mutants of the model.
///
/// @param mutantPlan the limits for each mutant. Unless it limits the states, the original model's
///     size determines further limits. The original model gets ten times as much time.
/// @param mutationKinds the kinds of mutation to apply
/// @param maxMutants the maximum number of mutants
public record MutationTesting(
        Loaded loadedModel,
        Instance instance,
        Plan mutantPlan,
        Set<Kind> mutationKinds,
        int maxMutants) {

    public MutationTesting {
        // A mutant may loop within one step, which must not exceed the budget either.
        if (mutantPlan.maxTime().compareTo(mutantPlan.stepTime()) < 0) {
            mutantPlan = mutantPlan.withStepTime(mutantPlan.maxTime());
        }
    }

    /// Requests all mutants, with the default limits.
    public MutationTesting(Loaded loadedModel, Instance instance, boolean checksDeadlock) {
        this(
                loadedModel,
                instance,
                Plan.DEFAULT.withDeadlock(checksDeadlock),
                Set.of(Kind.values()),
                Integer.MAX_VALUE);
    }

    /// Checks the original model and, if it passes, each mutant.
    ///
    /// @param searchListener receives the progress of the original model's check
    /// @param progressListener receives a message before each mutant
    /// @param onMutantTested receives the result of each mutant
    public MutationReport run(
            Control control,
            Progress.Listener searchListener,
            Consumer<String> progressListener,
            Consumer<MutantTrial> onMutantTested) {
        var mutants =
                Mutator.mutants(loadedModel).stream()
                        .filter(it -> mutationKinds.contains(it.kind()))
                        .limit(maxMutants)
                        .toList();
        var originalReport =
                new ModelCheck(instance, MutationLimits.forOriginal(mutantPlan))
                        .run(control, searchListener)
                        .report();
        var limitedPlan = MutationLimits.forMutants(mutantPlan, originalReport);
        var trials = new ArrayList<MutantTrial>();
        if (MutantRunner.isValidBaseline(originalReport.verdict())) {
            var mutantRunner = new MutantRunner(originalReport, limitedPlan);
            for (var mutant : mutants) {
                progressListener.accept(
                        "%s of %s tested · now #%s %s"
                                .formatted(
                                        formatCount(trials.size()),
                                        formatCount(mutants.size(), "mutant"),
                                        mutant.id(),
                                        mutant.where()));
                var trial = new MutantTrial(mutant, mutantRunner.checkMutant(mutant, control));
                if (control.stopped()) {
                    break;
                }
                trials.add(trial);
                onMutantTested.accept(trial);
            }
        }
        return new MutationReport(originalReport, limitedPlan, mutants.size(), trials);
    }
}
