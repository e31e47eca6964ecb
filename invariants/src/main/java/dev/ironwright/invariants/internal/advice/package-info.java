/// The parts of messages that differ between the terminal and the window.
@NullMarked
package dev.ironwright.invariants.internal.advice;

import org.jspecify.annotations.NullMarked;
