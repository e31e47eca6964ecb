package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.BoundReliance;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.ProofLinkReport;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.AssumptionText;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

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
            List<String> truncatedBy,
            List<AssumptionJson> assumes,
            @Nullable String witness) {}

    record AssumptionJson(String name, String description) {}

    record ChainLinkJson(
            String link,
            String helper,
            @Nullable String fairness,
            @Nullable String timing,
            int states,
            boolean sound,
            List<ChainFlawJson> flaws) {}

    record ChainFlawJson(String kind, @SerializedName("what") String description, int steps) {}

    record LassoLoop(
            int loop,
            boolean stutters,
            List<FairnessCondition> fairness,
            Optional<RelianceJson> reliesOn) {}

    record RelianceJson(List<String> bounds, List<String> conditions) {}

    record FairnessCondition(
            String condition, @SerializedName("met") String satisfiedBy, int state) {}

    static LivenessJson of(LivenessReport result) {
        var model = result.report().instance().model();
        return new LivenessJson(
                Json.mapToList(result.claimResults(), it -> temporalClaim(model, it)),
                result.fairnessWarnings(),
                result.report().verdict() instanceof Verdict.NotLive violation
                        ? lassoLoop(result.report().instance(), violation)
                        : null);
    }

    private static TemporalClaim temporalClaim(Model model, LivenessClaimResult claimResult) {
        var assumptions = model.assumptionsOf(model.claim(claimResult.claimName()).orElseThrow());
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
                claimResult.truncatingBounds(),
                Json.mapToList(
                        assumptions,
                        it -> new AssumptionJson(it.name(), AssumptionText.wordsOf(it))),
                assumptions.isEmpty() ? null : Json.kebabCaseName(claimResult.assumptionWitness()));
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

    static LassoLoop lassoLoop(Instance instance, Verdict.NotLive violation) {
        var lasso = violation.lasso();
        return new LassoLoop(
                lasso.loop(),
                lasso.stutters(),
                Json.mapToList(
                        lasso.duties(),
                        it ->
                                new FairnessCondition(
                                        it.condition(), Json.kebabCaseName(it.how()), it.state())),
                BoundReliance.of(instance, violation.property(), lasso)
                        .map(it -> new RelianceJson(it.bounds(), it.conditions())));
    }
}
