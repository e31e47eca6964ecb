package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.reports.AssumptionText;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The arguments for the proved liveness claims, or the reason why one is not proved.
///
/// @param proofs These are the arguments for the proved claims, each after those of its
///     lemmas.
/// @param failure This is the first of the failures, or null if there are none.
/// @param failures These liveness claims are not proved.
record LivenessProofJson(
        List<ArgumentJson> proofs, @Nullable FailureJson failure, List<FailureJson> failures) {

    /// The proof of one liveness claim.
    ///
    /// @param claim This is the name of the claim.
    /// @param steps These numbered sentences form the argument.
    /// @param fairness The argument uses these fairness conditions.
    /// @param caveats These texts qualify the result.
    /// @param lemmas The argument uses these other liveness claims.
    /// @param assumes The claim makes these assumptions.
    /// @param bound If the claim is a deadline, this sentence states it.
    record ArgumentJson(
            String claim,
            List<String> steps,
            List<String> fairness,
            List<String> caveats,
            List<String> lemmas,
            List<LivenessJson.AssumptionJson> assumes,
            @Nullable String bound) {}

    /// A liveness claim that is not proved.
    ///
    /// @param claim This is the name of the claim.
    /// @param problem This text states what the solver could not exclude.
    /// @param advice This text suggests what to do.
    /// @param bounds If a state shows the problem, these are its bounds.
    /// @param trace If a state shows the problem, this trace has it, in the Informal Trace
    ///     Format.
    record FailureJson(
            String claim,
            String problem,
            String advice,
            @Nullable JsonObject bounds,
            @Nullable JsonObject trace) {}

    /// Returns empty if the solver attempted no liveness claim.
    static Optional<LivenessProofJson> of(String modelName, ProofReport report) {
        var proofs =
                Values.map(report.findings().livenessProofs(), LivenessProofJson::argumentJson);
        var failures =
                Values.map(report.findings().livenessFailures(), it -> failureJson(modelName, it));
        return proofs.isEmpty() && failures.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new LivenessProofJson(
                                proofs, failures.isEmpty() ? null : failures.getFirst(), failures));
    }

    static List<LivenessJson.AssumptionJson> assumptionsJson(List<ClaimType> assumptions) {
        return Values.map(
                assumptions,
                it -> new LivenessJson.AssumptionJson(it.name(), AssumptionText.wordsOf(it)));
    }

    private static ArgumentJson argumentJson(LivenessResult.Proved proof) {
        return new ArgumentJson(
                proof.claim(),
                proof.steps(),
                proof.fairness(),
                proof.caveats(),
                proof.lemmas(),
                assumptionsJson(proof.assumptions()),
                proof.bound().orElse(null));
    }

    private static FailureJson failureJson(
            String modelName, ProofFindings.LivenessFailure failure) {
        var bounds = failure.state().map(it -> ModelJsonEncoder.encodeBounds(it.size().instance()));
        var trace =
                failure.state()
                        .map(it ->
                                ModelJsonEncoder.encodeTrace(
                                        modelName,
                                        it.size().instance(),
                                        "unknown",
                                        new Trace(it.state(), List.of()),
                                        failure.claim()));
        return new FailureJson(
                failure.claim(),
                failure.problem(),
                failure.advice(),
                bounds.orElse(null),
                trace.orElse(null));
    }
}
