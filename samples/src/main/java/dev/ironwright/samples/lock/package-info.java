/// A lock that is handed round a ring of hosts.
///
/// Epoch numbers let a host reject a duplicated or delayed transfer. This is the best sample
/// to read first: start at the top of [Lock]. `LockSpec` is its specification, and
/// `LockLemmas` has the lemmas for its proof of liveness.
@NullMarked
package dev.ironwright.samples.lock;

import org.jspecify.annotations.NullMarked;
