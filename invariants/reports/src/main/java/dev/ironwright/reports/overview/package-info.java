/// Summarizes a trace as its key steps, grouped by view. [TraceOverview] is the entry point.
@NullMarked
package dev.ironwright.reports.overview;

import org.jspecify.annotations.NullMarked;
