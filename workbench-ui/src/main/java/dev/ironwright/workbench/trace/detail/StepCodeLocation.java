package dev.ironwright.workbench.trace.detail;

import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;

import java.util.Optional;

/// The source location of the selected step, or the reason that it has none.
public sealed interface StepCodeLocation {

    /// The source lines of the named action or method.
    ///
    /// @param explanation the path and the values, once they are known
    /// @param changes the lines to mark as those of a variant
    record Available(
            String actionOrMethodName,
            Span sourceSpan,
            Optional<Explanation> explanation,
            ChangedLines changes)
            implements StepCodeLocation {

        public Available(String actionOrMethodName, Span sourceSpan, ChangedLines changes) {
            this(actionOrMethodName, sourceSpan, Optional.empty(), changes);
        }

        boolean showsChange() {
            return listing().excerpts().stream().anyMatch(it -> !changes.markedIn(it).isEmpty());
        }

        Explanation listing() {
            return explanation.orElseGet(() -> Explanation.plain(actionOrMethodName, sourceSpan));
        }
    }

    /// No source is available, for the given reason.
    record Unavailable(String reason) implements StepCodeLocation {}
}
