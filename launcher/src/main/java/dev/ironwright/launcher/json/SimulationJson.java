package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.protocols.loader.Loaded;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The output of `simulate --format json`. If nothing was found, the verdict is
/// `holds-within`. The key `complete` is always false.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param seed This seed reproduces the run.
/// @param walks This is the number of walks.
/// @param steps The walks took this number of steps in total.
/// @param lengths These are the lengths of the walks.
/// @param seconds The work took this number of seconds.
/// @param guided This is true if the walks preferred rare situations and steps.
/// @param coverage This shows how much of the model the walks exercised.
/// @param shrunkFrom If the counterexample was shortened, it had this number of steps before.
/// @param trace This is the counterexample, in the Informal Trace Format.
/// @param violatedConstraints These constraints are false in the last state of the
///     counterexample.
/// @param boundedBy These constraints and clock bounds are active in the model.
/// @param undecided These are the liveness claims without a counterexample, and the goals that
///     were not reached.
/// @param checkedClaims These are the safety claims, and the liveness claims that a fair run
///     tested. If the list is empty, the verdict says nothing about any claim.
/// @param stoppedBy The simulation ended because of a `finding`, at its limit on `steps`,
///     `walks`, `time` or `memory`, or because it was `cancelled`.
/// @param warnings These are the warnings of the simulation and about the sources.
/// @param lasso If a liveness claim is violated, this describes the loop of the
///     counterexample.
/// @param suspects These are the suspect steps of the counterexample. The key requires
///     `--suspects on` and a safety violation, and is absent in a lab that turns suspects off.
/// @param error This describes the error. The key is present only if the verdict is `error`.
public record SimulationJson(
        String model,
        JsonObject bounds,
        VerdictJson verdict,
        long seed,
        long walks,
        long steps,
        WalkLengths lengths,
        double seconds,
        boolean guided,
        @SerializedName("reach") WalkCoverage coverage,
        @Nullable Integer shrunkFrom,
        @Nullable JsonObject trace,
        @SerializedName("beyond") List<String> violatedConstraints,
        List<BoundJson> boundedBy,
        List<String> undecided,
        List<String> checkedClaims,
        String stoppedBy,
        List<WarningJson> warnings,
        LivenessJson.@Nullable LassoLoop lasso,
        Optional<StallsJson> stalls,
        Optional<SuspectsJson> suspects,
        Optional<ErrorJson> error) {

    /// The lengths of the walks, in states.
    ///
    /// @param shortest The shortest walk has this length.
    /// @param mean This is the mean length.
    /// @param longest The longest walk has this length, including the states before a restart.
    record WalkLengths(int shortest, double mean, int longest) {}

    /// The parts of a model that the walks exercised.
    ///
    /// @param hostStates This is the number of distinct host states. Above 100,000, it is an
    ///     estimate.
    /// @param localSteps This is a lower bound on the number of distinct host transitions.
    /// @param actions The keys are the actions, and the values count how often each was taken.
    /// @param goals The walks reached these goals.
    /// @param situations This is the number of distinct situations. Above 100,000, it is an
    ///     estimate.
    record WalkCoverage(
            long hostStates,
            long localSteps,
            Map<String, Long> actions,
            List<String> goals,
            long situations) {}

    /// Converts the result of a simulation.
    ///
    /// @param trace the counterexample, in the Informal Trace Format
    public static SimulationJson of(
            String modelName,
            Loaded model,
            SimulationDocument document,
            Optional<JsonObject> trace,
            Optional<SuspectsJson> suspects) {
        var instance = document.instance();
        var report = document.walkReport();
        var walkLengths = report.lengths();
        var walkCoverage = report.reach();
        return new SimulationJson(
                modelName,
                ModelJsonEncoder.encodeBounds(instance),
                VerdictJson.of(report.verdict(), instance, false),
                report.plan().seed(),
                walkLengths.walks(),
                walkLengths.steps(),
                new WalkLengths(walkLengths.shortest(), walkLengths.mean(), walkLengths.longest()),
                Json.toSeconds(report.elapsed()),
                report.plan().choice() == WalkPlan.Choice.GUIDED,
                new WalkCoverage(
                        walkCoverage.hostStates(),
                        walkCoverage.localSteps(),
                        walkCoverage.actions(),
                        walkCoverage.goals(),
                        walkCoverage.situations()),
                Json.valueOrNull(report.shrunkFrom()),
                trace.orElse(null),
                report.verdict() instanceof Verdict.Violated violation
                        ? new StateClaims(instance).leavingOut(violation.trace().last())
                        : List.of(),
                BoundJson.of(instance),
                document.undecidedClaimNames(),
                document.checkedClaimNames(),
                stopReason(report),
                WarningJson.of(document.warnings(), model.warnings()),
                report.verdict() instanceof Verdict.NotLive it
                        ? LivenessJson.lassoLoop(instance, it)
                        : null,
                StallsJson.of(modelName, model, instance, document.result().stalls()),
                suspects,
                ErrorJson.of(report.verdict(), model.sources()));
    }

    private static String stopReason(WalkReport report) {
        if (!(report.verdict() instanceof Verdict.HoldsWithin stop)) {
            return "finding";
        }
        // Walks report the end of their work as a depth limit.
        if (stop.limit() == Verdict.Limit.DEPTH) {
            return report.lengths().walks() == report.plan().walks() ? "walks" : "steps";
        }
        return Json.kebabCaseName(stop.limit());
    }
}
