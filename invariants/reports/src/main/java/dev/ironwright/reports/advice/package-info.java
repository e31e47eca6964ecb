/// Suggests how to reduce a model's state space, ranked by effect. See [StateSpaceSizeReport].
///
/// `SymmetryCandidates` and `UnreadVariableFinder` propose changes by heuristics.
/// `ReductionAdvisor` measures each with a short search, and calls a gain measured only if the
/// searches before and after were complete.
@NullMarked
package dev.ironwright.reports.advice;

import org.jspecify.annotations.NullMarked;
