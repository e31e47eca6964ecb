/// Propositional formulas over the facts of a state. See [Formula] and [FactTable].
@NullMarked
package dev.ironwright.invariants.induction.formula;

import org.jspecify.annotations.NullMarked;
