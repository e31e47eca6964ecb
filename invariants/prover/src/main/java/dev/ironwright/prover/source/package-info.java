/// Evaluates a model's Java source, as attributed by javac, over symbolic values.
///
/// Start at `Evaluator`, which inlines calls. `Statements` evaluates the rest of a method once
/// for each path and merges the results, and `Expressions` has no side effects. Code that
/// throws adds its condition to `Failures`. Whatever is not recognized is rejected as
/// unsupported, and never skipped.
///
/// `Loops` unrolls a loop or combines its independent iterations. `InvariantLoop` translates
/// any other as its last iteration. The axiom for that iteration is a definition, because
/// every run has one, even if the invariant is wrong: a failed check counts as an exception.
///
/// `OpaqueCode` turns a hidden call into an uninterpreted function, which is exact only if
/// `PurityCheck` accepts the code. `Definitions` unfolds such calls for the proofs of
/// contracts.
@NullMarked
package dev.ironwright.prover.source;

import org.jspecify.annotations.NullMarked;
