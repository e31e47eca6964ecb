/// Claims as constraints: of which values and packets each tuple of a claim is true.
/// Start at [Conjunct].
@NullMarked
package dev.ironwright.invariants.induction.encoding;

import org.jspecify.annotations.NullMarked;
