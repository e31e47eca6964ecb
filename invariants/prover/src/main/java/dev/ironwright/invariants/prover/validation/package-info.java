/// Compares the translation with the compiled model, in states that the explorer reaches.
@NullMarked
package dev.ironwright.invariants.prover.validation;

import org.jspecify.annotations.NullMarked;
