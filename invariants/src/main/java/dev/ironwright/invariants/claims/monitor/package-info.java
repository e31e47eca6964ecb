/// Connects the claim caches to a search, which calls [ClaimMonitor] for each new state and
/// transition.
///
/// The monitor checks the claims together, and `ViolatedClaims` finds the false one only after
/// a failure. With direct slots, each worker has an `UncachedClaimMonitor`.
/// `NarrowedInvariants` can only confirm that invariants hold; it leaves a violation to the
/// check of whole states, whose values a report can show.
@NullMarked
package dev.ironwright.invariants.claims.monitor;

import org.jspecify.annotations.NullMarked;
