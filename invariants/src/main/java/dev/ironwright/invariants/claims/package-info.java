/// Evaluates a model's claims incrementally during a search, and caches the results.
///
/// The search calls [Claims] for each new state. A claim is a record whose components are
/// universally quantified, and a *tuple* is one assignment of values to them.
@NullMarked
package dev.ironwright.invariants.claims;

import org.jspecify.annotations.NullMarked;
