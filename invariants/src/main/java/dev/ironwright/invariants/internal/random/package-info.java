/// Runs random searches for violations of a model's claims.
///
/// The explorer's walks know no claims, so `RandomSearches` supplies their monitors.
@NullMarked
package dev.ironwright.invariants.internal.random;

import org.jspecify.annotations.NullMarked;
