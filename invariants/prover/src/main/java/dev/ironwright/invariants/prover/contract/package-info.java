/// Translates the contracts of opaque code to axioms.
@NullMarked
package dev.ironwright.invariants.prover.contract;

import org.jspecify.annotations.NullMarked;
