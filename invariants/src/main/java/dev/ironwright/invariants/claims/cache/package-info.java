/// Checks claims incrementally, and caches their results by the ids of the values that they
/// read.
///
/// [CachedClaimChecker] is the entry point for one claim or a conjunction, and [StepClaimCache] for
/// transitions.
@NullMarked
package dev.ironwright.invariants.claims.cache;

import org.jspecify.annotations.NullMarked;
