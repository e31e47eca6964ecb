package dev.ironwright.workbench.trace.detail;

import dev.ironwright.protocols.loader.Span;

/// The source location of the selected step, or the reason that it has none.
public sealed interface StepCodeLocation {

    /// The source lines of the named action or method.
    record Available(String actionOrMethodName, Span sourceSpan) implements StepCodeLocation {}

    /// No source is available, for the given reason.
    record Unavailable(String reason) implements StepCodeLocation {}
}
