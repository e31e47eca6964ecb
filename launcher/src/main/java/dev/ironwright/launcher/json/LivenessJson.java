package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.ClaimResult;
import dev.ironwright.invariants.liveness.LinkReport;
import dev.ironwright.invariants.liveness.LivenessReport;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The liveness results in a check's output.
///
/// @param lasso null unless a liveness claim is violated
record LivenessJson(
        List<TemporalClaim> temporal, List<String> idleFairness, @Nullable LassoLoop lasso)
        implements Json.Section {

    record TemporalClaim(
            String claim,
            String outcome,
            int tuples,
            List<String> notes,
            List<String> unneeded,
            List<String> provedBy,
            List<List<Link>> chains,
            List<String> truncatedBy) {}

    record Link(
            String link,
            String helper,
            @Nullable String fairness,
            @Nullable String timing,
            int states,
            boolean sound,
            List<Flaw> flaws) {}

    record Flaw(String kind, @SerializedName("what") String description, int steps) {}

    record LassoLoop(int loop, boolean stutters, List<FairnessCondition> fairness) {}

    record FairnessCondition(
            String condition, @SerializedName("met") String satisfiedBy, int state) {}

    static LivenessJson of(LivenessReport result) {
        return new LivenessJson(
                Json.list(result.claims(), LivenessJson::temporalClaim),
                result.idle(),
                result.report().verdict() instanceof Verdict.NotLive(var _, var _, var lasso)
                        ? loop(lasso)
                        : null);
    }

    private static TemporalClaim temporalClaim(ClaimResult claim) {
        return new TemporalClaim(
                claim.claim(),
                claim.answer().label(),
                claim.tuples(),
                claim.notes(),
                claim.unneeded(),
                claim.provedBy(),
                Json.list(claim.chains(), chain -> Json.list(chain.links(), LivenessJson::link)),
                claim.truncations());
    }

    private static Link link(LinkReport link) {
        return new Link(
                link.name(),
                link.helper(),
                link.fairness().orElse(null),
                link.timing().orElse(null),
                link.states(),
                link.sound(),
                Json.list(
                        link.flaws(),
                        it -> new Flaw(Json.label(it.kind()), it.what(), it.trace().length() - 1)));
    }

    private static LassoLoop loop(Lasso lasso) {
        return new LassoLoop(
                lasso.loop(),
                lasso.stutters(),
                Json.list(
                        lasso.duties(),
                        it ->
                                new FairnessCondition(
                                        it.condition(), Json.label(it.how()), it.state())));
    }
}
