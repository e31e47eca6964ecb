/// Derives per-host state machines from the transitions that a search explored. See
/// [StateMachineExtractor].
@NullMarked
package dev.ironwright.diagrams.machine;

import org.jspecify.annotations.NullMarked;
