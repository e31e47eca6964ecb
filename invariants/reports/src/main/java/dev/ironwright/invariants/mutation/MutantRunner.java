package dev.ironwright.invariants.mutation;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.Liveness;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.mutator.Mutant;

import java.util.Optional;

/// Checks mutants with the same bounds, network and claims as the original model.
public final class MutantRunner {

    private final StateSpaceSignature originalSignature;
    private final Plan plan;
    private final Instance originalInstance;

    /// @param original the result of checking the original model
    /// @param plan the limits for each mutant
    public MutantRunner(Report original, Plan plan) {
        this.originalSignature = StateSpaceSignature.of(original);
        this.plan = plan;
        originalInstance = original.instance();
    }

    /// Returns whether a model with this verdict is a valid baseline for mutation testing.
    public static boolean isSound(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Holds _ -> true;
            case Verdict.HoldsWithin(var limit, var _, var _) -> limit != Verdict.Limit.CANCELLED;
            case Verdict.Violated _,
                    Verdict.Deadlock _,
                    Verdict.Unreached _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _,
                    Verdict.Failed _ ->
                    false;
        };
    }

    /// Instantiates a mutant with the bounds, network and claims of the original model.
    private Instance instantiate(Loaded mutant) {
        var claims = originalInstance.model().claims().stream().map(ClaimType::name).toList();
        var bounds = Maps.transformValues(ModelWords.bounds(originalInstance), ModelWords::setting);
        var network = Optional.of(originalInstance.setup().network());
        return mutant.model().claiming(claims).within(bounds, network);
    }

    /// Compiles and checks one mutant.
    public MutantOutcome check(Mutant mutant, Control control) {
        try {
            return explore(Loader.recompile(originalInstance.model(), mutant.sources()), control);
        } catch (LoadException e) {
            var firstDiagnostic = e.diagnostics().stream().findFirst();
            return new MutantOutcome.Uncompilable(
                    firstDiagnostic
                            .map(diagnostic -> diagnostic.message())
                            .orElse(String.valueOf(e.getMessage())));
        } catch (MistakeException e) {
            return new MutantOutcome.Uncompilable(e.mistake().what());
        }
    }

    private MutantOutcome explore(Loaded mutant, Control control) {
        try {
            var instance = instantiate(mutant);
            return classify(
                    Liveness.check(instance, plan.withAllCells(), control, Progress.Listener.SILENT)
                            .report());
        } catch (MistakeException e) {
            return new MutantOutcome.ByMistake(e.mistake());
        } catch (IllegalArgumentException e) {
            return new MutantOutcome.ByMistake(invalidBounds(mutant, e));
        }
    }

    private static Mistake invalidBounds(Loaded mutant, IllegalArgumentException thrown) {
        return new Mistake(
                Mistake.Kind.BAD_BOUNDS,
                Mistake.Site.of(mutant.model().type()),
                String.valueOf(thrown.getMessage()),
                "");
    }

    private MutantOutcome classify(Report report) {
        long distinctStates = report.census().distinct();
        return switch (report.verdict()) {
            case Verdict.Violated violated ->
                    new MutantOutcome.ByClaim(violated.property(), violated.trace().length() - 1);
            case Verdict.NotLive(var property, var _, var lasso) ->
                    new MutantOutcome.ByClaim(property, lasso.trace().length() - 1);
            case Verdict.BrokenLink(var property, var _, var _, var _, var trace) ->
                    new MutantOutcome.ByClaim(property, trace.length() - 1);
            case Verdict.Deadlock(var trace) -> new MutantOutcome.ByDeadlock(trace.length() - 1);
            case Verdict.Unreached(var goals) -> new MutantOutcome.ByGoal(goals);
            case Verdict.Failed(var error, var _) -> new MutantOutcome.ByMistake(error);
            case Verdict.HoldsWithin(var limit, var _, var _) ->
                    new MutantOutcome.Stopped(limit, distinctStates);
            case Verdict.Holds() ->
                    StateSpaceSignature.of(report).equals(originalSignature)
                            ? new MutantOutcome.Same()
                            : new MutantOutcome.Survived(distinctStates);
        };
    }
}
