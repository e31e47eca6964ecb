/// Evaluates a model's claims, and defines the parts of a state that they quantify over.
///
/// A claim is a record whose components are universally quantified, and a *tuple* is one
/// assignment of values to them. The subpackages cache the results: each of `packets`,
/// `refinement`, `cache` and `monitor` uses only this package and those listed before it.
@NullMarked
package dev.ironwright.invariants.claims;

import org.jspecify.annotations.NullMarked;
