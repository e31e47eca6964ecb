/// Tracks which inputs each value of a step or a claim comes from. [FlowLoader] loads an
/// instrumented copy of a model, and [FlowTracker] runs its code.
@NullMarked
package dev.ironwright.reports.flow;

import org.jspecify.annotations.NullMarked;
