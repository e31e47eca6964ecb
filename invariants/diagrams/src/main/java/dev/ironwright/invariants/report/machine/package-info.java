/// Derives per-host state machines from the transitions that a search explored. See
/// [StateMachineExtractor].
@NullMarked
package dev.ironwright.invariants.report.machine;

import org.jspecify.annotations.NullMarked;
