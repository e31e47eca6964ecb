/// Follows a trace in other code: the generated implementation, and a variant's corrected model.
///
/// `GeneratedImplementation` runs the generated method of a step to show its path, because a
/// line of the model has no single counterpart. `Correction` finds the first step of a seeded
/// bug's trace that the corrected model rejects.
@NullMarked
package dev.ironwright.operations.code;

import org.jspecify.annotations.NullMarked;
