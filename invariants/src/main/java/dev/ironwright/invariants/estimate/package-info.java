/// Diagnoses state-space explosion: measures how much each field contributes to the state
/// count, and detects fields that grow without bound.
@NullMarked
package dev.ironwright.invariants.estimate;

import org.jspecify.annotations.NullMarked;
