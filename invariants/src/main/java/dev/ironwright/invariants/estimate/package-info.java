/// Diagnoses state-space explosion: measures how much each field contributes to the state
/// count, and detects the numbers and sizes within fields that grow without bound.
///
/// A state's hash is a sum, so `StateCountFactors` can count the states without each field
/// during one search. `UnboundedFieldDetector` follows one execution that prefers growth. Both
/// are heuristics, and affect no verdict.
@NullMarked
package dev.ironwright.invariants.estimate;

import org.jspecify.annotations.NullMarked;
