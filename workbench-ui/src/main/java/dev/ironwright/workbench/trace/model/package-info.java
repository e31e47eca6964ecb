/// The steps, host states, packets and watched expressions that the trace views display.
///
/// `TraceSelection` is the observable trace with its selected step, and `StepRow`, `StateCard`
/// and `FieldDiff` are derived from it. `TraceDivergence` compares values by structure,
/// because two traces may come from different versions of a model.
@NullMarked
package dev.ironwright.workbench.trace.model;

import org.jspecify.annotations.NullMarked;
