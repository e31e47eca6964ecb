package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Undecided;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The output of `simulate --format json`.
public record SimulationJson(
        String model,
        JsonObject bounds,
        VerdictJson verdict,
        long seed,
        long walks,
        long steps,
        Lengths lengths,
        double seconds,
        boolean guided,
        @SerializedName("reach") WalkCoverage coverage,
        @Nullable Integer shrunkFrom,
        @Nullable JsonObject trace,
        @SerializedName("beyond") List<String> violatedConstraints,
        List<BoundJson> boundedBy,
        List<String> undecided,
        Optional<ErrorJson> error) {

    record Lengths(int shortest, double mean, int longest) {}

    record WalkCoverage(
            long hostStates, long localSteps, Map<String, Long> actions, List<String> goals) {}

    /// Converts the result of a simulation.
    ///
    /// @param trace the counterexample, in the Informal Trace Format
    public static SimulationJson of(
            String model,
            Instance instance,
            Sources sources,
            WalkReport report,
            Optional<JsonObject> trace) {
        var lengths = report.lengths();
        var reach = report.reach();
        return new SimulationJson(
                model,
                ModelValues.bounds(instance),
                VerdictJson.of(report.verdict(), instance),
                report.plan().seed(),
                lengths.walks(),
                lengths.steps(),
                new Lengths(lengths.shortest(), lengths.mean(), lengths.longest()),
                Json.seconds(report.elapsed()),
                report.plan().choice() == WalkPlan.Choice.GUIDED,
                new WalkCoverage(
                        reach.hostStates(), reach.localSteps(), reach.actions(), reach.goals()),
                Json.orNull(report.shrunkFrom()),
                trace.orElse(null),
                report.verdict() instanceof Verdict.Violated violated
                        ? new StateClaims(instance).leavingOut(violated.trace().last())
                        : List.of(),
                BoundJson.of(instance),
                Undecided.of(instance.model(), reach.goals()),
                ErrorJson.of(report.verdict(), sources));
    }
}
