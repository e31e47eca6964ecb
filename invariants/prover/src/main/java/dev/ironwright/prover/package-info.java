/// Proves a model's safety claims for all values of its bounds. [Prover] is the entry point.
@NullMarked
package dev.ironwright.prover;

import org.jspecify.annotations.NullMarked;
