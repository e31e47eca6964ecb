package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;

import java.util.function.Consumer;

/// Attempts the proof that an export requests.
record ExportProof(
        Loaded model,
        CodeGeneration.ClaimOptions options,
        Control control,
        Consumer<String> progress,
        GenerationDocument document) {
    ClaimEvidence attempt(ClaimEvidence evidence) {
        if (options.proof().isEmpty() || !evidence.failures().isEmpty() || control.stopped()) {
            return evidence;
        }
        var request = options.proof().get();
        boolean hasSafetyClaims = !ProofAttempt.safetyClaimNames(model.model()).isEmpty();
        if (!hasSafetyClaims && !request.includesLiveness()) {
            document.addImpossibleProof();
            return evidence;
        }
        var proof = prove(request, options.lemmaPolicy());
        document.addProof(proof);
        var result = evidence.withProof(request, proof);
        var remainder = request.remainderAfter(proof.proofReport());
        if (remainder.isPresent()) {
            var liveness = prove(remainder.get(), LemmaPolicy.DECLARED);
            document.addProof(liveness);
            result = result.withProof(remainder.get(), liveness);
        }
        if (request.includesLiveness()
                && hasSafetyClaims
                && !proof.proofReport().isProved()
                && !proof.restsOnFoundLemmas()) {
            // The safety claims may have a proof without the liveness claims.
            var safety = request.withLiveness(false);
            boolean hasSearched = proof.inference().isPresent();
            result =
                    result.withProof(
                            safety,
                            prove(
                                    safety,
                                    hasSearched ? LemmaPolicy.DECLARED : options.lemmaPolicy()));
        }
        return withCounterexample(result, request.withLiveness(false));
    }

    /// Searches for a real violation of the claims that the prover saw false in a sample.
    private ClaimEvidence withCounterexample(ClaimEvidence evidence, ProofRequest request) {
        var names =
                Values.filter(
                        ProofAttempt.safetyClaimNames(model.model()),
                        evidence.falseInSamples()::contains);
        if (names.isEmpty() || !evidence.failures().isEmpty() || control.stopped()) {
            return evidence;
        }
        var refutation = request.withProperties(names);
        return evidence.withProof(refutation, prove(refutation, LemmaPolicy.DECLARED));
    }

    private ProofDocument prove(ProofRequest request, LemmaPolicy policy) {
        var attempt =
                new ProofAttempt(model, request)
                        .runAndReport(policy, control, progress)
                        .accepting(options.acceptedDoubts());
        var report = attempt.proofReport();
        for (var proof :
                Values.prepend(report, report.findings().safetyProof().stream().toList())) {
            // A broken chain refutes only the argument, and not its conclusion.
            if (proof.outcome() instanceof ProofOutcome.Violated violated
                    && !(violated.search().verdict() instanceof Verdict.BrokenLink)) {
                document.addFailure(violated.search().verdict());
            }
        }
        return attempt;
    }
}
