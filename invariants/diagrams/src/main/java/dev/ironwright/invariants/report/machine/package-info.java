/// A host as a state machine: the states that it was in, and the steps between them.
@NullMarked
package dev.ironwright.invariants.report.machine;

import org.jspecify.annotations.NullMarked;
