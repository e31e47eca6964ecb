package dev.ironwright.operations.prove;

import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;

import java.util.Collection;
import java.util.List;

/// Reports the failures of a proof one by one, so that each can be shown with its claim.
public record OpenClaims(ProofFindings findings, Sources sources) {

    /// Returns a few words on the open obligations of one claim.
    public static String summaryOf(Collection<ProofFindings.Failure> failures) {
        if (failures.stream().allMatch(it -> it.obligation().isImplication())) {
            return "not implied by its lemmas";
        }
        var actions =
                failures.stream()
                        .map(it -> it.obligation().actionName().orElse("setup"))
                        .distinct()
                        .toList();
        boolean areConfirmed = failures.stream().allMatch(ProofFindings.Failure::breaksClaim);
        return (areConfirmed ? "broken by " : "open for ") + String.join(", ", actions);
    }

    /// Reports an open obligation with its counterexample, or else with the solver's result.
    public static ReportDocument reportOf(ProofFindings.Failure failure, Sources sources) {
        var out = new DocumentBuilder();
        var section = new OpenObligationsSection(List.of(failure), sources, out);
        if (failure.counterexample().isPresent()) {
            section.addFailedCheck(failure, 1);
            section.addCounterexample(failure);
        } else {
            out.addText(
                    Severity.BAD,
                    1,
                    "Not proved that %s: %s."
                            .formatted(
                                    failure.obligation().description(),
                                    OpenObligationsSection.statusOf(failure)));
            section.addFailedCheck(failure, 1);
        }
        return out.build();
    }

    public ReportDocument reportOf(ProofFindings.LivenessFailure failure) {
        var out = new DocumentBuilder();
        LivenessSection.addFailure(failure, out);
        return out.build();
    }
}
