/// Several locks that travel round one ring of hosts.
///
/// The locks are independent, so the number of states has a closed form, which suits
/// benchmarks. Read the sample `lock` first, and then `Grant` and `Accept` in [LockRing].
@NullMarked
package dev.ironwright.samples.lockring;

import org.jspecify.annotations.NullMarked;
