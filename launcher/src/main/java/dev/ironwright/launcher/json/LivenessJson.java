package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.ProofLinkReport;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The liveness results in a check's output.
///
/// @param lasso null unless a liveness claim is violated
record LivenessJson(
        List<TemporalClaim> temporal, List<String> idleFairness, @Nullable LassoLoop lasso)
        implements Json.InlinedSection {

    record TemporalClaim(
            String claim,
            String outcome,
            int tuples,
            List<String> notes,
            List<String> unneeded,
            List<String> provedBy,
            List<List<ChainLinkJson>> chains,
            List<String> truncatedBy) {}

    record ChainLinkJson(
            String link,
            String helper,
            @Nullable String fairness,
            @Nullable String timing,
            int states,
            boolean sound,
            List<ChainFlawJson> flaws) {}

    record ChainFlawJson(String kind, @SerializedName("what") String description, int steps) {}

    record LassoLoop(int loop, boolean stutters, List<FairnessCondition> fairness) {}

    record FairnessCondition(
            String condition, @SerializedName("met") String satisfiedBy, int state) {}

    static LivenessJson of(LivenessReport result) {
        return new LivenessJson(
                Json.mapToList(result.claimResults(), LivenessJson::temporalClaim),
                result.fairnessWarnings(),
                result.report().verdict() instanceof Verdict.NotLive(var _, var _, var lasso)
                        ? lassoLoop(lasso)
                        : null);
    }

    private static TemporalClaim temporalClaim(LivenessClaimResult claimResult) {
        return new TemporalClaim(
                claimResult.claimName(),
                claimResult.verdict().label(),
                claimResult.bindingCount(),
                claimResult.warnings(),
                claimResult.unneededFairness(),
                claimResult.fairnessUsedByProof(),
                Json.mapToList(
                        claimResult.chainReports(),
                        chain -> Json.mapToList(chain.linkReports(), LivenessJson::chainLinkJson)),
                claimResult.truncatingBounds());
    }

    private static ChainLinkJson chainLinkJson(ProofLinkReport linkReport) {
        return new ChainLinkJson(
                linkReport.name(),
                linkReport.helpfulStep(),
                linkReport.coveringFairness().orElse(null),
                linkReport.timeDependence().orElse(null),
                linkReport.stateCount(),
                linkReport.isValid(),
                Json.mapToList(
                        linkReport.flaws(),
                        it ->
                                new ChainFlawJson(
                                        Json.kebabCaseName(it.kind()),
                                        it.description(),
                                        it.trace().length() - 1)));
    }

    private static LassoLoop lassoLoop(Lasso lasso) {
        return new LassoLoop(
                lasso.loop(),
                lasso.stutters(),
                Json.mapToList(
                        lasso.duties(),
                        it ->
                                new FairnessCondition(
                                        it.condition(), Json.kebabCaseName(it.how()), it.state())));
    }
}
