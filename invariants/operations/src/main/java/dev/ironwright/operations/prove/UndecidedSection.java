package dev.ironwright.operations.prove;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.LemmaProof.DeadEnd;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.Optional;

/// The part of a report that explains why there is neither a proof nor a counterexample.
record UndecidedSection(ProofReport proofReport, ProofOutcome.Undecided undecided) {

    void addTo(DocumentBuilder out, boolean isBrief) {
        out.addItems(
                "Contracts that are proved or tested",
                Values.map(proofReport.findings().contracts(), ContractUse::name));

        if (!undecided.searchedInstances().isEmpty()) {
            var searchedBounds =
                    undecided.searchedInstances().stream()
                            .map(ProofDocument::formatBounds)
                            .filter(bounds -> !bounds.isEmpty())
                            .distinct()
                            .toList();
            out.addText(
                    "Short searches found no counterexample"
                            + (searchedBounds.isEmpty() ? "." : " at these bounds:"));
            if (isBrief) {
                out.addItems("", searchedBounds);
            } else {
                searchedBounds.forEach(out::addDetail);
            }
        }
    }

    private String furtherOpenClaims() {
        var open =
                Values.map(
                        proofReport.findings().livenessFailures(),
                        ProofFindings.LivenessFailure::claim);
        return open.size() < 2 ? "" : ", nor " + TextFormat.joinWithAnd(Values.tail(open));
    }

    private String advice(Optional<DeadEnd> deadEnd) {
        var failure = proofReport.findings().failures().getFirst();
        if (deadEnd.isEmpty()) {
            return OpenObligationsSection.adviceFor(failure);
        }
        // Without a confirmed counterexample, the cause may be a weak loop invariant.
        boolean keepsAdvice = deadEnd.get() == DeadEnd.LOOP_INVARIANT && !failure.isConfirmed();
        return (keepsAdvice ? OpenObligationsSection.adviceFor(failure) + " " : "")
                + LemmaSearchSection.adviceAt(deadEnd.get());
    }

    String describe(Optional<DeadEnd> deadEnd) {
        return switch (undecided.cause()) {
            case SOLVER ->
                    "the solver could not prove %s%s. %s"
                            .formatted(
                                    undecided
                                            .obligation()
                                            .map(it -> "that " + it.description())
                                            .orElse("the claims"),
                                    furtherOpenClaims(),
                                    proofReport
                                            .findings()
                                            .livenessFailure()
                                            .map(ProofFindings.LivenessFailure::advice)
                                            .orElseGet(() -> advice(deadEnd)));
            case TIME_LIMIT ->
                    "the time limit expired, so nothing was proved. "
                            + Advice.INCREASE_TIME_LIMIT.text()
                            + ".";
            case CANCELLED -> "the proof was cancelled, so nothing was proved.";
        };
    }
}
