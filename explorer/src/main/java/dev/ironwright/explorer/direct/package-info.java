/// Evaluates steps without the transition tables, for the parts of a state whose values rarely
/// repeat.
///
/// [SlotInterningPolicy] makes a slot *direct* when many new states have a new value in it,
/// and returns it to the tables when its values start to repeat. Only unexpanded states hold
/// direct values. In a state vector, such a slot has a temporary id from
/// `UninternedSlotValues`, which must never become a cache key. [UncachedStepEvaluator]
/// evaluates the steps that read a direct slot, without a lock, and `StepMemo` replays a
/// worker's recent evaluations. All other steps still come from the tables.
///
/// A direct value adds the same word to the fingerprint as an interned one, and transitions
/// keep their order. The search can therefore switch between any two chunks, and traces are
/// rebuilt from the tables as usual.
///
/// Direct values are identified by their hashes alone, so only values that `FastValueHasher`
/// accepts may be direct. If another value appears after the switch, the search restarts with
/// the tables. To detect impure actions, each worker repeats a sample of its evaluations.
@NullMarked
package dev.ironwright.explorer.direct;

import org.jspecify.annotations.NullMarked;
