package dev.ironwright.invariants.internal.mutate;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.mutation.MutantRunner;
import dev.ironwright.invariants.mutation.MutationReport;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.mutator.Kind;
import dev.ironwright.protocols.mutator.Mutator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.Consumer;

/// A request to test a model's claims by checking mutants of the model.
///
/// @param plan the limits for each mutant. The original model gets ten times as much time.
/// @param kinds the kinds of mutation to apply
/// @param limit the maximum number of mutants
public record MutationTesting(
        Loaded loaded, Instance instance, Plan plan, Set<Kind> kinds, int limit) {

    /// The default time limit for each mutant.
    public static final Duration BUDGET = Duration.ofSeconds(10);

    public MutationTesting {
        // A mutant may loop within one step, which must not exceed the budget either.
        if (plan.maxTime().compareTo(plan.stepTime()) < 0) {
            plan = plan.withStepTime(plan.maxTime());
        }
    }

    /// Requests all mutants, with the default budget.
    public MutationTesting(Loaded loaded, Instance instance, boolean deadlock) {
        this(
                loaded,
                instance,
                Plan.DEFAULT.withMaxTime(BUDGET).withDeadlock(deadlock),
                Set.of(Kind.values()),
                Integer.MAX_VALUE);
    }

    /// Checks the original model and, if it passes, each mutant.
    ///
    /// @param searchListener receives the progress of the original model's check
    /// @param progress receives a message before each mutant
    /// @param onMutantTested receives the result of each mutant
    public MutationReport run(
            Control control,
            Progress.Listener searchListener,
            Consumer<String> progress,
            Consumer<Trial> onMutantTested) {
        var mutants =
                Mutator.mutants(loaded).stream()
                        .filter(it -> kinds.contains(it.kind()))
                        .limit(limit)
                        .toList();
        var originalReport =
                new ModelCheck(
                                instance,
                                plan.withMaxTime(plan.maxTime().multipliedBy(10)).withAllCells())
                        .run(control, searchListener)
                        .report();
        var trials = new ArrayList<Trial>();
        if (MutantRunner.isSound(originalReport.verdict())) {
            var runner = new MutantRunner(originalReport, plan);
            for (var mutant : mutants) {
                progress.accept(
                        "%s of %s tested · now #%d %s"
                                .formatted(
                                        count(trials.size()),
                                        count(mutants.size(), "mutant"),
                                        mutant.id(),
                                        mutant.where()));
                var trial = new Trial(mutant, runner.check(mutant, control));
                if (control.stopped()) {
                    break;
                }
                trials.add(trial);
                onMutantTested.accept(trial);
            }
        }
        return new MutationReport(originalReport, plan, mutants.size(), trials);
    }
}
