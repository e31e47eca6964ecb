/// A central lock server, a standard benchmark for invariant inference.
///
/// A server grants one lock to its clients in turn. Start with `Ask` and `Serve` in
/// [LockServer], whose claim `MutualExclusion` is true but not inductive.
@NullMarked
package dev.ironwright.samples.lockserver;

import org.jspecify.annotations.NullMarked;
