/// Detects which elements of lists and maps a model's code reads. See [ShadowModel].
@NullMarked
package dev.ironwright.invariants.induction.shadow;

import org.jspecify.annotations.NullMarked;
