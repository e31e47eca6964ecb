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
/// @param temporal Each element gives the result of one liveness claim.
/// @param idleFairness These warnings name fairness conditions on actions that are never
///     enabled, or that only stutter.
/// @param lasso If a liveness claim is violated, this describes the loop of the
///     counterexample.
record LivenessJson(
        List<TemporalClaim> temporal, List<String> idleFairness, @Nullable LassoLoop lasso)
        implements Json.InlinedSection {

    /// The result of one liveness claim.
    ///
    /// @param claim This is the name of the claim.
    /// @param outcome The outcome is `holds`, `liveness` for a violation, `broken-chain` or
    ///     `undecided`.
    /// @param tuples The claim has this number of tuples.
    /// @param notes These are warnings, for example that the claim holds vacuously.
    /// @param unneeded The claim also holds without any one of these fairness conditions.
    /// @param provedBy The claim's valid chains use these fairness conditions.
    /// @param chains If the claim is a chain, there is one array for each tuple, with the
    ///     result of each link.
    /// @param truncatedBy The claim might be violated without these bounds.
    /// @param assumes The claim makes these assumptions.
    /// @param witness This tells whether a fair execution satisfies the assumptions and
    ///     triggers the claim: `found`, `none` or `unknown`. It is null if there are no
    ///     assumptions.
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

    /// An assumption of a liveness claim.
    ///
    /// @param name This is the name of the assumption's record.
    /// @param description This text states the assumption.
    record AssumptionJson(String name, String description) {}

    /// The result of one link of a chain.
    ///
    /// @param link This is the name of the link.
    /// @param helper This step must make progress.
    /// @param fairness This fairness condition covers that step. It is null if none does.
    /// @param timing If the link depends on clocks, this text describes how.
    /// @param states This number of states satisfy the link's condition.
    /// @param sound This is true if the link has no flaw.
    /// @param flaws These obligations of the link failed.
    record ChainLinkJson(
            String link,
            String helper,
            @Nullable String fairness,
            @Nullable String timing,
            int states,
            boolean sound,
            List<ChainFlawJson> flaws) {}

    /// A failed obligation of a link.
    ///
    /// @param kind The kind is `back`, `gap`, `no-help`, `disabled`, `starved`, `late` or
    ///     `unfair`.
    /// @param description This text describes the failure.
    /// @param steps The trace to the failure has this number of steps.
    record ChainFlawJson(String kind, @SerializedName("what") String description, int steps) {}

    /// The loop of a counterexample to a liveness claim.
    ///
    /// @param loop The loop begins at the state with this zero-based index.
    /// @param stutters This is true if the system stays in its last state forever.
    /// @param fairness Each element shows how the loop satisfies one fairness condition.
    /// @param reliesOn This is present if the loop is fair only within assumed bounds or a
    ///     capacity.
    record LassoLoop(
            int loop,
            boolean stutters,
            List<FairnessCondition> fairness,
            Optional<RelianceJson> reliesOn) {}

    /// The bounds that make a loop fair.
    ///
    /// @param bounds The loop is unfair without these bounds.
    /// @param conditions The bounds disable the steps of these fairness conditions.
    record RelianceJson(List<String> bounds, List<String> conditions) {}

    /// How a loop satisfies one fairness condition.
    ///
    /// @param condition This text states the condition.
    /// @param satisfiedBy The action is `taken`, `disabled` in some state, `never-enabled`,
    ///     `changes-nothing`, or is `exempt` under an assumption.
    /// @param state This is the index of the state that the action leads to, or in which it is
    ///     disabled or has no effect.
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
