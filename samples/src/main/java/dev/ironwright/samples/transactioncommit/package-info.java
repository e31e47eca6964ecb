/// Lamport's TCommit specification of atomic commitment.
///
/// Resource managers either all commit or all abort, and no protocol says how. Start with the
/// three actions of [TransactionCommit]. The sample `two-phase-commit` is such a protocol.
@NullMarked
package dev.ironwright.samples.transactioncommit;

import org.jspecify.annotations.NullMarked;
