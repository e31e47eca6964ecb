/// The panes that present one execution: its steps, sequence diagram, states and code.
///
/// `TraceViewModel` holds the active branch of the Explore page and its selected step, which all
/// panes observe as a `TraceSelection`. The Implementation page reuses those panes through
/// `ControlledTraceViewModel`.
@NullMarked
package dev.ironwright.workbench.trace;

import org.jspecify.annotations.NullMarked;
