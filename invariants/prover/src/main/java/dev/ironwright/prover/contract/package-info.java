/// Translates the contracts of opaque code to axioms.
@NullMarked
package dev.ironwright.prover.contract;

import org.jspecify.annotations.NullMarked;
