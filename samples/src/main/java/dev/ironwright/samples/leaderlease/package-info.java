/// Leader leases with bounded clock skew.
///
/// An arbiter grants one lease at a time, and a leader steps down early enough to allow for a
/// slow clock. Start with `Lend` and `Lead` in [LeaderLease].
@NullMarked
package dev.ironwright.samples.leaderlease;

import org.jspecify.annotations.NullMarked;
