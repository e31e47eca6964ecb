/// The parts of messages that differ between the terminal and the window.
///
/// A message names a command or an option by an `Advice` constant. The window binds its own
/// `Wording` for the duration of a task, so a thread that the task starts must receive it too.
@NullMarked
package dev.ironwright.invariants.internal.advice;

import org.jspecify.annotations.NullMarked;
