/// Finds out which numbers of a model measure the same thing. See [NumberKinds].
@NullMarked
package dev.ironwright.invariants.induction.kind;

import org.jspecify.annotations.NullMarked;
