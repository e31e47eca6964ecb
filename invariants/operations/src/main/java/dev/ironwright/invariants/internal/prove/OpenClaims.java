package dev.ironwright.invariants.internal.prove;

import dev.ironwright.invariants.prover.ProofFindings;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.ReportDocument;
import dev.ironwright.protocols.loader.Sources;

import java.util.List;

/// Reports the failures of a proof one by one, so that each can be shown with its claim.
public record OpenClaims(ProofFindings findings, Sources sources) {

    /// Reports an open obligation with its counterexample, or else with the solver's result.
    public ReportDocument reportOf(ProofFindings.Failure failure) {
        var out = new DocumentBuilder();
        if (failure.counterexample().isPresent()) {
            new OpenObligationsSection(List.of(failure), sources, out).addCounterexample(failure);
        } else {
            out.addText(
                    Severity.BAD,
                    1,
                    "Not proved that %s: %s."
                            .formatted(
                                    failure.obligation().description(),
                                    OpenObligationsSection.statusOf(failure)));
        }
        return out.build();
    }

    public ReportDocument livenessReport() {
        var out = new DocumentBuilder();
        new LivenessSection(findings).addFailure(out);
        return out.build();
    }
}
