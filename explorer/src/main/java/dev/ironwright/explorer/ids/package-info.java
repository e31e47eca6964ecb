/// Interning of model values as small integer ids, maps keyed by those ids, and
/// process-independent hashing. Start at [Interner].
///
/// An id is dense and permanent, but depends on the order of discovery, so it has no meaning
/// outside its tables. Its *word* comes from `StableHash`, and is the same in every process.
/// Checkpoints store sums of words, so that hash must not change, and `FastValueHasher`,
/// `RecordHasher` and `PermutedHasher` must agree with it.
///
/// The maps have one writer at a time and readers without a lock. A reader may miss a new
/// entry, and then retries under the lock on the tables.
@NullMarked
package dev.ironwright.explorer.ids;

import org.jspecify.annotations.NullMarked;
