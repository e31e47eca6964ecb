package dev.ironwright.invariants.internal.generate;

import dev.ironwright.invariants.report.document.ReportDocument;

/// The outcome of code generation, with the report that both front ends display.
public record GenerationResult(Status status, ReportDocument document) {

    /// How code generation ended. Files change only if the status is `WRITTEN`.
    public enum Status {
        WRITTEN,
        DIFFERENT,
        MODEL_FAILED,
        CANCELLED
    }
}
