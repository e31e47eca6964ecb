/// Encodes claims as formulas by evaluating them on all type-correct values. See [ClaimEncoder].
@NullMarked
package dev.ironwright.invariants.induction.encoding;

import org.jspecify.annotations.NullMarked;
