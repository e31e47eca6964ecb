/// Compares the translation with the compiled model, in states that the explorer reaches.
@NullMarked
package dev.ironwright.prover.validation;

import org.jspecify.annotations.NullMarked;
