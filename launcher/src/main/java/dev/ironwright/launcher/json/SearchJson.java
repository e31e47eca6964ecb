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
import dev.ironwright.protocols.loader.Diagnostic;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The first keys of a check's output: the verdict, statistics and counterexample of the search.
record SearchJson(
        @Nullable String model,
        JsonObject bounds,
        VerdictJson verdict,
        Statistics statistics,
        @Nullable String search,
        String partialOrder,
        String partialOrderWhy,
        @Nullable RefinementJson refinement,
        List<ClaimFailureJson> failures,
        List<WarningJson> warnings,
        @Nullable Integer shrunkFrom,
        @Nullable ForecastJson forecast,
        @Nullable JsonObject trace)
        implements Json.Section {

    record Statistics(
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
            implements Json.Section {}

    /// @param sourceWarnings the compiler's warnings, which follow those of the search
    static SearchJson of(
            String model,
            Report report,
            Optional<JsonObject> trace,
            List<Diagnostic> sourceWarnings) {
        var instance = report.instance();
        return new SearchJson(
                model,
                ModelValues.bounds(instance),
                VerdictJson.of(report.verdict(), instance, report.exploredAll()),
                statistics(report.census(), report.symmetry(), report.plan().workers()),
                report.plan().order().label(),
                onOrOff(report.partialOrder().reduced()),
                report.partialOrder().why(),
                RefinementJson.of(report.verdict()),
                Json.list(violatedClaims(report), it -> ClaimFailureJson.of(it, instance)),
                WarningJson.of(report, sourceWarnings),
                Json.orNull(report.remarks().shrunkFrom()),
                report.remarks().forecast().map(ForecastJson::of).orElse(null),
                trace.orElse(null));
    }

    /// Returns the values for a search that could not start.
    static SearchJson notStarted(Optional<String> model) {
        return new SearchJson(
                model.orElse(null),
                new JsonObject(),
                VerdictJson.ERROR,
                statistics(new Census(0, 0, 0, 0, 0, Duration.ZERO), SymmetryUse.NONE, 0),
                /* search= */ null,
                onOrOff(PartialOrderUse.NONE.reduced()),
                PartialOrderUse.NONE.why(),
                /* refinement= */ null,
                /* failures= */ List.of(),
                /* warnings= */ List.of(),
                /* shrunkFrom= */ null,
                /* forecast= */ null,
                /* trace= */ null);
    }

    private static List<BrokenClaim> violatedClaims(Report report) {
        return report.verdict() instanceof Verdict.Violated violated
                ? new StateClaims(report.instance()).broken(violated.trace())
                : List.of();
    }

    private static Statistics statistics(Census census, SymmetryUse symmetry, int workers) {
        boolean explicit = census.symbolic().isEmpty();
        var footprint = census.footprint();
        return new Statistics(
                census.states(),
                explicit ? census.generated() : null,
                census.hasDepth() ? census.depth() : null,
                onOrOff(symmetry.reduced()),
                symmetry.why(),
                census.cells(),
                Json.seconds(census.elapsed()),
                workers,
                Math.abs(census.collisionProbability()),
                census.identity() == Storage.Identity.EXACT,
                footprint.memory(),
                explicit ? footprint.set() + footprint.tree() : null,
                explicit ? footprint.queue() : null,
                footprint.disk());
    }

    private static String onOrOff(boolean enabled) {
        return enabled ? "on" : "off";
    }
}
