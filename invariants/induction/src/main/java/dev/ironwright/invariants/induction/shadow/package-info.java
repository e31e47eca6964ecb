/// Detects which elements of lists and maps a model's code reads. See [ShadowModel].
///
/// A copy of the model runs on collections with a `Placeholder` for each element that has no
/// value yet, and stops at the first one that it reads. The caller then enumerates that
/// element. Code that reads no placeholder takes the same path for all their values. A library
/// call that `BarrierInsertion` does not know reads all elements of its operands.
@NullMarked
package dev.ironwright.invariants.induction.shadow;

import org.jspecify.annotations.NullMarked;
