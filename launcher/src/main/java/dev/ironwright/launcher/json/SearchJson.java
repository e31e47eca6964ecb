package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.BrokenClaim;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.loader.Diagnostic;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The first keys of a check's output: the verdict, statistics and counterexample of the
/// search.
///
/// @param model This is the name of the model, as it was given on the command line. It is null
///     if none was given.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param search This is the search that gave the result, as `--search` names it. It is null if
///     no search started.
/// @param partialOrder Partial-order reduction was `on` or `off`.
/// @param partialOrderWhy This is the reason for that setting.
/// @param refinement If a refinement is violated, this maps the trace to the specification.
/// @param failures These are all claims that are violated at the end of the trace.
/// @param warnings These are the warnings of the search and about the sources.
/// @param shrunkFrom If the counterexample was shortened, it had this number of steps before.
/// @param foundAtRandom This is present and true if the random search found the
///     counterexample.
/// @param seed This is the seed of the random search. The key is present only if that search
///     found the counterexample or suspects a stall.
/// @param forecast If a limit stopped the search, this estimates the total number of states.
/// @param trace This is the counterexample, in the Informal Trace Format.
record SearchJson(
        @Nullable String model,
        JsonObject bounds,
        VerdictJson verdict,
        SearchStatisticsJson statistics,
        @Nullable String search,
        String partialOrder,
        String partialOrderWhy,
        @Nullable RefinementJson refinement,
        List<ClaimFailureJson> failures,
        List<WarningJson> warnings,
        @Nullable Integer shrunkFrom,
        Optional<Boolean> foundAtRandom,
        Optional<Long> seed,
        @Nullable ForecastJson forecast,
        @Nullable JsonObject trace)
        implements Json.InlinedSection {

    /// @param distinctStates The search found this number of distinct states. In a search
    ///     over sets of states, it can exceed 64 bits.
    /// @param generatedStates The search generated this number of states, including
    ///     duplicates. It is null in a search over sets of states.
    /// @param depth The search reached this depth. It is null if a search over sets of states
    ///     did not proceed level by level.
    /// @param symmetry Symmetry reduction was `on` or `off`.
    /// @param symmetryWhy This is the reason for that setting.
    /// @param hostSteps This is the number of evaluations of `step`, which can vary between
    ///     runs.
    /// @param seconds The search took this number of seconds.
    /// @param workers The search used this number of threads.
    /// @param collisionProbability This is the risk that two states had the same fingerprint.
    /// @param exact This is true if the search compared whole states instead of fingerprints.
    /// @param memoryBytes The search used this number of bytes of memory in total.
    /// @param setBytes The visited states took this number of bytes. It is null in a search over
    ///     sets of states.
    /// @param queueBytes The queue took this number of bytes. It is null in a search over sets of
    ///     states.
    /// @param diskBytes The search used this number of bytes on disk.
    record SearchStatisticsJson(
            BigInteger distinctStates,
            @Nullable Long generatedStates,
            @Nullable Integer depth,
            String symmetry,
            String symmetryWhy,
            long hostSteps,
            double seconds,
            int workers,
            double collisionProbability,
            boolean exact,
            long memoryBytes,
            @Nullable Long setBytes,
            @Nullable Long queueBytes,
            long diskBytes)
            implements Json.InlinedSection {}

    /// @param compilerWarnings the compiler's warnings, which follow those of the search
    static SearchJson of(
            String modelName,
            LivenessReport result,
            Optional<JsonObject> trace,
            List<Diagnostic> compilerWarnings,
            List<DoubtJson> doubts) {
        var report = result.report();
        var instance = report.instance();
        return new SearchJson(
                modelName,
                ModelJsonEncoder.encodeBounds(instance),
                VerdictJson.of(report.verdict(), instance, report.exploredAll()).weakenedBy(doubts),
                statisticsJson(report.census(), report.symmetry(), report.plan().workers()),
                report.search().label(),
                onOrOff(report.partialOrder().reduced()),
                report.partialOrder().why(),
                RefinementJson.of(report.verdict()),
                Json.mapToList(violatedClaims(report), it -> ClaimFailureJson.of(it, instance)),
                WarningJson.of(result, compilerWarnings),
                Json.valueOrNull(report.remarks().shrunkFrom()),
                report.remarks().foundAtRandom() ? Optional.of(true) : Optional.empty(),
                result.seedOfFinding(),
                report.remarks().forecast().map(ForecastJson::of).orElse(null),
                trace.orElse(null));
    }

    /// Returns the values for a search that could not start.
    static SearchJson ofUnstartedSearch(Optional<String> modelName) {
        return new SearchJson(
                modelName.orElse(null),
                new JsonObject(),
                VerdictJson.ERROR,
                statisticsJson(new Census(0, 0, 0, 0, 0, Duration.ZERO), SymmetryUse.NONE, 0),
                /* search= */ null,
                onOrOff(PartialOrderUse.NONE.reduced()),
                PartialOrderUse.NONE.why(),
                /* refinement= */ null,
                /* failures= */ List.of(),
                /* warnings= */ List.of(),
                /* shrunkFrom= */ null,
                /* foundAtRandom= */ Optional.empty(),
                /* seed= */ Optional.empty(),
                /* forecast= */ null,
                /* trace= */ null);
    }

    private static List<BrokenClaim> violatedClaims(Report report) {
        return report.verdict() instanceof Verdict.Violated violation
                ? new StateClaims(report.instance()).broken(violation.trace())
                : List.of();
    }

    private static SearchStatisticsJson statisticsJson(
            Census searchStatistics, SymmetryUse symmetryUse, int workerCount) {
        boolean isExplicitSearch = searchStatistics.symbolic().isEmpty();
        var memoryFootprint = searchStatistics.footprint();
        return new SearchStatisticsJson(
                searchStatistics.states(),
                isExplicitSearch ? searchStatistics.generated() : null,
                searchStatistics.hasDepth() ? searchStatistics.depth() : null,
                onOrOff(symmetryUse.reduced()),
                symmetryUse.why(),
                searchStatistics.cells(),
                Json.toSeconds(searchStatistics.elapsed()),
                workerCount,
                Math.abs(searchStatistics.collisionProbability()),
                searchStatistics.identity() == Storage.Identity.EXACT,
                memoryFootprint.memory(),
                isExplicitSearch ? memoryFootprint.set() + memoryFootprint.tree() : null,
                isExplicitSearch ? memoryFootprint.queue() : null,
                memoryFootprint.disk());
    }

    private static String onOrOff(boolean enabled) {
        return enabled ? "on" : "off";
    }
}
