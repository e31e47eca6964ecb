/// Symbolic Java values. Their structure exists only in the translator; the solver sees their
/// scalars.
@NullMarked
package dev.ironwright.prover.value;

import org.jspecify.annotations.NullMarked;
