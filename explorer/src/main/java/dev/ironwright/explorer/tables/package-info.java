/// The transition tables, which cache the result of each action for each distinct input, so
/// that the search rarely runs model code. Start at [Tables], which lists the invariants.
///
/// A global state is a vector of interned ids. `AllRows` looks up one row for each input of
/// that state, such as a host's state or a host's state with one channel, in an
/// `ActionTransitionTable` or the `FaultTransitionTable`. `TransitionApplier` applies a row's
/// transition to the vector, or only computes the change of its fingerprint.
///
/// A miss has two phases. `StepEvaluation` calls the model without the lock, and changes
/// nothing. With the lock, `ActionResultCache` and `TransitionAppender` then assign the ids
/// and store the row, unless another worker was faster. Ids are thus assigned in one order,
/// which the `Journal` records for checkpoints.
///
/// Caching is sound only for pure actions. `ActionResultCache` therefore repeats each
/// evaluation later, and `InputMutationCheck` hashes its inputs again. `TransitionRowStore`
/// may evict a row, because it can be rebuilt. An interned value is never evicted, because
/// states refer to it.
@NullMarked
package dev.ironwright.explorer.tables;

import org.jspecify.annotations.NullMarked;
