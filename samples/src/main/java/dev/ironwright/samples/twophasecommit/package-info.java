/// Gray's two-phase commit protocol.
///
/// A transaction manager commits once every resource manager has prepared. Start with
/// `Prepare` and `DecideToCommit` in [TwoPhaseCommit]. `TransactionCommitSpec` is its
/// specification.
@NullMarked
package dev.ironwright.samples.twophasecommit;

import org.jspecify.annotations.NullMarked;
