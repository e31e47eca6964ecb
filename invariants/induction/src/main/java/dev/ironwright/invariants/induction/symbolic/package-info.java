/// Runs model code on collections with symbolic contents, and turns its searches into formulas.
///
/// `SymbolicInputs` creates collections whose elements are present under conditions. A match
/// or a count in them is a `Decision`. `PathExplorer` runs the code again for each answer, and
/// the resulting tree is its formula. An operation without a symbolic form enumerates the
/// elements, so it is slower but still exact.
@NullMarked
package dev.ironwright.invariants.induction.symbolic;

import org.jspecify.annotations.NullMarked;
