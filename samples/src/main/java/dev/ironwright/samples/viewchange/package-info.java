/// View changes with doubling timeouts.
///
/// Replicas take turns as the leader, and each view gets twice as long, until one is long
/// enough to answer a request. Start with the actions of [ViewChange]. `README.md` explains
/// the proof.
@NullMarked
package dev.ironwright.samples.viewchange;

import org.jspecify.annotations.NullMarked;
