/// Symbolic Java values. Their structure exists only in the translator; the solver sees their
/// scalars.
///
/// A `Value` is a scalar term or a structure of values. `UnknownValues` creates an arbitrary
/// one from uninterpreted functions, and `Choices` merges those of several paths. A
/// `SymbolicCollection` has no list of elements; it answers queries, which derived collections
/// compose lazily. The state of a `Translation` is bound to its thread for that reason.
///
/// `Failures` collects the condition under which code throws, and may overestimate it. The
/// fact about a `Chosen` value must be satisfiable on every path, because any formula may
/// assume it.
@NullMarked
package dev.ironwright.prover.value;

import org.jspecify.annotations.NullMarked;
