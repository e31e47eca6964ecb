/// Summarizes a trace as its key steps, grouped by view. [TraceOverview] is the entry point.
///
/// `OverviewStep` finds what each step reads and changes, and `KeySteps` selects the rows that
/// are shown unfolded. The overview marks the suspects that its subject has, but never searches
/// for them, because that takes seconds.
@NullMarked
package dev.ironwright.reports.overview;

import org.jspecify.annotations.NullMarked;
