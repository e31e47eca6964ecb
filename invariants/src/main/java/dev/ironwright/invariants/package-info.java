/// The API for checking claims: the properties that a model declares, such as invariants.
///
/// A claim is a record whose components are universally quantified. A *tuple* is one assignment
/// of values to them. [Checker] checks claims in all reachable states, and [StateClaims] in a
/// single state.
@NullMarked
package dev.ironwright.invariants;

import org.jspecify.annotations.NullMarked;
