/// Views of a host's state machine, with the current trace highlighted.
///
/// `StateMachineViewModel` derives the machines from the last search when a view first needs
/// them. One that is too large for a `StateMachineGraph` is shown as a `StateMachineTable`.
@NullMarked
package dev.ironwright.workbench.machine;

import org.jspecify.annotations.NullMarked;
