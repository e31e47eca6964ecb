/// Partial-order reduction with stubborn sets, which prunes interleavings that cannot change
/// the verdict. Start at [PartialOrderReducer].
///
/// An *element* (`HostStepGroup`) is a host's local action or the delivery of one packet. In
/// each state, `TransitionSelector` takes only the enabled elements of the smallest sufficient
/// `StubbornSet` T. An enabled element adds all that may conflict with it, now or later
/// (`ConflictAnalysis`). A disabled one adds a set of which one must occur first.
///
/// ## Soundness
///
/// Let σ be an execution from a state to a violation, a goal, a deadlock or a failing step. If
/// σ contains an element of T, the first one is enabled now and commutes with its
/// predecessors. Taking it first leaves a shorter execution to the same state.
///
/// Otherwise σ does not end in a deadlock, because the enabled elements of T stay enabled. A
/// sufficient T has a *key* element, which preserves every violation and goal
/// (`ClaimVisibility`), so σ is still possible after it and has the same result. A key also
/// makes irreversible progress: it leaves a component of its host's local graph, consumes a
/// packet without sending one, or adds a relevant packet to a duplicating network. No cycle
/// consists of such steps, so σ is not postponed forever. With a refinement, every element of
/// T must be invisible to it.
///
/// The `LocalGraph` has only the values that the search has reached, and a step to any other
/// value counts as a failing step. By the argument above, the search finds such a step if one
/// is reachable, and then repeats with a larger graph. A run that learns nothing new is
/// complete.
@NullMarked
package dev.ironwright.explorer.partialorder;

import org.jspecify.annotations.NullMarked;
