/// Connects the claim caches to a search, which calls [ClaimMonitor] for each new state and
/// transition.
@NullMarked
package dev.ironwright.invariants.claims.monitor;

import org.jspecify.annotations.NullMarked;
