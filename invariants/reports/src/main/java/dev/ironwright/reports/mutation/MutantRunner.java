package dev.ironwright.reports.mutation;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.mutator.Mutant;
import dev.ironwright.reports.ModelDescriptions;

import java.util.Optional;

/// Checks mutants with the same bounds, network and claims as the original model.
public final class MutantRunner {

    private final StateSpaceSignature originalSignature;
    private final Plan mutantPlan;
    private final Instance originalInstance;

    /// @param originalReport the result of checking the original model
    /// @param mutantPlan the limits for each mutant
    public MutantRunner(Report originalReport, Plan mutantPlan) {
        this.originalSignature = StateSpaceSignature.of(originalReport);
        this.mutantPlan = mutantPlan;
        originalInstance = originalReport.instance();
    }

    /// Returns whether a model with this verdict is a valid baseline for mutation testing.
    public static boolean isValidBaseline(Verdict verdict) {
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
    private Instance instantiate(Loaded loadedMutant) {
        var claimNames = originalInstance.model().claims().stream().map(ClaimType::name).toList();
        var boundSettings =
                Maps.transformValues(
                        ModelDescriptions.boundValues(originalInstance),
                        ModelDescriptions::formatBoundValue);
        var network = Optional.of(originalInstance.setup().network());
        return loadedMutant.model().claiming(claimNames).within(boundSettings, network);
    }

    /// Compiles and checks one mutant.
    public MutantOutcome checkMutant(Mutant mutant, Control control) {
        try {
            return modelCheckMutant(
                    Loader.recompile(originalInstance.model(), mutant.sources()), control);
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

    private MutantOutcome modelCheckMutant(Loaded loadedMutant, Control control) {
        try {
            var instance = instantiate(loadedMutant);
            return classifyOutcome(
                    LivenessChecker.check(
                                    instance,
                                    mutantPlan.withAllCells(),
                                    control,
                                    Progress.Listener.SILENT)
                            .report());
        } catch (MistakeException e) {
            return new MutantOutcome.KilledByError(e.mistake());
        } catch (IllegalArgumentException e) {
            return new MutantOutcome.KilledByError(invalidBoundsError(loadedMutant, e));
        }
    }

    private static Mistake invalidBoundsError(
            Loaded loadedMutant, IllegalArgumentException exception) {
        return new Mistake(
                Mistake.Kind.BAD_BOUNDS,
                Mistake.Site.of(loadedMutant.model().type()),
                String.valueOf(exception.getMessage()),
                "");
    }

    private MutantOutcome classifyOutcome(Report report) {
        long distinctStateCount = report.census().distinct();
        return switch (report.verdict()) {
            case Verdict.Violated violation ->
                    new MutantOutcome.KilledByClaim(
                            violation.property(), violation.trace().length() - 1);
            case Verdict.NotLive(var property, var _, var lasso) ->
                    new MutantOutcome.KilledByClaim(property, lasso.trace().length() - 1);
            case Verdict.BrokenLink(var property, var _, var _, var _, var trace) ->
                    new MutantOutcome.KilledByClaim(property, trace.length() - 1);
            case Verdict.Deadlock(var trace) ->
                    new MutantOutcome.KilledByDeadlock(trace.length() - 1);
            case Verdict.Unreached(var unreachedGoals) ->
                    new MutantOutcome.KilledByGoal(unreachedGoals);
            case Verdict.Failed(var error, var _) -> new MutantOutcome.KilledByError(error);
            case Verdict.HoldsWithin(var limit, var _, var _) ->
                    new MutantOutcome.StoppedAtLimit(limit, distinctStateCount);
            case Verdict.Holds() ->
                    StateSpaceSignature.of(report).equals(originalSignature)
                            ? new MutantOutcome.Equivalent()
                            : new MutantOutcome.Survived(distinctStateCount);
        };
    }
}
