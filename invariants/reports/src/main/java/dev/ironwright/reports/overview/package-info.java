/// Summarizes a trace as its key steps, grouped by view. [TraceOverview] is the entry point.
///
/// `OverviewStep` finds what each step reads and changes. `ValueChain` follows the values that
/// the claim compares back to the steps that wrote them, and `KeySteps` selects the rows that
/// are shown unfolded. Each link is a fact about the trace, but the selection is a heuristic,
/// so no step is called the cause.
@NullMarked
package dev.ironwright.reports.overview;

import org.jspecify.annotations.NullMarked;
