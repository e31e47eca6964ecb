/// Evaluates a model's claims, and defines the parts of a state that they quantify over.
///
/// A claim is a record whose components are universally quantified, and a *tuple* is one
/// assignment of values to them. The subpackages cache the results: each of `packets`,
/// `refinement`, `cache` and `monitor` uses only this package and those listed before it.
///
/// Each component ranges over an `ObservedPart`, whose content in a state is one integer, its
/// *view*. `ClaimEvaluator` evaluates tuples, and `UncachedClaimCheck` is the plain definition
/// with which all caches must agree.
///
/// A wrong cache entry would be a false "Holds". `ClaimCache` therefore lets tests disable
/// each cache, and with assertions, `CacheAudit` compares a sample of the hits with uncached
/// evaluation.
@NullMarked
package dev.ironwright.invariants.claims;

import org.jspecify.annotations.NullMarked;
