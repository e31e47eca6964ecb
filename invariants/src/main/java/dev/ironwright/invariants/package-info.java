/// The API for checking claims: the properties that a model declares, such as invariants.
///
/// A claim is a record whose components are universally quantified. A *tuple* is one assignment
/// of values to them. [Checker] checks claims in all reachable states, and [StateClaims] in a
/// single state.
///
/// `Checker` connects the explorer to a `ClaimMonitor` from the package `claims.monitor`.
/// `SymmetryStrategy` may run several searches for one check, so that no verdict silently
/// rests on an unverified symmetry. The search stops at the first false tuple;
/// `ViolationDiagnosis` explains it afterwards.
@NullMarked
package dev.ironwright.invariants;

import org.jspecify.annotations.NullMarked;
