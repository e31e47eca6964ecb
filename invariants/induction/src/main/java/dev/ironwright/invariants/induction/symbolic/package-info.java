/// Runs model code on collections with symbolic contents, and turns its searches into formulas.
@NullMarked
package dev.ironwright.invariants.induction.symbolic;

import org.jspecify.annotations.NullMarked;
