package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.prover.ProofFindings;
import dev.ironwright.invariants.prover.ProofReport;
import dev.ironwright.invariants.prover.liveness.LivenessResult;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The arguments for the proved liveness claims, or the reason why one is not proved.
record LivenessProofJson(List<LivenessResult.Proved> proofs, @Nullable FailureJson failure) {

    record FailureJson(
            String claim,
            String problem,
            String advice,
            @Nullable JsonObject bounds,
            @Nullable JsonObject trace) {}

    /// Returns empty if the solver attempted no liveness claim.
    static Optional<LivenessProofJson> of(String modelName, ProofReport report) {
        var proofs = report.findings().livenessProofs();
        var failure = report.findings().livenessFailure().map(it -> failureJson(modelName, it));
        return proofs.isEmpty() && failure.isEmpty()
                ? Optional.empty()
                : Optional.of(new LivenessProofJson(proofs, failure.orElse(null)));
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
