/// Propositional formulas over the facts of a state. See [Formula] and [FactTable].
///
/// A state is the set of its facts, such as a host in a state or a packet in flight. Formulas
/// are interned, so the solver encodes a shared subformula once. Nothing here depends on the
/// solver.
@NullMarked
package dev.ironwright.invariants.induction.formula;

import org.jspecify.annotations.NullMarked;
