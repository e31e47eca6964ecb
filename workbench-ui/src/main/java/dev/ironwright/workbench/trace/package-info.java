/// The Trace page: an execution's steps, sequence diagram, states, code and disabled actions.
///
/// `TraceViewModel` holds the trace and its selected step, which all panes observe as a
/// `TraceSelection`. The Explore and Implementation pages reuse those panes through
/// `ControlledTraceViewModel`.
@NullMarked
package dev.ironwright.workbench.trace;

import org.jspecify.annotations.NullMarked;
