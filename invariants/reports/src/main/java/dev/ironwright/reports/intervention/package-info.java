/// The faults that a user injects into an execution by hand, their stored form, and the reasons
/// why packets are not received.
///
/// `UserInterventions` only withholds steps, and is not part of the model's state, so every
/// `ManualExecution` is an execution of the model. `InterventionDirectives` stores them as
/// comments, which other commands ignore.
@NullMarked
package dev.ironwright.reports.intervention;

import org.jspecify.annotations.NullMarked;
