/// Encodes claims as formulas by evaluating them on all type-correct values. See [ClaimEncoder].
///
/// The results form an `AssignmentDiagram`, with one level for each component. Collections
/// would have too many values, so `SearchEncoder` encodes the searches that a claim makes in
/// them, and `ElementEncoder` only the elements that it reads. An evaluation that throws
/// counts as a violation.
@NullMarked
package dev.ironwright.invariants.induction.encoding;

import org.jspecify.annotations.NullMarked;
